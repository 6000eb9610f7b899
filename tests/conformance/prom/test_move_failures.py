"""Volume moves lose no sample when a Job fails, or when something else changes the pods and PVCs."""

import pytest

from common.kube.errors import Forbidden
from common.kube.resource import POD, PVC, STATEFUL_SET
from tests.conformance.prom.moving import NEW, OLD, open_server, pod_using, recreate


def test_data_that_does_not_fit_stops_no_pod():
    with open_server() as server:
        server.adapter.job_failures["check"] = "VolumeTooSmall"
        server.move_to(NEW)
        server.scenario.hold()
        reconciled = server.condition("Reconciled")
        assert (reconciled["status"], reconciled["reason"], server.adapter.most_down) == ("False", "DataDoesNotFit", 0)
        server.adapter.job_failures.clear()
        server.move_to(("768Mi", "fast"))
        server.assert_settles_on(("768Mi", "fast"))


@pytest.mark.parametrize(("task", "running"), [("copy", 1), ("restore", 0)])
def test_a_failed_job_is_retried_only_when_it_is_deleted(task, running):
    with open_server() as server:
        server.adapter.job_failures[task] = "VolumeError"
        server.move_to(NEW)
        server.scenario.hold()
        assert (server.condition("Reconciled")["reason"], len(server.running())) == ("VolumeMoveFailed", running)
        server.retry_job()
        server.assert_settles_on(NEW)


def test_a_lost_replica_is_replaced_before_the_copy_continues():
    with open_server(replicas=3) as server:
        server.move_to(NEW)
        with server.stopped_when(lambda: server.api.get(POD, server.pod) is None):
            server.api.delete(POD, "prometheus-db-0")
            server.scenario.wait(10)
        with server.stopped_when(lambda: len(server.running()) == 3):
            assert server.volumes() == [OLD, OLD, OLD, NEW]
        with server.stopped_in("Restored"):
            assert server.volumes() == [OLD, OLD, NEW, NEW]


@pytest.mark.parametrize("phase", ["Copying", "Copied"])
def test_a_copy_is_discarded_if_something_else_starts_the_pod(phase):
    with open_server() as server:
        server.move_to(NEW)
        with server.stopped_in("Copying"):
            (stateful_set,) = server.api.all(STATEFUL_SET)
        with server.stopped_when(lambda: server.is_in(phase) and any("-copy-" in job for job in server.jobs())):
            recreate(server.api, stateful_set)
            server.scenario.wait(10)
            assert server.running() == [server.pod]
        server.assert_settles_on(NEW)


def test_a_pvc_that_the_move_did_not_create_is_neither_overwritten_nor_deleted():
    with open_server() as server:
        old = server.api.require(PVC, server.pvc)
        server.move_to(NEW)
        with server.stopped_without_old_pvc():
            foreign = recreate(server.api, old)
            samples = server.adapter.scraped.pop(server.pod)
        server.scenario.hold()
        assert server.api.require(PVC, server.pvc)["metadata"]["uid"] == foreign["metadata"]["uid"]
        assert server.scenario.kubernetes.volumes.of(server.pvc).data.isdisjoint(samples)
        assert server.scenario.kubernetes.volumes.of(server.staging).data == samples
        assert server.staging in server.condition("Reconciled")["message"]


@pytest.mark.parametrize("application", ["prometheus-snapshot", "debug"])
def test_only_finished_pods_of_our_jobs_are_deleted_to_release_the_old_pvc(application):
    labels = {"app.kubernetes.io/managed-by": "prometheus-operator", "app.kubernetes.io/name": application}
    with open_server() as server:
        server.api.create(pod_using(server.pvc, labels))
        server.api.set_status(POD, "other", {"phase": "Succeeded"})
        server.move_to(NEW)
        if application == "debug":
            server.scenario.wait(60)
            assert any("Pod other uses" in line for line in server.scenario.kubernetes.trace)
            assert server.api.get(POD, "other") is not None
            assert server.adapter.most_down == 0
        else:
            server.assert_settles_on(NEW)
            assert server.api.get(POD, "other") is None


def test_no_move_starts_without_the_permission_to_delete_pvcs(monkeypatch):
    with open_server() as server:
        delete = server.api.delete

        def delete_unless_pvc(resource, *arguments, **options):
            if resource.kind == PVC.kind:
                raise Forbidden(403, "Forbidden", "cannot delete PVCs")
            return delete(resource, *arguments, **options)

        monkeypatch.setattr(server.api, "delete", delete_unless_pvc)
        server.move_to(NEW)
        server.scenario.wait(60)
        assert "cannot delete PVCs" in server.condition("Reconciled")["message"]
        assert (server.volumes(), server.adapter.most_down) == ([OLD], 0)


def test_a_pvc_that_the_deleted_stateful_set_created_last_moves_too():
    with open_server() as server:
        old = server.api.require(PVC, server.pvc)
        server.move_to(NEW)
        with server.stopped_when(server.is_deleting_stateful_set):
            server.adapter.scraped.clear()
            server.api.delete(PVC, server.pvc)
            server.api.delete(POD, server.pod)
            assert server.scenario.wait(10, lambda: server.api.get(PVC, server.pvc) is None)
            recreate(server.api, old)
        server.assert_settles_on(NEW)
