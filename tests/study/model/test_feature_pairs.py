"""Every pair of features is either rejected with a usage error or has the verdict recorded in the table."""

from __future__ import annotations

import pytest
from feature_pairs import Names, pairs, read

TABLE = read()
PAIRS = {pair.names: pair for pair in pairs()}
ACCEPTED = list(TABLE)

#: Of the rows that are explored, every so many-th is in CI.
EVERY = 249


@pytest.mark.slow
def test_exactly_the_pairs_in_the_table_are_accepted() -> None:
    assert set(TABLE) == {names for names, pair in PAIRS.items() if pair.is_accepted}


@pytest.mark.parametrize("names", ACCEPTED[::EVERY], ids=" ".join)
def test_a_pair_finds_what_the_table_says(names: Names) -> None:
    assert PAIRS[names].explored() == TABLE[names].verdict


@pytest.mark.outside_ci
def test_every_pair_finds_what_the_table_says() -> None:
    assert {names: PAIRS[names].explored() for names in ACCEPTED} == {n: TABLE[n].verdict for n in ACCEPTED}
