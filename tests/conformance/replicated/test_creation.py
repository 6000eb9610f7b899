import pytest

from common.kube.resource import CONFIG_MAP, CRON_JOB, POD, PVC, SECRET, STATEFUL_SET
from common.replicated.objects import RESOURCE_UID
from common.testing.kubernetes.documents import name_of
from tests.conformance.replicated.adapter import empty_namespace, running_cluster

CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}


def restore_from(scenario, prefix):
    scenario.user.edit({"spec": {"restoreFrom": {"destination": {"bucket": "backups", "prefix": prefix}}}})


def submit(scenario):
    scenario.user.submit()
    scenario.hold()


def delete_resource(scenario):
    scenario.adapter.api.delete(scenario.user.resource, "db")
    scenario.hold()


def delete_pvcs(scenario):
    for pvc in scenario.adapter.api.all(PVC):
        scenario.adapter.api.delete(PVC, name_of(pvc))
    scenario.adapter.acknowledged.clear()


def assert_restored(scenario):
    scenario.finish()
    assert scenario.adapter.bucket["archive/snapshot"] <= scenario.adapter.read()


def label_as_advised(adapter, name):
    words = adapter.condition("Stalled")["message"].split()
    adapter.api.patch(PVC, name, {"metadata": {"labels": dict(word.split("=") for word in words if "=" in word)}})


@pytest.mark.parametrize("from_earlier_release", [False, True])
def test_a_recreated_resource_keeps_its_ca_and_its_leader(from_earlier_release):
    with running_cluster() as scenario:
        api = scenario.adapter.api
        before = scenario.adapter.uids()
        ca = api.require(SECRET, "db-ca")["data"]
        scenario.adapter.lead("db-1")
        if from_earlier_release:
            owners = api.require(STATEFUL_SET, "db")["metadata"]["ownerReferences"]
            for kind, name in ((CONFIG_MAP, "db-state"), (SECRET, "db-ca")):
                api.patch(kind, name, {"metadata": {"ownerReferences": owners, "annotations": {RESOURCE_UID: None}}})
        scenario.settle()
        assert scenario.adapter.uids() == before
        scenario.request("recreate")
        scenario.finish()
        assert api.require(SECRET, "db-ca")["data"] == ca
        assert scenario.user.cluster["status"]["leader"] == "db-1"


@pytest.mark.parametrize("keeps_pvcs", [True, False])
def test_the_snapshots_identify_the_data_for_as_long_as_its_pvcs_exist(keeps_pvcs):
    def data_id():
        (cron_job,) = scenario.adapter.api.all(CRON_JOB)
        (container,) = cron_job["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"]
        return next(variable["value"] for variable in container["env"] if variable["name"] == "TRIAD_DATA_ID")

    with running_cluster(
        {"snapshots": [{"name": "s", "schedule": "@yearly", "destination": {"bucket": "backups"}}]}
    ) as scenario:
        before = data_id()
        delete_resource(scenario)
        if not keeps_pvcs:
            delete_pvcs(scenario)
            scenario.adapter.acknowledged.clear()
            scenario.user.edit({"spec": {"restoreFrom": {"empty": "Once"}}})
        scenario.user.submit()
        scenario.finish()
        assert (data_id() == before) is keeps_pvcs


def test_the_state_is_discarded_with_the_pvcs_even_if_they_are_still_terminating():
    with running_cluster() as scenario:
        scenario.adapter.lead("db-1")
        scenario.adapter.api.delete(scenario.user.resource, "db")
        delete_pvcs(scenario)
        scenario.kubernetes.sync()
        scenario.user.submit()
        scenario.finish()
        assert scenario.user.cluster["status"]["leader"] == "db-0"


@pytest.mark.parametrize("keeps_state", [True, False])
def test_a_failed_restore_can_be_retried_with_a_new_resource(keeps_state):
    with empty_namespace() as scenario:
        restore_from(scenario, "typo")
        submit(scenario)
        assert scenario.adapter.condition("Stalled")["reason"] == "RestoreFailed"
        delete_resource(scenario)
        restore_from(scenario, "archive")
        if not keeps_state:
            scenario.adapter.api.delete(CONFIG_MAP, "db-state")
            submit(scenario)
            assert "delete the resource and those PVCs" in scenario.adapter.condition("Ready")["message"]
            delete_resource(scenario)
            delete_pvcs(scenario)
        scenario.user.submit()
        assert_restored(scenario)


@pytest.mark.parametrize("recreated", [False, True])
@pytest.mark.parametrize("corrected", ["fast", None])
def test_correcting_the_class_of_a_new_cluster_replaces_its_unbound_pvcs(corrected, recreated):
    with empty_namespace() as scenario:
        scenario.user.set("storage-class", "fsat")
        submit(scenario)
        assert "StorageClass fsat does not exist" in scenario.adapter.condition("Ready")["message"]
        if recreated:
            delete_resource(scenario)
        scenario.user.set("storage-class", corrected)
        scenario.user.submit()
        scenario.finish()


def test_a_restore_to_a_misspelled_class_names_the_pvc_to_delete():
    with empty_namespace() as scenario:
        restore_from(scenario, "archive")
        scenario.user.set("storage-class", "fsat")
        submit(scenario)
        scenario.user.set("storage-class", "fast")
        scenario.hold()
        assert "delete the empty PVC data-db-0" in scenario.adapter.condition("Ready")["message"]
        delete_pvcs(scenario)
        assert_restored(scenario)


@pytest.mark.parametrize("has_data", [False, True])
def test_a_pvc_that_the_user_created_is_not_used_without_consent(has_data):
    with empty_namespace() as scenario:
        adapter = scenario.adapter
        adapter.api.create({"metadata": {"name": "data-db-0"}, "spec": CLAIM}, PVC)
        submit(scenario)
        assert adapter.condition("Stalled")["reason"] == "UnmanagedPVC"
        assert adapter.api.all(POD) == []
        if has_data:
            scenario.kubernetes.volumes.of("data-db-0").data = frozenset({-7})
            adapter.acknowledged.add(-7)
            label_as_advised(adapter, "data-db-0")
        else:
            delete_pvcs(scenario)
        scenario.finish()


def test_no_member_is_added_on_an_unmanaged_pvc():
    with running_cluster() as scenario:
        scenario.adapter.api.create({"metadata": {"name": "data-db-3"}, "spec": CLAIM}, PVC)
        scenario.request("scale-up")
        scenario.hold()
        assert len(scenario.adapter.members()) == 3
        label_as_advised(scenario.adapter, "data-db-3")
        scenario.finish()


def test_a_pod_whose_pvc_lost_its_labels_keeps_running():
    with running_cluster() as scenario:
        before = scenario.adapter.uids()
        scenario.adapter.api.patch(PVC, "data-db-0", {"metadata": {"labels": None}})
        scenario.hold()
        assert scenario.adapter.uids() == before
        label_as_advised(scenario.adapter, "data-db-0")
        scenario.finish()


def test_a_hibernated_cluster_reports_a_deleted_pvc_but_not_one_that_it_never_had():
    with running_cluster() as scenario:
        for action in ("hibernate", "scale-up", "recreate"):
            scenario.request(action)
            scenario.hold()
        assert scenario.adapter.condition("Ready")["status"] == "True"
        scenario.adapter.api.delete(PVC, "data-db-1")
        scenario.hold()
        assert scenario.adapter.condition("Ready")["reason"] == "VolumesMissing"
        scenario.finish()
