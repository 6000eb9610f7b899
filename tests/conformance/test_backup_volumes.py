"""Backups count only if their PVC and their key would outlive the namespace, or if the user has accepted the risk."""

import shlex
from base64 import b64encode

import pytest

from common.control.verdict import condition_findings
from common.kube.errors import Forbidden
from common.kube.resource import CRON_JOB, PERSISTENT_VOLUME, PVC, SECRET
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import condition_of, merged
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.replicated.adapter import Cache

ON_VOLUME = {"bucket": None, "secretName": None, "volume": {"claimName": "backups"}}
ENCRYPTED = {"destination": {"clientEncryption": {"secretName": "age"}}}
POLL_SECONDS = 150


class Schedule:
    """The schedule of a scenario's cluster, with a new PVC of the default class."""

    def __init__(self, scenario, patch):
        self.scenario = scenario
        self.api = scenario.kubernetes.api
        spec = {"accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": "1Gi"}}}
        self.api.create({"metadata": {"name": "backups"}, "spec": spec}, PVC)
        user = scenario.user
        self.resource = user.resource
        if schedules := user.manifest["spec"].get("snapshots"):
            schedules[0] = merged(schedules[0], patch)
        else:
            self.resource = scenario.adapter.application.snapshot
            self.api.patch(self.resource, "db", {"spec": patch})
        self.findings = []
        scenario.manager.on_plan.append(self._on_plan)
        user.submit()
        scenario.settle()
        self.volume = self.api.require(PVC, "backups")["spec"]["volumeName"]

    def _on_plan(self, key, plan):
        if key.kind.startswith(f"{self.resource.kind}."):
            self.findings = list(condition_findings(plan.conditions))

    def edit(self, patch):
        if self.resource == self.scenario.user.resource:
            schedules = self.scenario.user.manifest["spec"]["snapshots"]
            patch = {"snapshots": [merged(schedules[0], patch)]}
        self.api.patch(self.resource, "db", {"spec": patch})

    def condition(self, type_="SnapshotsSucceed"):
        self.scenario.wait(POLL_SECONDS)
        return condition_of(self.api.get(self.resource, "db"), type_)


@pytest.fixture
def scenario(adapter):
    with open_scenario(adapter) as opened:
        yield opened


@pytest.mark.parametrize("adapter", [Etcd, ElasticsearchAdapter, Prometheus, Cache])
def test_a_volume_that_would_be_deleted_does_not_count_until_it_is_retained(scenario):
    schedule = Schedule(scenario, {"destination": ON_VOLUME})
    assert scenario.wait(600, lambda: has_run(schedule)), "the schedule must keep running"
    reported = schedule.condition()
    assert (reported["status"], reported["reason"]) == ("False", "VolumeNotRetained")
    assert f"kubectl patch pv {schedule.volume} " in reported["message"]
    (finding,) = (finding for finding in schedule.findings if finding.reason == "VolumeNotRetained")
    assert (finding.message, finding.error) == (reported["message"], False)
    assert finding.field.endswith("destination.volume.claimName")
    assert schedule.api.require(PERSISTENT_VOLUME, schedule.volume)["spec"]["persistentVolumeReclaimPolicy"] == "Delete"
    schedule.api.patch(PERSISTENT_VOLUME, schedule.volume, {"spec": {"persistentVolumeReclaimPolicy": "Retain"}})
    assert schedule.condition()["status"] == "True"


def has_run(schedule):
    return any("lastSuccessfulTime" in cron_job["status"] for cron_job in schedule.api.all(CRON_JOB))


@pytest.mark.parametrize("adapter", [Cache])
def test_the_command_in_the_message_accepts_the_risk(scenario):
    schedule = Schedule(scenario, {"destination": ON_VOLUME})
    *command, annotation = shlex.split(schedule.condition()["message"].rpartition("run: ")[2])
    assert command == ["kubectl", "-n", "default", "annotate", "pvc", "backups"]
    schedule.api.patch(PVC, "backups", {"metadata": {"annotations": dict([annotation.split("=")])}})
    assert scenario.wait(600, lambda: has_run(schedule))
    assert schedule.condition()["status"] == "True"


@pytest.mark.parametrize("adapter", [Cache])
def test_a_volume_that_may_not_be_read_is_reported_as_unchecked(scenario, monkeypatch):
    schedule = Schedule(scenario, {"destination": ON_VOLUME})
    client = scenario.manager.world.lookup._client
    get = client.get

    async def without_volumes(resource, *name):
        if resource == PERSISTENT_VOLUME:
            raise Forbidden(403, "Forbidden", "cannot get persistentvolumes")
        return await get(resource, *name)

    monkeypatch.setattr(client, "get", without_volumes)
    assert scenario.wait(600, lambda: has_run(schedule))
    reported = schedule.condition()
    assert reported["status"] == "True"
    assert f"Cannot read the reclaim policy of PersistentVolume {schedule.volume}" in reported["message"]


@pytest.mark.parametrize("adapter", [Cache])
def test_the_volume_of_a_copy_gets_the_same_verdict(scenario):
    schedule = Schedule(scenario, {"copy": {"schedule": "@yearly", "destination": ON_VOLUME}})
    assert schedule.condition("CopiesSucceed")["reason"] == "VolumeNotRetained"
    assert schedule.condition()["status"] != "False"


@pytest.mark.parametrize("adapter", [Etcd, ElasticsearchAdapter, Prometheus, Cache])
def test_a_data_volume_does_not_count_even_if_it_is_retained(scenario):
    schedule = Schedule(scenario, {})
    data = next(pvc for pvc in schedule.api.all(PVC) if pvc["metadata"]["name"] != "backups")
    retained = {"spec": {"persistentVolumeReclaimPolicy": "Retain"}}
    schedule.api.patch(PERSISTENT_VOLUME, data["spec"]["volumeName"], retained)
    schedule.edit({"destination": ON_VOLUME | {"volume": {"claimName": data["metadata"]["name"]}}})
    assert schedule.condition()["status"] == "False"
    # Where several pods need the destination, a data volume is already unusable because it is not shared.
    assert {finding.reason for finding in schedule.findings if finding.error} & {"VolumeHoldsData", "VolumeNotShared"}


def encrypted_schedule(scenario):
    secret = {"metadata": {"name": "age"}, "data": {"key.txt": b64encode(b"private").decode()}}
    scenario.kubernetes.api.create(secret, SECRET)
    return Schedule(scenario, ENCRYPTED)


@pytest.mark.parametrize("adapter", [Etcd, Prometheus, Cache])
def test_encrypted_backups_do_not_count_until_a_recovery_key_can_read_them(scenario):
    schedule = encrypted_schedule(scenario)
    assert scenario.wait(600, lambda: has_run(schedule)), "the schedule must keep running"
    reported = schedule.condition()
    assert (reported["status"], reported["reason"]) == ("False", "NoRecoveryKey")
    schedule.api.patch(SECRET, "age", {"data": {"recipients.txt": b64encode(b"public").decode()}})
    assert schedule.condition()["status"] == "True"


@pytest.mark.parametrize("adapter", [Prometheus, Cache])
def test_the_user_can_accept_that_there_is_no_recovery_key(scenario):
    schedule = encrypted_schedule(scenario)
    assert scenario.wait(600, lambda: has_run(schedule))
    assert schedule.condition()["message"].endswith("add NoRecoveryKey to the annotation triad.dev/accept-risks")
    accept(schedule, "NoRecoveryKey")
    assert schedule.condition()["status"] == "True"


@pytest.mark.parametrize("adapter", [Prometheus, Cache])
def test_the_user_can_accept_that_a_copy_misses_snapshots(scenario):
    copy = {"schedule": "@yearly", "destination": {"bucket": "second"}}
    schedule = Schedule(scenario, {"retention": {"count": 3}, "copy": copy})
    assert schedule.condition("CopiesSucceed")["reason"] == "CopyMissesSnapshots"
    accept(schedule, "CopyMissesSnapshots")
    assert schedule.condition("CopiesSucceed")["reason"] == "NoneYet"


def accept(schedule, reason):
    schedule.api.patch(schedule.resource, "db", {"metadata": {"annotations": {"triad.dev/accept-risks": reason}}})
