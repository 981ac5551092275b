"""The audit of the shipped specs: each main invariant that holds, with one more epoch, record, crash and replica.

    python benchmarks/stretch.py [--max-states N] [PREFIX...]

The main invariants are NoAcknowledgedLoss and NoDivergenceBelowHighWatermark. Of a spec that checks neither, every
invariant that holds is taken. The bounds are those of `check --stretch`, but failed proofs are kept short: only the
model's lemmas are tried, and only if they prove something at the spec's first larger bound. The rest is searched.

Prints a line for each spec, bound and invariant, then the totals.
"""

from __future__ import annotations

import argparse
import gc
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace

from tidegauge.checker.base.garbage import WORTH_COLLECTING
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.shipped_files import shipped_specs
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.commands.suite.stretch import Stretch, list_raised_bounds
from tidegauge.checker.core.prove.rounds import certificates
from tidegauge.checker.core.result.outcome import PROOF, InvariantOutcome
from tidegauge.checker.decide.check import decide_exactly
from tidegauge.checker.options import SEARCH, Options
from tidegauge.checker.spec import Spec, load_spec
from tidegauge.checker.study.overview.entries import DIVERGENCE, LOSS
from tidegauge.checker.study.spec.source import KafkaSource
from tidegauge.model.errors import ModelError, ModelFault, SpecError, UsageError


def audited(spec: Spec) -> list[str]:
    main = [name for name in spec.invariants if name in (LOSS, DIVERGENCE)] or spec.invariants
    holding = [name for name in main if name in spec.expect and spec.expect[name].steps is None]
    return [name for name in holding if name not in spec.vocabulary().progress]


def proved_by_lemmas(spec: Spec, options: Options) -> list[str]:
    whole = spec.full_protocol()
    if not whole.lemmas:
        return []
    goals = whole.selecting(spec.invariants, ()).invariants
    first = next(certificates(whole, goals, options, options.clock(SILENT)))
    return [name for name in spec.invariants if first.in_domains and name in first.names]


def stretches(spec: Spec, names: Sequence[str], options: Options) -> Iterator[Stretch]:
    is_provable = True
    alone = ("log_size", "losses") if isinstance(spec.protocol_source, KafkaSource) else ()  # not part of this audit
    for number, (bound, changes) in enumerate(each for each in list_raised_bounds(spec) if each[0] not in alone):
        found = {name: InvariantOutcome(name, Verdict.INCONCLUSIVE) for name in names}
        states, reasons = 0, tuple[str, ...]()
        try:
            larger = replace(spec, reachable=()).changed(changes, invariants=names)
            proved = proved_by_lemmas(larger, options) if is_provable else []
            is_provable = is_provable if number else bool(proved)
            found |= {name: InvariantOutcome(name, Verdict.HOLDS, method=PROOF) for name in proved}
            if left := [name for name in names if name not in proved]:
                outcome = decide_exactly(larger.changed(invariants=left), replace(options, _until=frozenset(left)))
                found |= {each.name: each for each in outcome.invariants}
                states = outcome.explored.distinct
        except (ModelError, ModelFault, SpecError, UsageError) as error:  # the model does not reach that far
            reasons = (error.what,)
        yield Stretch(bound, changes, spec, found, states, reasons)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("prefixes", nargs="*", metavar="PREFIX", help="of the names of specs; default: all")
    parser.add_argument("--max-states", type=int, default=1_000_000, metavar="N", help="of each search")
    arguments = parser.parse_args()
    gc.set_threshold(WORTH_COLLECTING)
    options, totals = Options(method=SEARCH, max_states=arguments.max_states), Counter[str]()
    print("spec", "bound", "invariant", "result", "steps", "states", "CPU s so far", "reason", sep="\t")
    for name in (name for name in shipped_specs() if name.startswith(tuple(arguments.prefixes) or "")):
        spec = load_spec(name)
        names = audited(spec)
        for each in stretches(spec, names, options) if names else ():
            for invariant, found in each.found.items():
                totals[result := each.classify(invariant)] += 1
                cells = (result, found.steps or "", each.states, round(time.process_time()), *each.reasons)
                print(name, each.bound, invariant, *cells, sep="\t", flush=True)
    print(", ".join(f"{count} {result}" for result, count in totals.most_common()))


if __name__ == "__main__":
    main()
