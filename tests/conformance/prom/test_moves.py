"""Volume moves lose no sample, whatever the user edits meanwhile."""

import pytest

from common.kube.resource import POD, PVC, STATEFUL_SET
from common.testing.kubernetes.documents import merged
from tests.conformance.prom.moving import NEW, OLD, open_server

OTHER = ("768Mi", "faster")


@pytest.mark.parametrize("kind", ["PrometheusAgent", "ThanosRuler"])
def test_other_kinds_move(kind):
    with open_server(kind) as server:
        server.move_to(NEW)
        server.assert_settles_on(NEW)


def test_the_move_completes_although_every_plan_ends_after_its_first_write():
    with open_server() as server:
        server.adapter.interruptions.ends_plan = lambda: True
        server.move_to(NEW)
        server.assert_settles_on(NEW)


@pytest.mark.parametrize("replicas", [2, pytest.param(3, marks=pytest.mark.rare)])
def test_the_replicas_of_all_shards_move_one_at_a_time(replicas):
    with open_server(replicas=replicas, shards=2) as server:
        server.move_to(NEW)
        server.assert_settles_on(NEW)
        assert server.adapter.most_down == 1


def has_job(task):
    return lambda server: any(f"-{task}-" in job for job in server.jobs())


STATES = {
    "StatefulSet deleted": lambda server: server.is_deleting_stateful_set(),
    "staging PVC created": lambda server: server.is_in("Checking"),
    "checking": has_job("check"),
    "about to stop": lambda server: server.is_in("Copying"),
    "pod orphaned": lambda server: server.is_in("Copying") and not server.api.all(STATEFUL_SET),
    "pod gone": lambda server: server.api.get(POD, server.pod) is None,
    "copying": has_job("copy"),
    "copied": lambda server: server.is_in("Copied"),
    "old PVC gone": lambda server: server.api.get(PVC, server.pvc) is None,
    "new PVC created": lambda server: server.volumes() == [NEW, NEW],
    "restoring": has_job("restore"),
}


@pytest.mark.parametrize("state", STATES)
@pytest.mark.parametrize("volume", [OLD, pytest.param(OTHER, marks=pytest.mark.rare)], ids=["reverted", "changed"])
def test_the_edit_can_be_reverted_or_changed_in_any_state(state, volume):
    with open_server() as server:
        server.move_to(NEW)
        with server.stopped_when(lambda: STATES[state](server)):
            server.move_to(volume)
        server.assert_settles_on(volume)


def test_a_revert_moves_back_only_the_replica_that_has_moved():
    with open_server(replicas=2) as server:
        untouched = server.api.all(PVC)[0]["metadata"]
        server.move_to(NEW)
        with server.stopped_in("Restored"):
            server.move_to(OLD)
        server.assert_settles_on(OLD)
        assert server.api.require(PVC, untouched["name"])["metadata"]["uid"] == untouched["uid"]


def test_the_replica_in_progress_finishes_after_the_window_and_the_next_waits():
    with open_server(replicas=2) as server:
        server.move_to(NEW)
        with server.stopped_in("Copying"):
            server.scenario.request("close-window")
        server.scenario.hold()
        assert (server.volumes(), len(server.running())) == ([OLD, NEW], 2)
        assert "prometheus-db-0" in server.condition("MaintenancePending")["message"]
        server.scenario.lift("close-window")
        server.assert_settles_on(NEW)


@pytest.mark.parametrize("phase", ["Checking", "Copying", "Copied", "Restored"])
def test_hibernation_waits_for_the_replica_in_progress(phase):
    with open_server() as server:
        server.move_to(NEW)
        with server.stopped_in(phase):
            server.scenario.request("hibernate")
        server.scenario.hold()
        assert (server.running(), server.jobs()) == ([], [])
        has_staging = server.api.get(PVC, server.staging) is not None
        assert has_staging == (phase != "Checking"), "it is kept until the pod has been ready"
        server.user.set("hibernated", None)
        server.assert_settles_on(NEW)


def test_storage_cannot_be_removed_while_only_the_staging_pvc_has_the_data():
    with open_server() as server:
        server.move_to(NEW)
        with server.stopped_without_old_pvc():
            server.user.edit({"spec": {"storage": None}})
        server.scenario.wait(2)
        assert server.condition("Accepted")["reason"] == "VolumeMoveInProgress"


def test_a_shard_is_removed_only_when_it_has_a_stateful_set_again():
    shard = "prometheus-db-shard-1"
    with open_server(shards=2) as server:
        server.move_to(NEW)
        with server.stopped_when(lambda: server.is_in("Copying") and server.api.get(STATEFUL_SET, shard) is None):
            server.scenario.request("remove-shard")
        server.scenario.wait(2)
        assert server.condition("Accepted")["reason"] == "VolumeMoveInProgress"
        server.scenario.settle()
        assert server.running() == ["prometheus-db-0"]
        assert server.api.get(STATEFUL_SET, shard) is None


def test_a_pvc_to_which_a_policy_gives_another_class_moves_once():
    def enforce_class(found):
        return merged(found, {"spec": {"storageClassName": "faster"}}) if found["kind"] == PVC.kind else found

    with open_server() as server:
        server.api.policies.append(enforce_class)
        server.move_to(NEW)
        server.scenario.hold()
        assert (server.volumes(), server.running(), server.jobs()) == ([("512Mi", "faster")], [server.pod], [])
        assert server.condition("Reconciled")["status"] == "True"


def test_a_data_source_does_not_fill_the_new_volumes():
    with open_server() as server:
        server.move_to(NEW, dataSource={"kind": "VolumeSnapshot", "name": "s"})
        server.assert_settles_on(NEW)
        assert "dataSource" not in server.api.require(PVC, server.pvc)["spec"]
