import pytest

from common.cli.features.values import seconds
from common.cli.status.causes import Events, claim_causes, connection_causes, creation_causes, pod_causes

NOW = seconds("2027-01-01T12:00:00Z")
METADATA = {"name": "db-0", "namespace": "shop", "uid": "u"}


def events(*entries, uid="u"):
    """Each entry is a minute after 11:00, and the fields of a warning."""
    return Events(
        {"involvedObject": {"uid": uid}, "type": "Warning", "eventTime": f"2027-01-01T11:{minute:02}:00.5Z", **fields}
        for minute, fields in entries
    )


def pod(**status):
    return {"metadata": METADATA, "spec": {"nodeName": "a"}, "status": {"phase": "Running", **status}}


def waiting(reason, /, **ended):
    state = {"state": {"waiting": {"reason": reason, "message": "told"}}, "lastState": {"terminated": ended}}
    return pod(containerStatuses=[{"name": "etcd", **state}])


def found(causes):
    return [f"{cause.reason}: {cause.message}" for cause in causes]


LOG = "starting\njava.lang.IllegalArgumentException: unknown setting\n\tat Foo.throwError(Foo.java)\nbye\n"
UNSCHEDULABLE = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "Insufficient cpu"}


@pytest.mark.parametrize(
    ("broken", "cause"),
    [
        (pod(conditions=[UNSCHEDULABLE]), "Unschedulable: Insufficient cpu"),
        (pod(phase="Failed", reason="Evicted", message="Low on memory"), "Evicted: Low on memory"),
        (waiting("ImagePullBackOff"), "ImagePullBackOff: told"),
        (waiting("ContainerCreating"), "FailedMount: newer"),
        (
            waiting("CrashLoopBackOff", exitCode=137, reason="OOMKilled"),
            "OOMKilled: Container etcd exited with code 137",
        ),
        (
            waiting("CrashLoopBackOff", exitCode=1, message=LOG),
            "CrashLoopBackOff: Container etcd exited with code 1: java.lang.IllegalArgumentException: unknown setting",
        ),
    ],
)
def test_cause_of_a_pod(broken, cause):
    recorded = events(
        (2, {"reason": "FailedMount", "message": "newer"}), (1, {"reason": "FailedMount", "message": "old"})
    )
    assert found(pod_causes(broken, recorded, NOW)) == [cause]


@pytest.mark.parametrize("text", ["had volume node affinity conflict", "didn't match PersistentVolume's node affinity"])
def test_a_pod_that_its_volume_ties_to_a_node_has_its_own_remedy(text):
    pending = pod(conditions=[{**UNSCHEDULABLE, "message": f"0/2 nodes are available: 2 node(s) {text}."}])
    (cause,) = pod_causes(pending, events(), NOW)
    assert "delete the PVC and then the pod" in cause.remedy


def test_events_do_not_count_for_a_ready_pod_or_for_its_successor():
    warning = (1, {"reason": "Unhealthy"})
    assert found(pod_causes(pod(conditions=[{"type": "Ready", "status": "True"}]), events(warning), NOW)) == []
    assert found(pod_causes(pod(), events(warning, uid="former"), NOW)) == []


def test_silence_points_to_the_network_only_if_all_pods_are_ready():
    ready = pod(conditions=[{"type": "Ready", "status": "True"}])
    assert [cause.reason for cause in connection_causes("es/db", "NotAnswering", [ready])] == ["PodsAreReady"]
    assert found(connection_causes("es/db", "NotAnswering", [ready, pod()])) == []
    assert found(connection_causes("es/db", "Red", [ready])) == []


def test_a_terminating_pod_is_a_cause_only_after_its_grace_period():
    terminating = pod() | {"metadata": {**METADATA, "deletionTimestamp": "2027-01-01T12:00:00Z"}}
    assert [len(found(pod_causes(terminating, events(), now))) for now in (NOW - 1, NOW + 1)] == [0, 1]


def test_a_claim_that_waits_for_its_pod_is_no_cause():
    claim = {"metadata": METADATA, "status": {"phase": "Pending"}}
    assert found(claim_causes(claim, events((1, {"type": "Normal", "reason": "WaitForFirstConsumer"})))) == []
    failed = events((1, {"reason": "ProvisioningFailed", "message": "no class"}))
    assert found(claim_causes(claim, failed)) == ["ProvisioningFailed: no class"]


@pytest.mark.parametrize(("pods", "expected"), [(2, ["FailedCreate: quota"]), (3, [])])
def test_a_denied_pod_is_a_cause_until_it_exists(pods, expected):
    owner = {"metadata": METADATA, "spec": {"replicas": 3}, "status": {"replicas": pods}}
    recorded = events((1, {"reason": "FailedCreate", "message": "quota"}))
    assert found(creation_causes("statefulset", owner, recorded)) == expected


def test_a_pod_that_waits_for_the_deletion_of_its_pvc_is_not_blamed_on_a_quota():
    owner = {"metadata": METADATA, "spec": {"replicas": 3}, "status": {"replicas": 2}}
    message = "create Pod db-0 in StatefulSet db failed error: pvc data-db-0 is being deleted"
    (cause,) = creation_causes("statefulset", owner, events((1, {"reason": "FailedCreate", "message": message})))
    assert "kubectl describe pvc data-db-0" in cause.remedy
