"""Decides whether a new member may join as a learner."""

from __future__ import annotations

from etcd_operator.api.versions import LEARNERS_SINCE
from etcd_operator.observation.cluster import Observation


def must_join_as_voter(observed: Observation) -> bool:
    """Whether a member may run etcd 3.3, which panics when an upgraded leader adds a learner."""
    line = observed.cluster_minor
    return line is not None and line < LEARNERS_SINCE.line
