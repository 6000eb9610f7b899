"""A replica that was stopped on a full volume does not start there again, and an Alertmanager is not even stopped."""

from contextlib import contextmanager

import pytest

from common.kube.resource import PVC
from tests.conformance.prom.moving import OLD, open_server

LARGER = ("2Gi", "fast")


def fill_first_volume(server):
    pod = server.adapter.members()[0]
    server.adapter.full_pods.add(pod.uid)
    assert server.scenario.wait(600, lambda: server.condition("DisksHaveRoom").get("reason") == "VolumeFull")
    return pod


@contextmanager
def stopped_on_full_volume(failing_task, replicas=1):
    with open_server(replicas=replicas) as server:
        fill_first_volume(server)
        server.adapter.job_failures[failing_task] = "VolumeError"
        server.move_to(LARGER)
        assert server.scenario.wait(300, lambda: server.condition("Reconciled")["reason"] == "VolumeMoveFailed")
        assert "prometheus-db-0" not in server.running()
        yield server


def test_full_replica_moves_first_and_never_starts_on_its_old_volume():
    with stopped_on_full_volume("copy", replicas=2) as server:
        server.scenario.hold()
        assert server.running() == ["prometheus-db-1"]
        assert "stays stopped" in server.condition("Reconciled")["message"]
        server.retry_job()
        with server.stopped_when(lambda: len(server.running()) == 2):
            assert server.volumes() == [LARGER, LARGER, OLD]


@pytest.mark.parametrize(("task", "volume"), [("copy", OLD), ("copy", ("3Gi", "fast")), ("restore", OLD)])
def test_storage_edit_waits_until_the_full_replica_has_started_with_room(task, volume):
    with stopped_on_full_volume(task) as server:
        server.move_to(volume)
        server.scenario.hold()
        assert server.running() == []
        assert server.condition("Accepted")["reason"] == "VolumeMoveInProgress"

        server.retry_job()
        with server.stopped_when(server.running):
            size, storage_class = server.volumes()[0]
            assert size != "1Gi" and storage_class == "fast"
        server.assert_settles_on(volume)


def test_deleting_the_staging_pvc_starts_the_replica_on_its_full_volume():
    with stopped_on_full_volume("copy") as server:
        assert f"delete PVC {server.staging}" in server.condition("Reconciled")["message"]
        server.move_to(OLD)
        server.api.delete(PVC, server.staging)
        server.assert_settles_on(OLD)


def test_move_waits_until_the_silences_are_saved():
    with open_server("Alertmanager") as server:
        pod = fill_first_volume(server)
        server.move_to(LARGER)
        server.scenario.wait(120)
        assert server.adapter.members() == [pod] and pod.ready
        assert "to save its silences" in server.condition("Reconciled")["message"]
        server.adapter.full_pods.clear()
        server.assert_settles_on(LARGER)
