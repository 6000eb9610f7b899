"""What every application observes of a pod."""

import msgspec
import pytest

from common.kube.objects import Pod
from common.workload.pod import observe_pod

READY = {"type": "Ready", "status": "True"}
FULL = {"terminated": {"exitCode": 1, "message": "write /data/wal: no space left on device"}}


def observed(name="db-0", conditions=(), **container):
    status = {"conditions": conditions, "containerStatuses": [{"name": "db", **container}]}
    return observe_pod(msgspec.convert({"metadata": {"name": name}, "status": status}, Pod), "db")


def test_pods_sort_by_ordinal():
    pods = sorted(map(observed, ("db-10", "db-2", "client-5d9c-x7k2p")))
    assert [(pod.stateful_set, pod.ordinal) for pod in pods] == [("client-5d9c", -1), ("db", 2), ("db", 10)]


@pytest.mark.parametrize("waiting", [{"reason": "ContainerCreating"}, {"reason": "PodInitializing"}, {}])
def test_a_container_that_is_starting_has_not_failed(waiting):
    """The kubelet reports a container that is created but not yet running as waiting, without a reason."""
    assert observed(state={"waiting": waiting}).failure_reason == ""


def test_any_other_waiting_reason_is_a_failure():
    pod = observed(state={"waiting": {"reason": "ImageInspectError", "message": "short name"}})
    assert (pod.failure_reason, pod.crash_looping) == ("ImageInspectError: short name", False)


def test_a_crash_loop_is_reported_with_the_exit_code():
    pod = observed(state={"waiting": {"reason": "CrashLoopBackOff", "message": "back-off 10s"}}, lastState=FULL)
    assert (pod.failure_reason, pod.crash_looping) == ("CrashLoopBackOff (exit code 1): back-off 10s", True)


def test_an_unschedulable_pod_has_the_message_of_the_scheduler():
    unscheduled = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "0/3 nodes"}
    assert observed(conditions=[unscheduled]).failure_reason == "Unschedulable: 0/3 nodes"


@pytest.mark.parametrize(
    ("container", "started"),
    [
        ({}, False),
        ({"state": {"running": {}}}, True),
        ({"restartCount": 1}, True),
        ({"lastState": FULL}, True),
        ({"restartCount": 1, "lastState": {"terminated": {"reason": "StartError"}}}, False),
    ],
)
def test_a_pod_has_started_once_its_process_has_run(container, started):
    assert observed(**container).started is started


def test_a_pod_is_out_of_space_until_it_is_ready_again():
    assert observed(lastState=FULL).out_of_space
    assert not observed(conditions=[READY], lastState=FULL).out_of_space
