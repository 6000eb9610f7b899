"""The comparison of a copy's data. tests/integration/etcd/test_rehearsal_data.py reads real members."""

import msgspec
import pytest

from etcd_operator.rehearsal.observe_data import Fingerprint, MemberData, compare

SAME = MemberData(keys=3, hash=7)


def compared(second):
    return compare(*msgspec.to_builtins([Fingerprint(9, {"c-0": SAME}), Fingerprint(9, {"c-0": SAME, "c-1": second})]))


@pytest.mark.parametrize("member", [MemberData(), MemberData(keys=2, hash=7), MemberData(keys=3, hash=8)])
def test_one_differing_member_fails(member):
    assert not compared(member).matches
    assert "c-1" in compared(member).message


@pytest.mark.parametrize("member", [SAME, MemberData(keys=3), MemberData(keys=3, hash=8, compact_revision=5)])
def test_values_without_a_comparable_hash_are_reported_as_unchecked(member):
    assert compared(member).matches
    assert bool(compared(member).unchecked) == (member != SAME)
