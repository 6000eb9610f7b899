"""Which running nodes are restarted although the cluster is not healthy."""

import pytest
from msgspec.structs import replace

from common.features.certificates.handshake_error import Cause, HandshakeError
from common.operations.repair import Outage
from common.sdk import Operation, Operations, OperationType
from es_operator.api.versions import Version
from es_operator.cluster.calls import RestartNode
from es_operator.cluster.elasticsearch import ClusterState
from es_operator.rollout.repair import restart_stuck_nodes
from tests.support.es.observations import (
    NOW,
    health,
    next_calls,
    node_set,
    outdated,
    replaced,
    running,
    spec_of,
    with_cluster,
)

PODS = ["c-es-all-0", "c-es-all-1", "c-es-all-2"]
NO_MASTER = ClusterState(uuid="")


def stale(seconds=600, spec=None, **changes):
    """A cluster with outdated pods that has been reported as down for this long."""
    observed = outdated(running(spec or spec_of(node_set("all", 3))), *PODS)
    pods = tuple(replace(pod, ready_since=NOW - 3600) for pod in observed.pods)
    return replaced(observed, pods=pods, operations=Operations(outage=Outage(seconds, seconds)), **changes)


def with_pods(observed, names, **changes):
    return replaced(observed, pods=tuple(replace(p, **changes) if p.name in names else p for p in observed.pods))


def restarted(observed):
    plan = restart_stuck_nodes(observed)
    return [] if plan is None else [step.action.pod for step in plan.steps]


def without_last_node(observed):
    return with_cluster(observed, nodes=observed.cluster.nodes[:-1])


def test_nodes_that_elect_no_master_get_the_corrected_template_together():
    assert [call.pod for call in next_calls(stale(cluster=NO_MASTER))] == PODS


def test_node_that_stays_out_of_the_cluster_gets_the_corrected_template():
    assert restarted(without_last_node(stale())) == PODS[2:]


@pytest.mark.parametrize(
    "observed",
    [
        pytest.param(stale(), id="healthy"),
        pytest.param(stale(60, cluster=NO_MASTER), id="a recent outage"),
        pytest.param(stale(cluster=None), id="only out of reach"),
        pytest.param(with_pods(stale(cluster=NO_MASTER), PODS[1:], ready=False, terminating=True), id="masters absent"),
        pytest.param(with_pods(without_last_node(stale()), PODS[:1], ready_since=NOW - 5), id="just formed"),
        pytest.param(with_pods(stale(cluster=NO_MASTER), PODS, adopted=True), id="the source of a takeover"),
    ],
)
def test_nodes_keep_running_without_evidence_that_a_restart_is_needed(observed):
    assert restarted(observed) == []


def test_repair_starts_no_upgrade():
    observed = stale(cluster=NO_MASTER)
    newer = tuple(replace(workload, version=Version(9, 9, 9)) for workload in observed.workloads)
    assert restarted(replaced(observed, workloads=newer)) == []


@pytest.mark.parametrize(
    ("version", "cause", "pods"),
    [("2.18.0", Cause.EXPIRED, PODS), ("2.18.0", Cause.UNTRUSTED, PODS[2:]), ("2.19.4", Cause.EXPIRED, [])],
)
def test_opensearch_that_cannot_reload_certificates_restarts_for_them(version, cause, pods):
    spec = spec_of(node_set("all", 3)) | {"distribution": "opensearch", "version": version}
    observed = stale(0, spec, cluster=None)
    errors = {PODS[0]: HandshakeError(cause, "")}
    assert restarted(replaced(observed, tls=replace(observed.tls, handshake_errors=errors))) == pods


def test_red_cluster_restarts_only_for_a_restore_that_waits():
    red = with_cluster(stale(0), health=health("red"))
    restore = Operation(OperationType.RESTORE, "restore orders", obstacle="a restart with PVC backups")
    assert RestartNode not in map(type, next_calls(red))
    assert RestartNode in map(type, next_calls(replaced(red, backup_operations=(restore,))))
