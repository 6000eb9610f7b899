"""Whether a new cluster is closed to clients because its UUID is not recorded yet."""

from __future__ import annotations

from es_operator.cluster.observation import Observation
from es_operator.restore.initial_observation import exists


def awaits_uuid(observed: Observation) -> bool:
    """Whether masters with empty volumes could still form a second cluster, which would lack what clients wrote.

    Only a cluster that starts from nothing is marked. One that an earlier release created, or that is taken over, may
    be serving clients although the operator has never reached it.

    The ConfigMap is applied before the Services, so they open only once it has lost the initial masters.
    """
    if observed.cluster_uuid:
        return False
    if observed.record is not None:
        return observed.record.awaits_uuid
    return not (exists(observed) or observed.pods or observed.taking_over)
