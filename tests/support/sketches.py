"""Plans the recovery of each machine from nothing. `make sketches` stores the plans, which copies start with."""

import json
import sys
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.checks.recovery_check import RecoveryCheck
from tidegauge.checker.heuristics.recovery.candidate_proof import CandidateProof
from tidegauge.checker.kafka.machine.originals.stamps import STAMPED
from tidegauge.checker.methods.recovery import sample_for_stuck_state
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.spec import load_spec


def recovery_check(original, folder):
    """For an unedited copy, without a cache."""
    (copy := Path(folder, "machine.py")).write_bytes(original.path.read_bytes())
    options = replace(DEFAULTS, cache=False)
    return RecoveryCheck(load_spec(copy), options, options.clock(SILENT))


def planned(check):
    assert not list(sample_for_stuck_state(check))
    return check.engine.find_proof(check.lemmas, CandidateProof())


def text_of(sketch):
    """With a line for each rung, so that a change can be reviewed."""
    rungs = ",\n".join(json.dumps([*rung, sketch.summaries[rung], plans]) for rung, plans in sketch.plans.items())
    return f'{{"plans": [\n{rungs}\n],\n"lemmas": {json.dumps(sketch.lemmas)}}}\n'


if __name__ == "__main__":
    for each in map(STAMPED.get, sys.argv[1:] or STAMPED):
        with TemporaryDirectory() as name:
            each.sketch.write_text(text_of(planned(recovery_check(each, name))), encoding="utf-8")
