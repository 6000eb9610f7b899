"""A recovered Prometheus starts only on volumes that have its data, whenever it is lost."""

import json

import msgspec
import pytest

from common.control.objects.storage import AnnotateClaim
from common.features.backups.formats.listing import COMPLETE, StoredSnapshot
from common.features.backups.lineage.model import Inventory, decode_ancestry
from common.features.backups.lineage.summary import pack
from common.features.backups.recovery.search import NewestBackup
from common.operations.api import MAX_SIZE_ANNOTATION
from common.sdk import timestamp
from prom_operator.backup.job_results import RestoredPart, RestoreResult
from prom_operator.restore.jobs.restore import parser
from prom_operator.server.calls import CreateRestore
from tests.support.prom.deployed import STORAGE, actions, condition
from tests.support.prom.observations import Cluster, applied, prometheus
from tests.unit.prom_operator.backup.test_analyze import PLACE, job, pod_of, snapshot
from tests.unit.prom_operator.restore.test_analyze import created_pvcs

OPTIONAL = {"triad.dev/restore-from": "optional"}
TIME = "2025-12-31T00:00:00Z"
BACKUP = StoredSnapshot(
    name="shard-0/a.tar", prefix="default/p", time=TIME, state=COMPLETE, owner_uid="lost", shard=0, volume_bytes=3 << 30
)
RESTORED = RestoreResult(key="a.tar", parts=(RestoredPart("a.tar", TIME, 1000, 61001),))
FAILED = RestoreResult(reason="AccessDenied", message="Check the Secret")


class Recovery(Cluster):
    """The Prometheus `p` with two replicas, whose namespace was lost, except for the `retained` PVCs."""

    def __init__(self, annotations=OPTIONAL, retained=(), **schedule):
        super().__init__(snapshot(schedule="@daily", **schedule), *retained)
        self.secret_there("s3")
        self.time += 100 * len(retained)
        self.server = prometheus(storage=STORAGE, replicas=2, enableAdminAPI=True)
        self.server["metadata"] |= {"uid": f"uid-{len(retained)}", "creationTimestamp": timestamp(self.time)}
        self.annotate(annotations)

    def put(self, manifest):
        """Every write counts as the newest."""
        super().put({**manifest, "metadata": {**manifest["metadata"], "resourceVersion": ""}})

    def annotate(self, annotations):
        self.server["metadata"]["annotations"] = annotations
        self.put(self.server)

    def reconcile(self):
        plan = self.plan()
        fields = ("type", "status", "reason", "message")
        self.server["status"] = {"conditions": [{name: getattr(c, name) for name in fields} for c in plan.conditions]}
        self.put(self.server)
        return plan

    def search(self, backups=(BACKUP,)):
        result = NewestBackup(summary=pack(Inventory(backups=backups))[0])
        for manifest in (item for item in applied(self.reconcile()) if item["kind"] == "Job"):
            finished, pod = job(manifest, msgspec.json.encode(result))
            owner = {"apiVersion": "batch/v1", "kind": "Job", "name": "search", "uid": "j"}
            pod["metadata"] |= {**manifest["spec"]["template"]["metadata"], "ownerReferences": [owner]}
            self.put(finished)
            self.put(pod)

    def start_restore(self):
        self.search()
        (call,) = actions(self.reconcile(), CreateRestore)
        self.restore = self.create(json.loads(call.manifest))
        plan = self.reconcile_restore()
        self.pvcs = list(map(self.create, created_pvcs(plan)))
        self.jobs = applied(plan)
        return self

    def create(self, manifest):
        manifest["metadata"] |= {"uid": manifest["metadata"]["name"], "creationTimestamp": timestamp(self.time)}
        self.put(manifest)
        return manifest

    def reconcile_restore(self):
        plan = self.plan(self.restore["metadata"]["name"], kind="PrometheusRestore")
        self.put({**self.restore, "status": dict(plan.status)})
        return plan

    def finish(self, *results):
        for manifest, result in zip(self.jobs, results, strict=True):
            finished, pod = job(manifest, msgspec.json.encode(result or RESTORED), succeeded=result != FAILED)
            pod["status"]["phase"] = "Running" if result is None else "Failed" if result.reason else "Succeeded"
            self.put(finished if result else manifest)
            self.put(pod)
        return self.reconcile_restore().status

    def options(self):
        return parser().parse_args(pod_of(self.jobs[0])["containers"][0]["args"][2:])


def stateful_set_of(plan):
    return next((manifest for manifest in applied(plan) if manifest["kind"] == "StatefulSet"), None)


def starts(plan):
    return stateful_set_of(plan) is not None


def marks(plan):
    return [dict(call.annotations) for call in actions(plan, AnnotateClaim)]


def test_nothing_serves_or_is_scheduled_until_every_volume_is_restored():
    world = Recovery(drill="@daily", copy={"schedule": "@daily", "destination": {**PLACE, "bucket": "second"}})
    world.start_restore().finish(RESTORED, None)
    assert not starts(world.reconcile())
    assert [one["spec"]["suspend"] for one in applied(world.plan("s", kind="PrometheusSnapshot"))] == [True, True]
    (part,) = world.finish(RESTORED, RESTORED)["parts"]
    assert (part["time"], part["samplesUntil"]) == (TIME, "1970-01-01T00:01:01Z")
    plan = world.reconcile()
    assert starts(plan)
    assert isinstance(plan.steps[0].action, AnnotateClaim)
    assert [mark["triad.dev/restore-state"] for mark in marks(plan)] == ["Complete"] * 2
    assert decode_ancestry(marks(plan)[0]["triad.dev/ancestry"]).forks[0].ids == ("lost",)
    assert condition(plan, "EarlierBackupsIgnored").reason == "NotStartedEmpty"


@pytest.mark.parametrize(
    ("labels", "seconds"), [({}, 3), ({"kustomize.toolkit.fluxcd.io/name": "apps"}, 30)], ids=["kubectl", "Flux"]
)
def test_a_new_server_waits_for_the_schedules_that_follow_it(labels, seconds):
    world = Cluster()
    server = prometheus(storage=STORAGE)
    server["metadata"] |= {"labels": labels, "creationTimestamp": timestamp(world.time)}
    world.put(server)
    world.time += seconds - 1
    plan = world.plan()
    assert (starts(plan), plan.requeue_after) == (False, 1)
    world.time += 1
    assert starts(world.plan())


def test_the_jobs_read_every_destination_with_its_own_secrets():
    world = Recovery()
    other = {"bucket": "second", "secretName": "other", "clientEncryption": {"secretName": "keys"}}
    world.put(snapshot("t", schedule="@daily", destination=other))
    first, second = world.start_restore().options().sources
    pod = pod_of(world.jobs[0])
    secrets = {volume["name"]: volume.get("secret", {}).get("secretName") for volume in pod["volumes"]}
    mounted = {mount["mountPath"]: secrets[mount["name"]] for mount in pod["containers"][0]["volumeMounts"]}
    paths = (first.place["credentials"], second.place["credentials"], second.place["encryption-keys"])
    assert [mounted[path] for path in paths] == ["s3", "other", "keys"]
    assert first.ids == second.ids == ("lost",)


def test_what_is_left_out_stays_reported_until_it_is_dismissed():
    world = Recovery(destination={"bucket": "first", "serviceAccountName": "a"})
    world.put(snapshot("t", schedule="@daily", destination={"bucket": "second", "serviceAccountName": "b"}))
    partly = msgspec.structs.replace(RESTORED, left_out=("shard-1",))
    assert len(world.start_restore().finish(partly, partly)["leftOut"]) == 2
    reported = condition(world.reconcile(), "EarlierBackupsIgnored")
    assert (reported.status, reported.reason) == ("True", "BackupsLeftOut")
    assert "shard-1" in reported.message
    assert "s3://second" in reported.message
    assert condition(world.reconcile(), "EarlierBackupsIgnored") == reported
    world.annotate({"triad.dev/ignore-earlier-backups": "true"})
    assert condition(world.reconcile(), "EarlierBackupsIgnored").status == "False"


@pytest.mark.parametrize(("limit", "size"), [("10Gi", str(3 << 30)), ("2Gi", str(2 << 30)), (None, "1Gi")])
def test_the_volumes_are_as_large_as_they_had_grown(limit, size):
    world = Recovery(OPTIONAL | ({MAX_SIZE_ANNOTATION: limit} if limit else {})).start_restore()
    assert [pvc["spec"]["resources"]["requests"]["storage"] for pvc in world.pvcs] == [size] * 2


@pytest.mark.parametrize("marked", [0, 1, 2])
def test_retained_volumes_are_restored_again_unless_all_were_complete(marked):
    pvcs = Recovery().start_restore().pvcs
    for pvc in pvcs[:marked]:
        pvc["metadata"]["annotations"]["triad.dev/restore-state"] = "Complete"
    world = Recovery(retained=pvcs)
    assert starts(world.reconcile()) == (marked == 2)
    if marked < 2:
        assert world.start_restore().options().replace


def without_state(pvcs):
    """Return the PVCs as the restore of a release has created them."""
    for pvc in pvcs:
        del pvc["metadata"]["annotations"]["triad.dev/restore-state"]
    return pvcs


def test_retained_volumes_of_a_restore_without_a_recorded_end_start_with_a_warning():
    pvcs = without_state(Recovery().start_restore().pvcs)
    world = Recovery(retained=pvcs)
    plan = world.plan()
    assert starts(plan)
    reported = condition(plan, "EarlierBackupsIgnored")
    assert (reported.status, reported.reason) == ("True", "BackupsLeftOut")
    for pvc, mark in zip(pvcs, marks(plan), strict=True):
        pvc["metadata"]["annotations"] |= mark
        world.put(pvc)
    world.create(stateful_set_of(plan))
    assert condition(world.reconcile(), "EarlierBackupsIgnored") == reported
    world.annotate({"triad.dev/ignore-earlier-backups": "true"})
    assert condition(world.reconcile(), "EarlierBackupsIgnored").status == "False"
    world.server["spec"]["paused"] = True
    world.put(world.server)
    assert condition(world.reconcile(), "EarlierBackupsIgnored").status == "False"


def test_server_that_already_runs_on_such_volumes_gets_no_warning():
    world = Recovery(retained=without_state(Recovery().start_restore().pvcs))
    world.create(stateful_set_of(world.plan()))
    plan = world.reconcile()
    assert condition(plan, "EarlierBackupsIgnored").status == "False"
    assert marks(plan) == [{"triad.dev/restore-state": "Complete"}] * 2


def start_empty(uid):
    return {"triad.dev/restore-from": f"{{empty: Once, id: {uid}}}"}


@pytest.mark.parametrize("annotations", [{}, OPTIONAL, {"triad.dev/skip-initial-restore": "uid-0"}])
def test_unfinished_volumes_without_a_new_restore_need_consent(annotations):
    world = Recovery(annotations, retained=Recovery().start_restore().pvcs)
    world.search(backups=())
    for plan in (world.reconcile(), world.reconcile()):
        assert not starts(plan)
        assert condition(plan, "Reconciled").reason == "RestoreUnfinished"
    world.annotate(annotations | start_empty("uid-2"))
    assert starts(world.reconcile())


def test_the_annotation_repeats_an_unfinished_restore_after_the_search_has_ended():
    world = Recovery({}, retained=Recovery().start_restore().pvcs)
    world.search()
    world.reconcile()
    world.annotate(OPTIONAL)
    assert actions(world.reconcile(), CreateRestore)


@pytest.mark.parametrize("annotations", [{}, start_empty("uid-0")])
def test_a_failed_restore_can_be_skipped_once_no_job_writes(annotations):
    world = Recovery().start_restore()
    world.finish(FAILED, None)
    message = condition(world.reconcile(), "Reconciled").message
    assert "To retry, delete it" in message
    assert '{"empty": "Once", "id": "uid-0"}' in message
    world.annotate(annotations)
    assert not starts(world.reconcile())
    world.finish(FAILED, RESTORED)
    plan = world.reconcile()
    assert starts(plan)
    assert [mark["triad.dev/restore-state"] for mark in marks(plan)] == ["Abandoned"] * 2
    assert all(("startedOver" in mark.get("triad.dev/ancestry", "")) == bool(annotations) for mark in marks(plan))
    assert condition(plan, "EarlierBackupsIgnored").reason == ("StartedEmpty" if annotations else "EarlierBackupsExist")


def test_a_running_server_is_never_held():
    world = Recovery({})
    world.search(backups=())
    world.settle()
    for pvc in Recovery().start_restore().pvcs:
        world.put(pvc)
    world.annotate(OPTIONAL)
    assert starts(world.reconcile())


def test_a_server_without_storage_is_restored_to_default_volumes_without_a_size_limit():
    world = Recovery()
    del world.server["spec"]["storage"]
    world.annotate(OPTIONAL)
    world.annotate(OPTIONAL | {name: value for name, value in world.plan().annotations.items() if value})
    world.start_restore().finish(RESTORED, RESTORED)
    assert [pvc["spec"]["resources"]["requests"]["storage"] for pvc in world.pvcs] == ["10Gi"] * 2
    plan = world.reconcile()
    assert starts(plan)
    assert plan.annotations["triad.dev/safe-defaults"] == "availability,volume"
    assert plan.annotations["triad.dev/size-limit"] is None
