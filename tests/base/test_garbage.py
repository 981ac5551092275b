"""A check tunes the garbage collector only while it runs, since the process may be a user's."""

import gc

import pytest

from tidegauge.checker.base.garbage import WORTH_COLLECTING, collect_rarely


def test_the_thresholds_are_restored_after_an_error(request):
    thresholds = gc.get_threshold()
    request.addfinalizer(lambda: gc.set_threshold(*thresholds))
    gc.set_threshold(123, 4, 5)
    with collect_rarely():
        assert gc.get_threshold()[0] == WORTH_COLLECTING
    with pytest.raises(ZeroDivisionError), collect_rarely():
        raise ZeroDivisionError
    assert gc.get_threshold()[:2] == (123, 4)
