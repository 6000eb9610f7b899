"""The life of a small cluster of each application, with default settings, against the same steps with kubectl."""

from functools import partial

from tests.bench.timing import medians, until
from tests.e2e.recreation.programs import NAME

JOB_ROUNDS = 3
COMMAND_ROUNDS = 7
CLUSTER_OBJECTS = "statefulsets,pods,persistentvolumeclaims,jobs,events"
DOCTOR_OBJECTS = f"{CLUSTER_OBJECTS},cronjobs,secrets,serviceaccounts,storageclasses,nodes,clusterroles"


def measure(managed):
    seconds = {"creation": managed.create()}
    for step in (_commands, _restart, _hibernation, _jobs):
        seconds |= step(managed)
    seconds["recovery"] = managed.recover()
    return {f"{name}_s": value for name, value in seconds.items()}


def _commands(managed):
    def get(kinds):
        return partial(managed.kubectl, "get", f"{managed.plural},{kinds}", "-o", "json")

    return medians(
        COMMAND_ROUNDS,
        get=get(CLUSTER_OBJECTS),
        status=partial(managed.triad, "status", NAME),
        why=partial(managed.triad, "why", NAME),
        diff=partial(managed.kubectl, "diff", "-f", managed.file),
        plan=partial(managed.triad, "plan", "-f", managed.file),
        survey=get(DOCTOR_OBJECTS),
        doctor=partial(managed.triad, "doctor", NAME, "--no-jobs", code=None),
    )


def _restart(managed):
    def with_triad():
        managed.triad("restart", NAME, "--wait")
        managed.await_write()

    return {
        "restart": managed.timed("restart", with_triad),
        "manual_restart": managed.timed_while_paused(lambda: managed.replace_pods(managed.pods())),
    }


def _hibernation(managed):
    (stateful_set,) = managed.cluster.list_("apps/v1", "StatefulSet", managed.namespace)
    scale = partial(managed.kubectl, "scale", "statefulset", stateful_set["metadata"]["name"], "--replicas")

    def with_triad():
        managed.triad("hibernate", NAME, "--wait")
        managed.triad("resume", NAME)
        managed.await_write()

    def manually():
        scale(0)
        until(lambda: not managed.pods(), "the end of the pods")
        scale(stateful_set["spec"]["replicas"])
        managed.await_write()

    return {
        "hibernation": managed.timed("hibernation", with_triad),
        "manual_hibernation": managed.timed_while_paused(manually),
    }


def _jobs(managed):
    return medians(
        JOB_ROUNDS,
        empty_job=managed.run_empty_job,
        backup=partial(managed.triad, "backup", NAME),
        backups=partial(managed.triad, "backups", NAME),
    )
