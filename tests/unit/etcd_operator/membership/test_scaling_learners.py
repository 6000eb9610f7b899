"""A 3.4 leader adds no learner while a member may run 3.3."""

from __future__ import annotations

import pytest

from etcd_operator.membership.scaling import must_join_as_voter
from tests.support.etcd.observations import cluster


@pytest.mark.parametrize("down", ["", "c"])
@pytest.mark.parametrize(("follower", "voter"), [("3.3.15", True), ("3.4.23", False)])
def test_a_member_joins_as_a_voter_while_a_follower_predates_learners(follower, voter, down):
    observed = cluster("abc", made="3.4.23", version="3.4.23", runs={"c": follower}, down=down)
    assert must_join_as_voter(observed) == voter
