//! The journal of design.py in Rust, with a driver for Quint Connect.
#![cfg(test)]

use quint_connect::*;
use serde::Deserialize;
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default, Deserialize, PartialEq)]
struct Journal {
    epoch: BTreeMap<String, i64>,
    log_end: BTreeMap<String, i64>,
    committed: i64,
}

impl Journal {
    fn reset(&mut self) {
        let zeros = BTreeMap::from([("A".to_string(), 0), ("B".to_string(), 0)]);
        *self = Journal { epoch: zeros.clone(), log_end: zeros, committed: 0 };
    }

    fn fence(&mut self, store: String, epoch: i64) {
        if epoch > self.epoch[&store] {
            self.epoch.insert(store, epoch);
        }
    }

    fn append(&mut self, store: String, epoch: i64) {
        if epoch == self.epoch[&store] {
            *self.log_end.entry(store).or_default() += 1;
            self.committed = *self.log_end.values().min().unwrap();
        }
    }
}

impl State<Journal> for Journal {
    fn from_driver(journal: &Journal) -> Result<Self> {
        Ok(journal.clone())
    }
}

impl Driver for Journal {
    type State = Journal;

    fn step(&mut self, step: &Step) -> Result {
        switch!(step {
            init => self.reset(),
            fence(store, epoch) => self.fence(store, epoch),
            append(store, epoch) => self.append(store, epoch)
        })
    }
}

#[quint_run(spec = "../traces")]
fn journal_follows_the_design() -> impl Driver {
    Journal::default()
}
