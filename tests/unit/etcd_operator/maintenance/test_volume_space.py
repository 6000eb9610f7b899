"""Volumes that are full, or too small for the quota."""

import pytest
from msgspec.structs import replace

from common.kube.objects import ContainerState, ContainerStates, ContainerStatus, ObjectMeta, Pod, PodStatus
from etcd_operator.analyze import analyze
from etcd_operator.api.v1 import Storage, pvc_spec
from etcd_operator.workload.observe import observe_member_pod
from tests.support.etcd.observations import cluster, next_actions, non_apply_steps

MIB = 1 << 20
NO_SPACE = '"msg":"failed to commit tx","error":"write /var/etcd/data/member/snap/db: no space left on device"'
"""From 3.5.35, 3.6.16 and 3.7.3 on a full tmpfs."""


def sized(mebibytes=400, db=0, in_use=0, members="abc", **fields):
    """A running cluster with volumes and databases of these sizes."""
    observed = cluster(members, **{"storage": {"size": f"{mebibytes}Mi"}, **fields})
    return replace(
        observed,
        stateful_set=replace(observed.stateful_set, claim_spec=pvc_spec(Storage(size=f"{mebibytes}Mi"))),
        claims=tuple(replace(c, requested=mebibytes * MIB, capacity=mebibytes * MIB) for c in observed.claims),
        members=tuple(replace(m, db_size=db * MIB, db_size_in_use=in_use * MIB) for m in observed.members),
    )


def full(observed, *names, running=False):
    """The same cluster after these pods exited on full volumes."""
    last = ContainerStates(terminated=ContainerState(message=NO_SPACE, exit_code=1))
    state = ContainerStates(running=ContainerState()) if running else ContainerStates(waiting=ContainerState())
    status = PodStatus(container_statuses=(ContainerStatus("etcd", restart_count=3, state=state, last_state=last),))
    crashed = {
        name: observe_member_pod(Pod(metadata=ObjectMeta(name=name), status=status), None, 0.0) for name in names
    }
    return replace(observed, pods=tuple(crashed.get(pod.name, pod) for pod in observed.pods))


def condition(observed, kind):
    return next((c for c in analyze(observed).conditions if c.type == kind), None)


@pytest.mark.parametrize("running", [False, True])
@pytest.mark.parametrize("state", [{"down": "b"}, {"silent": "b", "learner": "b"}, {"silent": "b", "unstarted": "b"}])
def test_full_volume_is_kept_and_reported(state, running):
    observed = full(sized(db=142, **state), "db-1", running=running)
    assert next_actions(observed) == []
    degraded = condition(observed, "Degraded")
    assert (degraded.status, degraded.reason) == ("True", "VolumeFull")
    assert "PVC data-db-1" in degraded.message
    assert "spec.storage.size" in degraded.message


@pytest.mark.parametrize("state", [{"down": "c"}, {"down": "abc", "known": False}])
def test_full_volume_is_expanded_first_with_or_without_a_quorum(state):
    observed = full(sized(storage={"size": "1Gi"}, **state), "db-2")
    assert [step.action.claim for step in non_apply_steps(analyze(observed))] == ["data-db-2"]


def test_full_volumes_are_the_reason_of_an_outage():
    observed = full(sized(down="abc", known=False), "db-0", "db-1", "db-2")
    assert condition(observed, "Available").reason == "VolumeFull"


def test_member_that_has_recovered_is_not_reported():
    observed = full(sized(), "db-1", running=True)
    recovered = replace(observed, pods=tuple(replace(pod, ready=True) for pod in observed.pods))
    assert condition(recovered, "Degraded").status == "False"
