import msgspec
import pytest
from msgspec.structs import replace

from common.features.classes.waves.health import read_health
from common.features.classes.waves.summary import Health
from common.kube.objects import StatefulSet
from common.resources.decode import decode, with_class_record
from prom_operator.api import alertmanager
from tests.support.classed_clusters import Caches, status

UP = "Available True QuorumAnswers"


def stateful_set(**counts):
    counts = {"observedGeneration": 2, "replicas": 3, "readyReplicas": 3, "updatedReplicas": 3, **counts}
    manifest = {"metadata": {"name": "db", "generation": 2}, "spec": {"replicas": 3}, "status": counts}
    return msgspec.json.decode(msgspec.json.encode(manifest), type=StatefulSet)


@pytest.mark.parametrize(
    ("conditions", "health"),
    [
        ([UP, "Ready True Settled"], Health.SETTLED),
        (["Available False Standby", "Standby True Standby", "Ready True Standby"], Health.SETTLED),
        ([UP], Health.BUSY),
        ([UP, "Ready False Upgrading"], Health.BUSY),
        ([UP, "Ready True MaintenancePending", "MaintenancePending True MaintenancePending"], Health.AWAITS_WINDOW),
        ([UP, "Ready False Rehearsing", "UpgradeRehearsed Unknown Rehearsing"], Health.REHEARSING),
        (["Available False Hibernated", "Hibernated True Hibernated", "Ready True Hibernated"], Health.STOPPED),
        ([UP, "Ready False MembersDown", "Degraded True MembersDown"], Health.UNHEALTHY),
        ([UP, "Stalled True UpgradeStalled"], Health.STALLED),
        ([UP, "Stalled True UpgradeRefused"], Health.REJECTED),
        ([UP, "Accepted False InvalidSpec"], Health.REJECTED),
    ],
)
def test_the_conditions_give_the_health(conditions, health):
    cluster = replace(Caches("db").cluster("db"), status=status(*conditions))
    assert read_health(cluster, [stateful_set()])[0] is health


def test_a_status_from_before_the_revision_is_not_settled():
    cluster = Caches("db").cluster("db")
    revised = with_class_record(cluster, replace(cluster.class_record, revision="next", sequence=2))
    assert revised.condition("Ready")["status"] == "True"
    assert read_health(revised, [stateful_set()])[0] is Health.BUSY


def test_a_status_from_before_an_outage_is_not_settled():
    assert read_health(Caches("db").cluster("db"), [stateful_set(readyReplicas=2)])[0] is Health.UNHEALTHY


@pytest.mark.parametrize(
    ("counts", "health"),
    [({}, Health.SETTLED), ({"updatedReplicas": 2}, Health.BUSY), ({"observedGeneration": 1}, Health.BUSY)],
)
def test_a_reconciled_server_is_settled_only_once_its_pods_are_replaced(counts, health):
    stored = status("Available True AllPodsReady", "Reconciled True Applied")
    server = decode(alertmanager.KIND, {"metadata": {"name": "db", "generation": 1}, "spec": {}, "status": stored})
    assert read_health(server, [stateful_set(**counts)])[0] is health
