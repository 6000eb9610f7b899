"""Three ways in which tools re-create a resource, one after the other, while a client writes."""

import os
import time
from contextlib import ExitStack, contextmanager, suppress
from datetime import datetime

from deploy.install.waiting import State, WaitTimeout, eventually
from tests.e2e.es.conftest import WriterThread
from tests.e2e.recreation import backup
from tests.e2e.recreation.application import SCHEDULE_NAME, ApplicationWriter

SEED = int(os.environ.get("RECREATION_SEED") or 1)
CRD = ("apiextensions.k8s.io/v1", "CustomResourceDefinition")
WRITES = 20  # acknowledged before and after each operation
WRITES_WITHIN_SECONDS = 180
SNAPSHOT_WITHIN_SECONDS = 240
COLLECTED_WITHIN_SECONDS = 45


def survive_recreation(application):
    survive([application], restore_namespace, orphan_and_recreate, recreate_crd)


def survive(applications, *operations):
    """After each operation, all data, the credentials, the finished one-shot resources and the schedule are intact.

    The applications share a namespace. An operation is called with the first one.
    """
    first = applications[0]
    for application in applications:
        application.prepare()
        await_scheduled_snapshot(application, since=0)
    volumes = backup.bound_volumes(first.cluster, first.namespace)
    assert volumes
    writers = {application: [] for application in applications}
    for operation in operations:
        run = operation.__name__.replace("_", "-")
        with ExitStack() as stack:
            for application in applications:
                writers[application].append(ApplicationWriter(application, run))
                stack.enter_context(_writing(writers[application][-1]))
            operation(first)
            for application in applications:
                application.settle()
            recovered = time.time()
        assert backup.bound_volumes(first.cluster, first.namespace).items() >= volumes.items()
        for application in applications:
            _check_intact(application, writers[application], recovered)


def _check_intact(application, writers, recovered):
    for one in writers:
        missing = sorted(set(one.record.acknowledged) - application.stored(one.name))
        assert not missing, f"{writers[-1].name} lost {len(missing)} writes of {one.name}, starting at {missing[0]}"
    await_scheduled_snapshot(application, since=recovered)
    for (kind, name), before in application.finished.items():
        after = application.await_success(kind, name)
        assert after["completionTime"] == before["completionTime"], f"{kind} {name} ran again: {after}"


def restore_namespace(application):
    cluster = application.cluster
    namespace = application.namespace
    manifests = backup.export(cluster, namespace)
    expected = {f"{kind}/{name}" for kind, name in (*application.finished, (application.kind, application.name))}
    assert expected <= set(map(backup.name_of, manifests))
    with backup.retained_volumes(cluster, namespace) as volumes:
        backup.delete_namespace(cluster, namespace)
        for volume in volumes.values():
            backup.release(cluster, volume)
        cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
        backup.import_shuffled(cluster, manifests, SEED)

        def bound():
            found = backup.bound_volumes(cluster, namespace)
            return State(found.items() >= volumes.items(), f"{found} instead of {volumes}")

        eventually(bound, backup.TIMEOUT_SECONDS, "the binding of the retained volumes")


def orphan_and_recreate(application):
    resource = (application.api_version, application.kind, application.namespace, application.name)
    application.cluster.request("DELETE", application.cluster.path(*resource), {"propagationPolicy": "Orphan"})
    backup.await_gone(application.cluster, *resource)
    application.apply_original()


def recreate_crd(application):
    cluster = application.cluster
    plural = cluster.path(application.api_version, application.kind).rpartition("/")[2]
    name = f"{plural}.{application.api_version.partition('/')[0]}"
    definition = backup.portable(cluster.get(*CRD, None, name))
    cluster.delete(*CRD, None, name)
    try:
        backup.await_gone(cluster, *CRD, None, name)
        # The garbage collector leaves the dependents if the type disappears before it has looked up their owner.
        with suppress(WaitTimeout):
            eventually(lambda: State(not application.pod_uids(), "pods exist"), COLLECTED_WITHIN_SECONDS)
    finally:
        backup.create(cluster, definition)

    def applied():
        application.apply_original()
        return State(True, "applied")

    eventually(applied, backup.TIMEOUT_SECONDS, f"the registration of {name}")


@contextmanager
def _writing(writer):
    writing = WriterThread(writer)
    writing.start()
    try:
        _await_writes(writer)
        yield
        _await_writes(writer)
    finally:
        writing.stop.set()
        writing.join(WRITES_WITHIN_SECONDS)
        print(writer.name, writing.result)


def _await_writes(writer):
    record = writer.record
    goal = len(record.acknowledged) + WRITES
    what = "writes with the original credentials"
    eventually(lambda: State(len(record.acknowledged) >= goal, record.last_failure), WRITES_WITHIN_SECONDS, what)


def await_scheduled_snapshot(application, since):
    def taken():
        status = application.schedule_status()
        scheduled = [one for one in status.get("snapshots", ()) if SCHEDULE_NAME in one["key"]]
        newest = max((datetime.fromisoformat(one["time"]).timestamp() for one in scheduled), default=0)
        conditions = [one for one in status.get("conditions", ()) if one["type"] == "SnapshotsSucceed"]
        return State(newest > since, str(conditions or status))

    eventually(taken, SNAPSHOT_WITHIN_SECONDS, "a new scheduled snapshot")
