"""A new cluster beside the backups of a lost one, from the caches to the plan, in all three operators."""

import json
import time

import pytest
import yaml

from common.control.commands.offline import load_world
from common.control.plan import Apply, Delete
from common.control.reconcile.planner import compute_plan
from common.text import timestamp
from es_operator.operator import OPERATOR as ELASTICSEARCH
from etcd_operator.operator import OPERATOR as ETCD
from prom_operator.operator import operator as prometheus
from tests.support.planning import resource

CONDITION = "EarlierBackupsIgnored"
STORAGE = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}
NEWEST = {"time": "2026-01-02T00:00:00Z", "name": "last", "prefix": "default/db"}
DENIED = {"reason": "AccessDenied", "message": "Check Secret s3"}


class Scenario:
    """The manifests of one cluster, and what Kubernetes adds to them."""

    def __init__(self, application, folder, *, optional, buckets=("backups",)):
        self.file = folder / "world.yaml"
        self.objects = {}
        schedules = [{"name": b, "schedule": "@daily", "destination": {"bucket": b}} for b in buckets]
        restore = {"restoreFrom": {"optional": True}} if optional else {}
        if application == "etcd":
            spec = {"version": "3.6.16", "tls": {"mode": "Off"}, "snapshots": schedules, **restore}
            self.operator = ETCD
            self.cluster = resource("EtcdCluster", "db", spec)
        elif application == "es":
            spec = {"version": "8.19.0", "nodeSets": [{"name": "all", "count": 1}], "snapshots": schedules, **restore}
            self.operator = ELASTICSEARCH
            self.cluster = resource("ElasticsearchCluster", "db", spec)
        else:
            annotations = {"triad.dev/restore-from": "optional"} if optional else {}
            spec = {"storage": STORAGE}
            version = "monitoring.coreos.com/v1"
            self.operator = prometheus()
            self.cluster = resource("Prometheus", "db", spec, version, annotations=annotations)
            for schedule in schedules:
                name = schedule.pop("name")
                self.objects[name] = resource("PrometheusSnapshot", name, {"prometheusName": "db", **schedule})
        self.cluster["metadata"] |= {"uid": "uid-of-db", "creationTimestamp": timestamp(time.time() - 600)}

    async def reconcile(self, now=None):
        self.file.write_text(yaml.safe_dump_all(json.loads(json.dumps([self.cluster, *self.objects.values()]))))
        world, (key, *_) = load_world(self.operator, [str(self.file)])
        world.offline = False
        if now is not None:
            world._clock = lambda: now
        self.plan = await compute_plan(self.operator, key, world.resource(key), world)
        self.condition = next((c for c in self.plan.conditions if c.type == CONDITION), None)

    async def has_started(self):
        """Start the cluster before it has its schedules, as an earlier release would have."""
        self.ask({"empty": "Always"})
        await self.reconcile()
        for one in (*self.applied("StatefulSet"), *self.applied("ConfigMap")):
            metadata = {**one["metadata"], "creationTimestamp": timestamp(time.time() - 300)}
            self.objects[f"{one['kind']}/{metadata['name']}"] = {**one, "metadata": metadata}
        self.ask(None)

    def ask(self, request):
        """Set `restoreFrom`, or the annotation that takes its place."""
        fields, name, value = self.cluster["spec"], "restoreFrom", request
        if self.cluster["kind"] == "Prometheus":
            fields = self.cluster["metadata"].setdefault("annotations", {})
            name, value = "triad.dev/restore-from", json.dumps(request)
        fields[name] = value
        if request is None:
            del fields[name]

    def annotate(self, name, value):
        self.cluster["metadata"].setdefault("annotations", {})[f"triad.dev/{name}"] = value

    def report(self):
        """Write the condition to the status."""
        fields = ("type", "status", "reason", "message")
        self.cluster["status"] = {"conditions": [{name: getattr(self.condition, name) for name in fields}]}

    def applied(self, kind):
        objects = (step.action.object for step in self.plan.steps if isinstance(step.action, Apply))
        return [one for one in objects if one["kind"] == kind]

    def searches(self):
        return [job for job in self.applied("Job") if "--newest" in arguments(job)]

    def deleted_jobs(self):
        return [s.action.name for s in self.plan.steps if isinstance(s.action, Delete) and s.action.kind == "Job"]

    def starts_pods(self):
        return any(one["spec"]["replicas"] for one in self.applied("StatefulSet"))

    def restore(self):
        """The arguments of etcd's selection Job, or the restore resource of the others."""
        calls = [step.action.manifest for step in self.plan.steps if "Restore" in getattr(step.action, "manifest", "")]
        return " ".join(calls + [" ".join(arguments(job)) for job in self.applied("Job") if "choose" in arguments(job)])

    async def search_ends(self, *results, seconds_ago=0):
        await self.reconcile()
        ended = timestamp(time.time() - seconds_ago)
        for job, result in zip(self.searches(), results, strict=False):
            name = job["metadata"]["name"]
            outcome = "Failed" if "reason" in result else "Complete"
            status = {"conditions": [{"type": outcome, "status": "True", "lastTransitionTime": ended}]}
            self.objects[name] = {**job, "metadata": {**job["metadata"], "uid": name}, "status": status}
            owner = {"apiVersion": "batch/v1", "kind": "Job", "name": name, "uid": name, "controller": True}
            state = {"terminated": {"exitCode": int("reason" in result), "message": json.dumps(result)}}
            self.objects[f"{name}-pod"] = {
                "apiVersion": "v1",
                "kind": "Pod",
                "metadata": {**job["spec"]["template"]["metadata"], "name": f"{name}-x", "ownerReferences": [owner]},
                "status": {"phase": "Succeeded", "containerStatuses": [{"name": "list-snapshots", "state": state}]},
            }
        await self.reconcile()


def arguments(job):
    return job["spec"]["template"]["spec"]["containers"][0]["args"]


@pytest.fixture(params=["etcd", "es", "prometheus"])
def application(request):
    return request.param


@pytest.fixture
def plain(application, tmp_path):
    return Scenario(application, tmp_path, optional=False)


@pytest.fixture
def optional(application, tmp_path):
    return Scenario(application, tmp_path, optional=True, buckets=("first", "second"))


@pytest.fixture
async def running(plain):
    await plain.has_started()
    return plain


async def test_new_cluster_starts_only_once_it_knows_that_it_has_no_backups(plain):
    await plain.reconcile()
    assert not plain.starts_pods()
    await plain.search_ends({})
    assert plain.starts_pods()
    assert (plain.condition.status, plain.condition.reason) == ("False", "NoEarlierBackups")


@pytest.mark.parametrize(("result", "reason"), [(NEWEST, "EarlierBackupsExist"), (DENIED, "BackupSearchFailed")])
async def test_new_cluster_does_not_start_empty_if_it_may_have_backups(plain, result, reason):
    await plain.search_ends(result)
    for _ in range(2):
        assert not plain.starts_pods()
        assert not plain.restore()
        assert plain.plan.reasons[0].code == plain.condition.reason == reason
        assert plain.condition.message.count('{"empty": "Once", "id": "uid-of-db"}') == 1
        plain.report()
        await plain.reconcile()


async def test_waiting_cluster_raises_the_alert_and_restores_on_request(plain, application):
    await plain.search_ends(NEWEST)
    plain.report()
    assert plain.plan.metrics["earlier_backups_ignored"] == 1
    if application == "prometheus":
        assert "set the annotation triad.dev/restore-from to {optional: true}" in plain.condition.message
        plain.annotate("restore-from", "{optional: true}")
    else:
        assert "set spec.restoreFrom to {optional: true}" in plain.condition.message
        plain.cluster["spec"]["restoreFrom"] = {"optional": True}
    await plain.reconcile()
    assert plain.restore()
    assert plain.condition.reason == "BackupSelected"


@pytest.mark.parametrize(
    ("result", "request_"),
    [
        (NEWEST, {"empty": "Once"}),
        (NEWEST, {"empty": "Always"}),
        (DENIED, {"empty": "Always"}),
        (DENIED, {"empty": "Once", "id": "uid-of-db"}),
    ],
)
async def test_waiting_cluster_starts_empty_on_request(plain, result, request_):
    await plain.search_ends(result)
    plain.report()
    plain.ask(request_)
    await plain.reconcile()
    assert plain.starts_pods()
    assert (plain.condition.status, plain.condition.reason) == ("False", "StartedEmpty")


@pytest.mark.parametrize("annotation", [("skip-initial-restore", "uid-of-lost"), ("ignore-earlier-backups", "true")])
async def test_answer_that_stayed_in_git_does_not_apply_to_the_next_loss(plain, annotation):
    plain.annotate(*annotation)
    await plain.search_ends(NEWEST)
    assert not plain.starts_pods()
    assert plain.plan.reasons[0].code == "EarlierBackupsExist"


@pytest.mark.parametrize(("age", "starts"), [(0, False), (5, True)])
async def test_prometheus_waits_a_moment_for_schedules_that_are_applied_after_it(tmp_path, age, starts):
    server = Scenario("prometheus", tmp_path, optional=False, buckets=())
    server.cluster["metadata"]["creationTimestamp"] = timestamp(1000)
    await server.reconcile(now=1000 + age)
    assert server.starts_pods() == starts


async def test_running_cluster_keeps_its_pods_and_searches_without_writing_to_the_bucket(running):
    await running.reconcile()
    assert all(one["spec"]["replicas"] for one in running.applied("StatefulSet"))
    (job,) = running.searches()
    assert not any(word.startswith("--take-over") for word in arguments(job))
    assert (running.condition.status, running.condition.reason) == ("Unknown", "SearchingBackups")


async def test_earlier_backups_are_reported_with_the_restore_command(running, application):
    await running.search_ends(NEWEST)
    assert (running.condition.status, running.condition.reason) == ("True", "EarlierBackupsExist")
    assert f"`triad restore {application}/db -n default --schedule backups --from last" in running.condition.message
    assert running.plan.metrics["earlier_backups_ignored"] == 1


async def test_job_is_deleted_only_after_the_status_has_its_result_which_then_stays(running):
    await running.search_ends(NEWEST)
    assert running.deleted_jobs() == []
    warning = running.condition
    running.report()
    await running.reconcile()
    (name,) = running.deleted_jobs()
    del running.objects[name], running.objects[f"{name}-pod"]
    for paused in (False, True):
        running.cluster["spec"]["paused"] = paused
        await running.reconcile()
        assert (running.condition, running.searches()) == (warning, [])


async def test_annotation_dismisses_the_warning(running):
    await running.search_ends(NEWEST)
    running.report()
    running.cluster["metadata"]["annotations"] = {"triad.dev/ignore-earlier-backups": "true"}
    await running.reconcile()
    assert running.condition.status == "False"
    assert "earlier_backups_ignored" not in running.plan.metrics


async def test_unreadable_bucket_is_not_reported_as_empty(running):
    await running.search_ends(DENIED)
    assert (running.condition.status, running.condition.reason) == ("Unknown", "BackupSearchFailed")
    assert "AccessDenied: Check Secret s3" in running.condition.message


async def test_cluster_from_before_the_operator_upgrade_is_not_searched(running):
    running.cluster["metadata"]["creationTimestamp"] = "2024-01-01T00:00:00Z"
    running.cluster["status"] = {"observedGeneration": 1}
    await running.reconcile()
    assert (running.condition, running.searches()) == (None, [])


@pytest.mark.parametrize("results", [(), ({},), (NEWEST,), ({}, DENIED), (NEWEST, DENIED)])
async def test_optional_restore_waits_until_every_destination_was_read(optional, results):
    await optional.search_ends(*results)
    assert not optional.starts_pods()
    assert not optional.restore()
    assert optional.plan.reasons[0].code == ("BackupSearchFailed" if DENIED in results else "SearchingBackups")


async def test_optional_restore_retries_a_failed_search(optional):
    await optional.search_ends({}, DENIED, seconds_ago=31)
    (name,) = optional.deleted_jobs()
    assert "--bucket=second" in arguments(optional.objects[name])


async def test_optional_restore_starts_empty_if_no_destination_has_a_backup(optional):
    await optional.search_ends({}, {})
    assert optional.starts_pods()
    assert not optional.restore()
    assert (optional.condition.status, optional.condition.reason) == ("False", "NoEarlierBackups")


async def test_optional_restore_uses_the_destination_with_the_newest_backup(optional, application):
    await optional.search_ends(NEWEST | {"time": "2026-01-01T00:00:00Z"}, NEWEST)
    assert "second" in optional.restore()
    assert "first" not in optional.restore()
    assert optional.condition.reason == "BackupSelected"
    if application == "es":  # it is restored while it runs
        assert optional.applied("CronJob") == []
    else:
        assert not optional.starts_pods()


async def test_optional_restore_without_a_schedule_does_not_start_empty(application, tmp_path):
    cluster = Scenario(application, tmp_path, optional=True, buckets=())
    await cluster.reconcile()
    assert not cluster.starts_pods()
    assert "there is no schedule" in cluster.plan.reasons[0].message


async def test_optional_restore_replays_a_continuous_backup(tmp_path):
    cluster = Scenario("etcd", tmp_path, optional=True)
    await cluster.search_ends(NEWEST | {"name": "", "timeline": "1-abc"})
    assert "--to-latest" in cluster.restore()


@pytest.mark.parametrize(("phase", "starts"), [("Restoring", False), ("Failed", False), ("Succeeded", True)])
async def test_prometheus_starts_only_on_restored_volumes(tmp_path, phase, starts):
    server = Scenario("prometheus", tmp_path, optional=True)
    await server.search_ends(NEWEST)
    server.objects["restore"] = json.loads(server.restore()) | {"status": {"phase": phase}}
    await server.reconcile()
    assert server.starts_pods() == starts


@pytest.mark.parametrize("application", ["etcd", "es"])
async def test_optional_restore_cannot_name_another_source(optional):
    optional.cluster["spec"]["restoreFrom"]["snapshotName"] = "old"
    await optional.reconcile()
    assert optional.plan.refused
    assert "excludes snapshotName" in optional.plan.reasons[0].message
