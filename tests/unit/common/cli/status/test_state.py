import pytest

from common.cli.status.state import cluster_state, run_state, warnings
from tests.support.cli.samples import live, manifest, sample
from tests.support.readiness import cases

CASES = cases()
CLUSTERS = {
    "Ready": "ready rolled v1beta1 v1beta2 es-ready es-legacy",
    "Stale": "new edited corrected",
    "Progressing": "creating rolling last-pod es-creating es-rolling",
    "Paused": "paused paused-back paused-with-edit",
    "Degraded": "member-down paused-down es-yellow es-downgrade",
    "Unavailable": "no-quorum data-lost es-red",
    "Rejected": "rejected secret-missing",
    "Unknown": "unobservable",
}
RUNS = {
    "Succeeded": "etcd-snapshot-done legacy-restore-done es-restore-done prom-snapshot-done",
    "Failed": "etcd-restore-failed es-snapshot-failed prom-restore-failed",
    "Progressing": "pending backup-running",
    "Scheduled": "schedule backup-periodic",
    "Degraded": "schedule-blocked",
}


def named(table):
    return [(name, state) for state, names in table.items() for name in names.split()]


def reported(name):
    """The resource with the status that the operator's own rules produce."""
    stored = CASES[name].stored
    return live("etcd" if stored.kind.one_shot else stored.kind.key, stored.manifest, generation=stored.generation)


@pytest.mark.parametrize(("name", "state"), named(CLUSTERS))
def test_state_of_a_cluster(name, state):
    assert cluster_state(reported(name)).name == state


@pytest.mark.parametrize(("name", "state"), named(RUNS))
def test_state_of_a_snapshot_or_restore(name, state):
    assert run_state(reported(name)).name == state


@pytest.mark.parametrize("name", [name for name, case in CASES.items() if case.stored.kind.is_cluster])
def test_a_cluster_has_settled_when_it_is_ready_and_not_paused(name):
    assert cluster_state(reported(name)).settled == (CASES[name].verdict == "True Settled")


@pytest.mark.parametrize("kind", ["etcd", "es", "prometheus"])
def test_a_status_without_ready_counts_only_while_generation_and_pods_agree(kind):
    assert str(cluster_state(sample(kind), ready_pods=3)) == "Ready"
    assert str(cluster_state(live(kind, manifest(kind), generation=2))) == (
        "Stale: The status describes generation 1, but the spec is at generation 2"
    )
    assert cluster_state(sample(kind), ready_pods=0).blockers[0].reason == "PodsContradictStatus"
    assert not cluster_state(sample(kind), ready_pods=0).settled
    assert cluster_state(live(kind, manifest(kind), deletionTimestamp="2027-01-01T00:00:00Z")).name == "Deleting"


@pytest.mark.parametrize(
    ("conditions", "status", "state"),
    [
        (["Available=False NoPodReady"], {}, "Unavailable: NoPodReady"),
        (["Available=False SomePodsNotReady"], {}, "Degraded: SomePodsNotReady"),
        (["Available=False SomePodsNotReady"], {"updatedReplicas": 0}, "Progressing: 0 of 1 pods are up to date"),
        (["Reconciled=Unknown Paused"], {}, "Paused: Paused"),
        (["Reconciled=True PodsKept"], {}, "Ready"),
        (["Reconciled=False SpecRejected", "Accepted=False ArgumentTaken"], {}, "Rejected: ArgumentTaken"),
    ],
)
def test_state_of_a_prometheus(conditions, status, state):
    assert str(cluster_state(sample("prometheus", *conditions, **status))) == state


def test_the_longer_message_of_a_reason_is_shown_once():
    cluster = sample("etcd", "Degraded=True MembersDown db-1", "Progressing=False MembersDown db-1: OOMKilled")
    assert [finding.message for finding in cluster_state(cluster).blockers] == ["db-1: OOMKilled"]


def test_warnings_follow_the_polarity_of_each_condition():
    cluster = sample("etcd", "AtRisk=True PVCTerminating", "DrillFailed=False Restored", "SnapshotsSucceed=False Busy")
    assert [warning.reason for warning in warnings(cluster, cluster_state(cluster))] == ["PVCTerminating", "Busy"]


@pytest.mark.parametrize("kind", ["etcd-v1beta1", "es-legacy", "alertmanager"])
@pytest.mark.parametrize(
    "status",
    [None, "text", {"conditions": 1}, {"observedGeneration": 1, "conditions": [1, {"type": []}], "ready": {}}],
)
def test_a_malformed_status_is_not_healthy(kind, status):
    assert cluster_state(live(kind, {"spec": [], "status": status})).name in ("Stale", "Unknown")


@pytest.mark.parametrize("kind", ["etcd", "es", "prometheus"])
@pytest.mark.parametrize("generation", [1, 2])
def test_a_failing_step_is_shown_even_if_the_status_is_behind(kind, generation):
    failing = manifest(kind, "ReconcileFailed=True RequestFailed Cannot write Service db")
    assert str(cluster_state(live(kind, failing, generation=generation))) == "Degraded: Cannot write Service db"


def test_a_denied_record_is_only_a_warning():
    cluster = sample("etcd", "RecordsIncomplete=True Forbidden")
    state = cluster_state(cluster)
    assert (state.name, [found.type for found in warnings(cluster, state)]) == ("Ready", ["RecordsIncomplete"])


def test_a_hibernated_cluster_that_lost_a_pvc_is_degraded():
    stopped = ("Hibernated=True Hibernated", "Available=False Hibernated")
    assert cluster_state(sample("etcd", *stopped)).name == "Hibernated"
    assert cluster_state(sample("etcd", *stopped, "Degraded=True VolumesMissing")).name == "Degraded"


@pytest.mark.parametrize("kind", ["etcd", "es", "prometheus"])
def test_a_lost_local_volume_comes_before_its_consequences(kind):
    state = cluster_state(sample(kind, "Degraded=True NodesMissing", "VolumesReachable=False VolumeNodeLost remedy"))
    assert (state.name, state.blockers[0].reason) == ("Degraded", "VolumeNodeLost")
