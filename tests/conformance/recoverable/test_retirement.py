"""A cluster or a team is retired from Git, with the real code of the Jobs."""

import json
from base64 import b64decode
from dataclasses import dataclass, field
from itertools import count
from random import Random
from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest

from common.cli.doctor.survey import Survey
from common.cli.report.collect import collect
from common.cli.report.page import render_page
from common.features.backups.schedules.observe import JOB_NAME
from common.features.classes.backups import credentials
from common.keys import class_keys, user_keys
from common.kube.resource import JOB, POD, SECRET
from common.storage.backends.s3_sts import AccessKeys
from common.testing.kubernetes.documents import condition_of, merged, name_of, reference_to
from common.testing.kubernetes.jobs import outcome_of
from common.text import epoch, timestamp
from common.workload.manifests import encode_data
from tests.conformance.recoverable.git import CLASSES, Git
from tests.conformance.recoverable.life import OPERATOR_NAMESPACE, open_life
from tests.conformance.recoverable.test_recoverable import APPLICATIONS, create, operator_namespace
from tests.conformance.test_objectives import Live, with_the_replicated_application
from tests.support.class_backups import S3
from tests.support.simulation.etcd import etcd as simulated_etcd
from tests.support.simulation.etcd.raft import DataDir

__all__ = ["operator_namespace", "with_the_replicated_application"]
every_application = pytest.mark.parametrize("life", APPLICATIONS, indirect=True)
CONTAINER = f"{CLASSES[0]}-default"


@dataclass
class RetiringGit(Git):
    annotations: dict = field(default_factory=dict)
    retired: list = field(default_factory=list)
    """The entries of the first class."""
    has_sts: bool = False

    def _cluster(self):
        cluster, *others = super()._cluster()
        return [merged(cluster, {"metadata": {"annotations": self.annotations}} if self.annotations else {}), *others]

    def _class(self, name):
        manifest = super()._class(name)
        manifest["spec"]["retired"] = (self.retired or None) if name == CLASSES[0] else None
        if self.has_sts:
            manifest["spec"]["backups"] = {
                "destination": S3 | {"bucket": f"{self.class_schedules[name].bucket}-default"}
            }
        return manifest


@pytest.fixture
def life(request, tmp_path, monkeypatch):
    ids = count(1)  # etcd derives the ID of a new cluster from a token with its UID, which the simulation ignores
    monkeypatch.setattr(simulated_etcd, "DataDir", lambda _, *more, **fields: DataDir(next(ids), *more, **fields))
    with open_life(APPLICATIONS[getattr(request, "param", "sdk")], tmp_path, Random(0)) as opened:
        tick = opened.adapter.tick
        opened.adapter.tick = lambda: (tick(), run_expiry_jobs(opened))
        opened.git = RetiringGit(opened.adapter, class_name=None)
        opened.sync()
        yield opened


def run_expiry_jobs(life):
    """The fake Job controller serves only the team's namespace."""
    for job in life.api.all(JOB, OPERATOR_NAMESPACE):
        name = name_of(job)
        spec = job["spec"]["template"]["spec"]
        mounted = [volume["secret"]["secretName"] for volume in spec["volumes"] if "secret" in volume]
        if outcome_of(job) or not all(life.api.get(SECRET, secret, OPERATOR_NAMESPACE) for secret in mounted):
            continue
        run = life.adapter.run_job(SimpleNamespace(name=name, container=spec["containers"][0], env={}, labels={}))
        with pytest.raises(StopIteration) as ended:
            while True:
                next(run)
        metadata = {"name": name, "namespace": OPERATOR_NAMESPACE, "labels": {JOB_NAME: name}}
        life.api.create({"metadata": metadata | {"ownerReferences": [reference_to(job)]}, "spec": spec}, POD)
        state = {"terminated": {"exitCode": 0, "message": ended.value.value}}
        status = {"phase": "Succeeded", "containerStatuses": [{"name": "backups", "state": state}]}
        life.api.set_status(POD, name, status, OPERATOR_NAMESPACE)
        life.api.set_status(JOB, name, {"conditions": [{"type": "Complete", "status": "True"}]}, OPERATOR_NAMESPACE)


def now(life):
    return timestamp(life.kubernetes.now)


def mark(life, **retirement):
    life.git.annotations = {user_keys.RETIRED: json.dumps(retirement)} if retirement else {}
    life.sync()


def condition(life, type_="Retired"):
    return condition_of(life.adapter.user.cluster, type_)


def await_reason(life, reason, type_="Retired"):
    life.expect(f"{type_} does not become {reason}", lambda: condition(life, type_).get("reason") == reason)


def remove(life):
    life.delete_cluster()
    life.git.name = ""
    life.git.annotations = {}
    life.sync()


def hand_namespace_over(life):
    life._delete_namespace("default")
    life._applied = []
    life.git.name = "db"
    life.sync()


def report(life, namespace=None):
    return collect(Survey(Live(life.kubernetes), namespace))


def gone(life):
    return report(life).gone_histories


def class_condition(life):
    found = life.api.get(life.adapter.application.cluster_class.resource, CLASSES[0])
    return condition_of(found, "RetirementsRecorded")


def objects(life):
    return life.kubernetes.buckets.objects[CONTAINER]


def backups(life):
    return {key for key in objects(life) if "/." not in key}


@every_application
@pytest.mark.parametrize("class_name", ["", None], ids=["own schedule", "class"])
def test_the_next_cluster_starts_empty_and_the_old_mark_does_not_touch_it(life, class_name):
    life.git.class_name = class_name
    create(life, "db")
    retirement = {"time": now(life), "expireAfter": "1000d"}
    mark(life, **retirement)
    await_reason(life, "RetirementRecorded")
    assert ("triad backups prune" in condition(life)["message"]) == (class_name == "")
    assert life.recovery_point() is None
    life.wait(300)  # the retention may delete every backup from before the retirement
    assert life.has_data()
    remove(life)

    create(life, "db")  # any value of the retired cluster fails the wait
    mark(life, **retirement)
    await_reason(life, "RetirementIgnored")
    assert life.lose_if_green(20)


@every_application
def test_the_next_cluster_is_backed_up_although_it_gets_its_schedule_late(life):
    life.git.class_name = ""
    create(life, "db")
    mark(life, time=now(life))
    await_reason(life, "RetirementRecorded")
    remove(life)
    schedules, life.git.schedules = life.git.schedules, {}
    life.git.restore_from = None
    life.git.annotations = {user_keys.RESTORE_FROM: None} if life.git.is_prometheus else {}
    life.git.name = "db"
    life.sync()
    life.expect("It does not start", lambda: life.written)
    life.git.schedules = schedules
    life.git.restore_from = {"optional": True}
    life.git.annotations = {}
    life.sync()
    assert life.lose_if_green(0), life.conditions()


@pytest.mark.parametrize("declared_on", ["cluster", "class", "class for the team"])
def test_a_running_cluster_takes_its_retirement_back(life, declared_on):
    create(life, "db")
    retirement = {"time": now(life), "expireAfter": "1m"}
    if declared_on == "cluster":
        mark(life, **retirement)
    else:
        life.git.retired = [retirement | {"namespace": "default"} | ({"name": "db"} if declared_on == "class" else {})]
        life.sync()
    await_reason(life, "RetirementRecorded" if declared_on == "cluster" else "RetiredByClass")
    life.wait(300)
    assert (life.recovery_point(), gone(life), bool(backups(life))) == (None, [], True)

    life.git.retired = []
    mark(life)
    assert life.lose_if_green(0)


@every_application
def test_backups_expire_after_the_deletion_and_leave_those_of_the_next_owner(life):
    life.git.class_schedules[CLASSES[0]].count = 100
    create(life, "db")
    period = 900 if life.git.is_prometheus else 480  # the pods must end before that
    mark(life, time=now(life), expireAfter=f"{period}s")
    await_reason(life, "RetirementRecorded")
    deleted = life.kubernetes.now
    remove(life)
    retired = backups(life)
    foreign = f"{min(retired).partition('/db/')[0]}/db/notes.txt"
    life.expect("It is not listed", lambda: gone(life))
    (history,) = gone(life)
    assert history.size_bytes == sum(len(objects(life)[key]) for key in retired)
    assert epoch(history.expiry_time) >= deleted + period
    assert report(life).passes

    objects(life)[foreign] = b"not from triad"
    create(life, "db")
    life.wait(epoch(history.expiry_time) - life.kubernetes.now - 10)
    own = backups(life) - retired
    assert retired <= backups(life)
    life.expect("It does not expire", lambda: not gone(life))
    assert retired.isdisjoint(backups(life))
    assert own <= backups(life)
    assert foreign in own
    life.wait(20)
    assert not life.api.all(JOB, OPERATOR_NAMESPACE)
    assert len(life.api.all(SECRET, OPERATOR_NAMESPACE)) == 1
    assert life.lose_if_green(0)


def test_the_old_prefix_of_a_renamed_cluster_stays_until_a_class_retires_it(life):
    create(life, "old")
    life.is_writing = False
    life.wait(150)
    life.git.restore_from = {"predecessor": "old"}
    create(life, "new")
    life.expect("It is not listed", lambda: gone(life))
    life.wait(600)
    assert [(one.name, one.retired_time, one.expiry_time) for one in gone(life)] == [("old", "", "")]
    assert report(life, "default").gone_histories == gone(life)
    assert f"<td>{gone(life)[0].url}</td>" in render_page(report(life))
    assert report(life, OPERATOR_NAMESPACE).gone_histories == []

    entry = {"namespace": "default", "name": "old", "time": now(life), "expireAfter": "2m"}
    life.git.retired = [entry]
    life.sync()
    life.expect("The backup of the rename is not kept", lambda: "A restore has selected it" in gone(life)[0].message)
    (hold,) = (key for key in backups(life) if key.endswith(".held"))
    del objects(life)[hold]  # as after a week
    life.git.retired = [entry | {"expireAfter": "1m"}]
    life.sync()
    life.expect("It does not expire", lambda: not gone(life))
    assert not any("/old/" in key for key in backups(life))
    assert life.lose_if_green(0)


def test_a_retirement_outlives_its_entry_and_expires_nothing_without_a_period(life):
    create(life, "db")
    remove(life)
    retired = backups(life)
    life.git.retired = [{"namespace": "default", "name": name, "time": now(life)} for name in ("db", "typo")]
    life.sync()
    life.expect("It is not recorded", lambda: class_condition(life).get("status") == "True")
    assert "except for default/typo" in class_condition(life)["message"]
    life.git.retired = []
    create(life, "db")

    mark(life, time=now(life), expireAfter="1m")
    await_reason(life, "RetirementRecorded")
    remove(life)
    life.expect("The second owner's backups do not expire", lambda: backups(life) == retired)
    life.expect("The first owner's are not listed", lambda: [one.expiry_time for one in gone(life)] == [""])


def test_an_entry_from_before_a_cluster_existed_does_not_retire_it(life):
    early = now(life)
    life.wait(10)
    create(life, "db")
    life.is_writing = False
    life.wait(150)
    written = life.written
    remove(life)
    stored = backups(life)
    life.git.retired = [{"namespace": "default", "name": "db", "time": early, "expireAfter": "1m"}]
    life.sync()
    life.wait(30)
    assert [(one.retired_time, "later time" in one.message) for one in gone(life)] == [("", True)]
    life.wait(300)
    assert (backups(life), [one.retired_time for one in gone(life)]) == (stored, [""])

    life.foreign, life.written = set(), written
    create(life, "db")
    assert life.has_data()


def test_nothing_expires_in_a_folder_of_another_kubernetes_cluster(life):
    create(life, "db")
    mark(life, time=now(life), expireAfter="5m")
    await_reason(life, "RetirementRecorded")
    remove(life)
    life.expect("It is not listed", lambda: gone(life))
    stored = backups(life)
    objects(life)["namespaces/default/.folder-owner.json"] = b'{"kubernetesCluster": "other", "decided": true}'
    life.wait(900)
    assert backups(life) == stored
    assert any("belongs to Kubernetes cluster other" in text for text in report(life).not_checked)


def test_an_unreadable_folder_is_reported(life):
    life.kubernetes.buckets.unreachable.add(CONTAINER)
    life.git.retired = [{"namespace": "default", "time": now(life)}]
    life.sync()
    life.expect("The class does not say so", lambda: class_condition(life).get("reason") == "EndpointUnreachable")
    assert any("Cannot reach" in text for text in report(life, "default").not_checked)
    assert report(life).passes


def test_provided_credentials_are_withheld_from_the_next_team_and_the_old_folder_expires(life):
    create(life, "db")
    life.git.retired = [{"namespace": "default", "time": now(life), "expireAfter": "10m"}]
    life.sync()
    await_reason(life, "RetiredByClass")
    remove(life)
    life.git.retired = []
    hand_namespace_over(life)
    await_reason(life, "NamespaceRetired", "BackupAccessGranted")
    assert not [one for one in life.api.all(SECRET) if "-backup-" in one["metadata"]["name"]]
    assert backups(life)
    life.expect("It does not expire", lambda: not backups(life))

    objects(life).clear()
    life.expect("The remedy does not work", life.recovery_point)


@pytest.fixture
def with_sts(life, monkeypatch):
    """The access key names the folder that it was issued for. test_retired_team.py has a real token service."""

    async def assume_role(keys, role, folder):
        return AccessKeys(folder.path, "secret", "token"), life.kubernetes.now + role.seconds

    monkeypatch.setattr(credentials, "assume_role", assume_role)
    monkeypatch.setattr(credentials, "check_confinement", AsyncMock())
    metadata = {"name": "platform", "namespace": OPERATOR_NAMESPACE, "labels": {class_keys.CLASS_SECRET: "sts"}}
    life.api.create({"metadata": metadata, "data": encode_data({"access-key": "a", "secret-key": "b"})}, SECRET)
    life.git.has_sts = True
    life.sync()


def lose_namespace(life):
    life.expect("It does not turn green", life.recovery_point)
    life.lose(life.recovery_point(), everything=False)


@every_application
def test_the_next_team_gets_a_folder_of_its_own(life, with_sts):
    create(life, "db")
    life.git.retired = [{"namespace": "default", "time": now(life), "expireAfter": "1000d"}]
    life.sync()
    await_reason(life, "RetiredByClass")
    life.foreign |= life.written
    life.written = set()
    issued = []
    life.api.listeners.append(lambda change: change.resource == SECRET and change.new and issued.append(change.new))
    life._delete_namespace("default")
    retired = backups(life)
    hand_namespace_over(life)
    lose_namespace(life)
    assert not condition(life)
    keys = {b64decode(one["data"]["access-key"]).decode() for one in issued if "-backup-" in name_of(one)}
    (folder,) = keys
    assert folder.startswith("namespaces/default.")
    assert {key for key in backups(life) if not key.startswith(f"{folder}/")} == retired != set()
    life.expect("It is not listed", lambda: [(one.name, bool(one.expiry_time)) for one in gone(life)] == [("db", True)])

    life.git.retired = [life.git.retired[0] | {"expireAfter": "1m"}]
    life.sync()
    life.expect("The old folder does not expire", lambda: retired.isdisjoint(backups(life)))
    assert backups(life)


def test_the_next_team_keeps_its_folder_without_the_entry_and_in_another_bucket(life, with_sts):
    create(life, "db")
    remove(life)
    life.git.retired = [{"namespace": "default", "time": now(life)}]
    life._delete_namespace("default")
    life.wait(10)
    hand_namespace_over(life)
    life.expect("It does not turn green", life.recovery_point)
    life.git.retired = []
    life.sync()
    lose_namespace(life)
    life.git.class_schedules[CLASSES[0]].bucket = "second"
    life.sync()
    life.expect(
        "It does not move", lambda: any("/db/2" in key for key in life.kubernetes.buckets.objects["second-default"])
    )
    lose_namespace(life)


def test_an_entry_that_comes_after_the_next_team_has_moved_in_retires_nothing(life, with_sts):
    create(life, "old")
    remove(life)
    entry = {"namespace": "default", "time": now(life), "expireAfter": "1m"}
    life.wait(10)
    hand_namespace_over(life)
    life.expect("It does not turn green", life.recovery_point)
    life.git.retired = [entry]
    life.sync()
    await_reason(life, "RetirementUnclear", "BackupAccessGranted")
    life.wait(300)
    assert (class_condition(life)["reason"], life.recovery_point()) == ("RetirementUnclear", None)
    assert any("/old/" in key for key in backups(life))
    life.git.retired = []
    life.sync()
    lose_namespace(life)
