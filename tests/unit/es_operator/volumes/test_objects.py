"""An operator that may not list Nodes, StorageClasses or CSIDrivers does not conclude that there are none."""

from es_operator.analyze import analyze
from es_operator.cluster.environment import Environment
from es_operator.volumes.objects import missing_zone_classes, storage_class_for
from es_operator.workload.observation import Pvc
from tests.support.es.observations import new, replaced

LEGACY = {
    "master-node-replicas": 1,
    "data-node-replicas": 1,
    "zones": ["east"],
    "storage": {"storage-class-provisioner": "kubernetes.io/aws-ebs"},
}
OBSERVED = new(LEGACY, "2017", environment=Environment(zones=None, csi_drivers=None, storage_classes=None))
GROUP = next(group for group in OBSERVED.layout.groups if group.zone)


def test_requested_class_is_used_but_not_created():
    assert storage_class_for(OBSERVED, GROUP) == "east"
    assert missing_zone_classes(OBSERVED) == []


def test_recreated_stateful_set_keeps_the_class_of_its_volumes():
    claim = Pvc(name="data", uid="1", group=GROUP.name, storage_class="standard")
    assert storage_class_for(replaced(OBSERVED, claims=(claim,)), GROUP) == "standard"


def test_conditions_report_nothing_as_missing():
    conditions = {condition.type: condition for condition in analyze(OBSERVED).conditions}
    assert "ZonesFound" not in conditions
    assert conditions["StorageAsAsked"].status == "Unknown"
    assert conditions["StorageAsAsked"].message.endswith(": east")
