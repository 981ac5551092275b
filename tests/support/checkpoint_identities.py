"""Checkpoints without states, for tests of what is refused and why."""

import json

import pytest

from tidegauge.checker.core.result.exercise import with_situations
from tidegauge.checker.core.search.exhaustive import _build_checkpoint_identity
from tidegauge.checker.core.search.explore.disk import checkpoint
from tidegauge.checker.core.search.explore.disk.marks import Mark
from tidegauge.checker.core.search.explore.origin import origin
from tidegauge.checker.core.search.explore.origin.spec_origin import origin_of
from tidegauge.model.errors import UsageError


def identity_of(spec):
    """That of an unreduced search without symmetry."""
    protocol = spec.window().protocol()
    watched = with_situations(protocol)
    return {
        **_build_checkpoint_identity(watched, None),
        **origin.recorded(origin_of(spec, protocol, watched), watched, None),
    }


def write_released(folder, identity, steps):
    """As the releases before 0.3.0 write one, without an origin."""
    folder.mkdir()
    (folder / "identity").write_text(json.dumps({key: each for key, each in identity.items() if key != "origin"}))
    (folder / "marks").write_bytes(checkpoint._format_mark_line(Mark((0,), 0, 1, 1, 1, (1,), (0,) * steps, ())))


def blamed(folder, identity):
    """The error that refuses to resume, and the corrections that it names."""
    with pytest.raises(UsageError) as raised:
        checkpoint.Checkpoint(folder, identity, resume=True)
    return raised.value, named_in(raised.value)


def named_in(error):
    return [each.name for each in origin.CORRECTIONS if f" {each.name} " in error.why]
