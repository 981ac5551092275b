"""Features that somebody combines: refused in the user's words, or explored, and whatever falls has a source."""

from __future__ import annotations

import pytest
from feature_pairs import HOLDS, REFUSED, Names, pairs, read

TABLE = read()
PAIRS = {pair.names: pair for pair in pairs()}
ACCEPTED = [names for names, row in TABLE.items() if row.verdict != REFUSED]

#: Of the rows that are explored, every so many-th is in the ordinary tests; the slow ones take them all.
EVERY = 249


def test_the_table_has_every_pair() -> None:
    assert list(TABLE) == list(PAIRS)


def test_a_pair_is_refused_for_the_reason_in_the_table() -> None:
    found = {names: pair.refusal for names, pair in PAIRS.items()}
    assert found == {names: row.why if row.verdict == REFUSED else "" for names, row in TABLE.items()}


def test_whatever_falls_has_a_source() -> None:
    assert [row for row in TABLE.values() if row.verdict != HOLDS and not row.why] == []


@pytest.mark.parametrize("names", ACCEPTED[::EVERY], ids=" ".join)
def test_a_pair_finds_what_the_table_says(names: Names) -> None:
    assert PAIRS[names].explored() == TABLE[names].verdict


@pytest.mark.slow
@pytest.mark.thorough
def test_every_pair_finds_what_the_table_says() -> None:
    assert {names: PAIRS[names].explored() for names in ACCEPTED} == {n: TABLE[n].verdict for n in ACCEPTED}
