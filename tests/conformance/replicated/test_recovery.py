import json
import re
from contextlib import contextmanager

import pytest

from common.kube.quantity import to_bytes
from common.kube.resource import CONFIG_MAP, CRON_JOB, JOB, POD, PVC, STATEFUL_SET
from common.operations.table import Caveat
from common.replicated.origin import DATA_ID, REPLICATED_DATA_ID
from common.testing.conformance.violations import Check
from common.testing.kubernetes.pods import ProcessExit
from tests.conformance.replicated.adapter import running_cluster
from tests.conformance.replicated.test_creation import delete_pvcs, delete_resource, submit

DESTINATION = {"bucket": "backups"}
OPTIONAL = {"optional": True}
SPEC = {"restoreFrom": OPTIONAL, "snapshots": [{"name": "s", "schedule": "@yearly", "destination": DESTINATION}]}
GROWING = {"storage": {"maxSize": "10Gi"}}


def back_up(scenario):
    scenario.request("snapshot")
    scenario.settle()
    return newest(scenario)


def newest(scenario):
    return list(scenario.adapter.bucket.values())[-1]


@contextmanager
def backed_up(spec=None, **hooks):
    with running_cluster(SPEC | (spec or {}), **hooks) as scenario:
        assert earlier_backups(scenario) == ("False", "NoEarlierBackups")
        assert back_up(scenario)
        yield scenario


def lose(scenario):
    delete_resource(scenario)
    delete_pvcs(scenario)
    scenario.hold()


def lose_disk(scenario, member):
    scenario.adapter.api.delete(PVC, f"data-{member}")
    scenario.adapter.api.delete(POD, member)


def recover(scenario):
    """The first answer must have all that was backed up."""
    scenario.adapter.acknowledged.update(newest(scenario))
    scenario.user.submit()
    assert scenario.wait(600, scenario.oracle.check_data)
    scenario.finish()
    assert earlier_backups(scenario) == ("False", "NotStartedEmpty")


def earlier_backups(scenario):
    condition = scenario.adapter.condition("EarlierBackupsIgnored")
    return condition.get("status"), condition.get("reason")


def cron_job(scenario):
    return scenario.adapter.api.all(CRON_JOB)[0]["spec"]


def sizes(scenario):
    return [to_bytes(pvc["status"]["capacity"]["storage"]) for pvc in scenario.adapter.api.all(PVC)]


def grow(scenario):
    scenario.adapter.used_bytes = 2 << 30
    scenario.wait(300)
    scenario.settle()
    assert min(sizes(scenario)) > 2 << 30
    return sizes(scenario)


@contextmanager
def failing(scenario, program):
    def fail():
        yield 1
        raise ProcessExit('{"reason": "AccessDenied", "message": "Denied"}', code=2)

    run_job = scenario.adapter.run_job
    scenario.adapter.run_job = lambda pod: fail() if pod.container["name"] == program else run_job(pod)
    yield
    scenario.adapter.run_job = run_job


@pytest.mark.parametrize("loses_state", [False, True])
def test_the_same_manifest_recovers_twice(loses_state):
    with backed_up() as scenario:
        for _ in range(2):
            lose(scenario)
            last = list(scenario.adapter.bucket)[-1]
            recover(scenario)
            if loses_state:
                delete_resource(scenario)
                scenario.adapter.api.delete(CONFIG_MAP, "db-state")
                recover(scenario)
            assert scenario.user.cluster["status"]["restoredFrom"]["key"] == last
            back_up(scenario)


@pytest.mark.parametrize("lost", ["resource", "state", "volumes"])
@pytest.mark.parametrize("moment", [JOB, PVC, STATEFUL_SET], ids=lambda kind: kind.kind)
def test_an_interrupted_recovery_is_completed(moment, lost):
    with backed_up() as scenario:
        api = scenario.adapter.api
        lose(scenario)
        before = len(api.all(moment))
        scenario.user.submit()
        assert scenario.wait(600, lambda: len(api.all(moment)) > before)
        scenario.wait(4)
        delete_resource(scenario)
        if lost == "state":
            api.delete(CONFIG_MAP, "db-state")
        if lost == "volumes":
            delete_pvcs(scenario)
        recover(scenario)
        assert scenario.user.cluster["status"]["restoredFrom"]


def start_empty(scenario):
    message = scenario.adapter.condition("Stalled")["message"]
    request = json.loads(re.search(r'{"empty.*?}', message)[0])
    scenario.user.edit({"spec": {"restoreFrom": {"optional": None, **request}}})


@pytest.mark.parametrize("choice", ["restore", "start-empty"])
def test_a_cluster_that_asks_for_no_restore_waits_beside_its_backups(choice):
    with backed_up({"restoreFrom": None}) as scenario:
        lose(scenario)
        submit(scenario)
        assert earlier_backups(scenario) == ("Unknown", "EarlierBackupsExist")
        assert not scenario.adapter.api.all(STATEFUL_SET) + scenario.adapter.api.all(CRON_JOB)
        if choice == "restore":
            scenario.user.edit({"spec": {"restoreFrom": OPTIONAL}})
            recover(scenario)
        else:
            start_empty(scenario)
            scenario.finish()
            assert earlier_backups(scenario) == ("False", "StartedEmpty")


def test_nothing_starts_while_the_bucket_cannot_be_read():
    with backed_up() as scenario:
        lose(scenario)
        with failing(scenario, "list-snapshots"):
            scenario.user.submit()
            scenario.wait(100)
            assert scenario.adapter.condition("Ready")["reason"] == "BackupSearchFailed"
            assert not scenario.adapter.api.all(STATEFUL_SET) + scenario.adapter.api.all(CRON_JOB)
        recover(scenario)


@pytest.mark.parametrize("choice", ["retry", "new-volume", "give-up", "recreate-empty"])
def test_the_remedies_of_a_failed_restore_work(choice):
    with backed_up() as scenario:
        lose(scenario)
        with failing(scenario, "restore"):
            submit(scenario)
        message = scenario.adapter.condition("Stalled")["message"]
        assert "delete Job db-restore" in message
        if choice == "new-volume":
            scenario.user.set("storage-class", "fast")
            delete_pvcs(scenario)
        if choice in ("retry", "new-volume"):
            scenario.adapter.api.delete(JOB, "db-restore")
            recover(scenario)
            return
        if choice == "recreate-empty":
            scenario.user.edit({"spec": {"restoreFrom": None}})
            delete_resource(scenario)
            submit(scenario)
        start_empty(scenario)
        scenario.finish()
        assert earlier_backups(scenario) == ("False", "StartedEmpty")


@pytest.mark.parametrize("loses_state", [False, True])
def test_a_resource_that_outlives_its_volumes_does_not_start_empty(loses_state):
    with backed_up() as scenario:
        api = scenario.adapter.api
        scenario.user.set("paused", True)
        scenario.hold()
        api.delete(STATEFUL_SET, "db")
        for pod in scenario.adapter.members():
            api.delete(POD, pod.name)
        delete_pvcs(scenario)
        if loses_state:
            api.delete(CONFIG_MAP, "db-state")
        scenario.hold()
        scenario.user.set("paused", False)
        scenario.hold()
        assert scenario.adapter.read() is None
        assert "create it again" in scenario.adapter.condition("Ready")["message"]
        assert loses_state or cron_job(scenario)["suspend"]
        lose(scenario)
        recover(scenario)


@pytest.mark.parametrize("source", [OPTIONAL, {"optional": None, "destination": DESTINATION}])
def test_the_recovered_volumes_are_as_large_as_they_had_grown(source):
    with backed_up(GROWING) as scenario:
        grown = grow(scenario)
        back_up(scenario)
        lose(scenario)
        scenario.adapter.used_bytes = 1
        scenario.user.edit({"spec": {"restoreFrom": source}})
        recover(scenario)
        assert sizes(scenario) == grown


def test_the_replacement_of_a_grown_volume_has_room_for_the_copy():
    with running_cluster(GROWING) as scenario:
        grown = grow(scenario)
        scenario.adapter.source_of = lambda pod: None
        lose_disk(scenario, "db-1")
        scenario.wait(900)
        assert scenario.kubernetes.volumes.of("data-db-1").data is None
        assert sizes(scenario) == grown


def test_members_that_are_ready_while_they_copy_get_no_clients_and_no_snapshots():
    copying = set()
    with backed_up(leader=None, problem=lambda _, name, facts: "is copying" if name in copying else "") as scenario:
        lose(scenario)
        copying.update({"db-1", "db-2"})
        submit(scenario)
        assert [pod.name for pod in scenario.kubernetes.endpoints("db")] == ["db-0"]
        copying.clear()
        scenario.finish()
        assert len(scenario.kubernetes.endpoints("db")) == 3

        copying.add("db-0")
        lose_disk(scenario, "db-0")
        assert scenario.wait(900, lambda: "db-0 is copying" in scenario.adapter.condition("Ready")["message"])
        assert "--host=db-1.db-members." in str(cron_job(scenario))
        copying.clear()
        scenario.finish()
        assert "--host=db." in str(cron_job(scenario))


def test_a_snapshot_job_of_the_lost_cluster_does_not_save_its_empty_successor():
    with backed_up({"restoreFrom": None}) as scenario:
        before = dict(scenario.adapter.bucket)
        scenario.adapter.tolerates = lambda check, subject: (
            Caveat.INTERRUPTED_RUN if check is Check.SNAPSHOT_FAILED else ""
        )
        scenario.request("snapshot")
        assert scenario.wait(60, scenario.adapter.running_snapshots)
        scenario.adapter.api.delete(scenario.user.resource, "db")
        delete_pvcs(scenario)
        scenario.kubernetes.sync()
        submit(scenario)
        scenario.user.edit({"spec": {"restoreFrom": {"empty": "Always"}}})
        scenario.settle()
        assert [key for key in scenario.adapter.bucket if key not in before and "-first" not in key] == []


def test_the_restored_volume_can_be_replaced():
    with backed_up() as scenario:
        lose(scenario)
        recover(scenario)
        scenario.request("move")
        scenario.finish()
        assert scenario.adapter.api.require(PVC, "data-db-0")["spec"]["storageClassName"] == "fast"


@pytest.mark.parametrize("state", ["hibernate", "pause", "close-window"])
def test_a_cluster_is_recovered_whatever_state_its_manifest_asks_for(state):
    with backed_up() as scenario:
        scenario.request(state)
        scenario.hold()
        lose(scenario)
        scenario.adapter.acknowledged.update(newest(scenario))
        scenario.user.submit()
        scenario.finish()
        assert newest(scenario) <= scenario.adapter.read()


def test_marking_the_volumes_of_an_earlier_release_changes_no_pod_service_or_schedule():
    with backed_up(leader=None) as scenario:
        api = scenario.adapter.api
        scenario.user.set("paused", True)
        scenario.hold()
        api.patch(CONFIG_MAP, "db-state", {"metadata": {"annotations": {REPLICATED_DATA_ID: None}}})
        for ordinal in range(3):
            api.patch(PVC, f"data-db-{ordinal}", {"metadata": {"annotations": {DATA_ID: None}}})
        changed = set()
        api.listeners.append(lambda change: changed.add(change.resource))
        scenario.user.set("paused", None)
        scenario.finish()
        assert changed == {PVC, CONFIG_MAP, scenario.user.resource}


def test_a_member_that_starts_on_a_new_volume_by_itself_is_saved_only_with_consent():
    with backed_up({"size": 1}) as scenario:
        adapter = scenario.adapter
        lose_disk(scenario, "db-0")
        adapter.acknowledged.clear()
        scenario.hold()
        scenario.kubernetes.volumes.of("data-db-0").data = frozenset()
        scenario.wait(120)
        assert adapter.condition("Ready")["reason"] == "VolumesLost"
        assert cron_job(scenario)["suspend"]
        advice = re.search(r"annotate pvc (\S+) (\S+)=([\w-]+)", adapter.condition("Stalled")["message"])
        adapter.api.patch(PVC, advice[1], {"metadata": {"annotations": {advice[2]: advice[3]}}})
        scenario.finish()


def test_the_move_of_a_single_member_is_not_taken_for_a_loss():
    with backed_up({"size": 1}, leader=None) as scenario:
        scenario.request("move")
        scenario.finish()
        assert back_up(scenario)


def test_a_named_snapshot_that_is_restored_again_does_not_hide_the_newer_backups():
    with backed_up() as scenario:
        source = {"optional": None, "destination": DESTINATION, "key": list(scenario.adapter.bucket)[-1]}
        lose(scenario)
        scenario.user.edit({"spec": {"restoreFrom": source}})
        recover(scenario)
        back_up(scenario)
        lose(scenario)
        recover(scenario)
        assert scenario.user.cluster["status"]["restoredFrom"]["key"] != source["key"]


@pytest.mark.parametrize("empty", ["Once", "Always"])
def test_a_request_to_start_empty_never_brings_back_the_data_from_before(empty):
    with backed_up() as scenario:
        before = newest(scenario)
        lose(scenario)
        scenario.user.edit({"spec": {"restoreFrom": {"optional": None, "empty": empty}}})
        submit(scenario)
        scenario.settle()
        assert earlier_backups(scenario) == ("False", "StartedEmpty")
        assert not scenario.adapter.condition("RestoreFromPending")
        assert "restoredFrom" not in scenario.user.cluster["status"]
        since = back_up(scenario)
        assert since.isdisjoint(before)
        lose(scenario)
        if empty == "Once":
            recover(scenario)
        else:
            submit(scenario)
            scenario.settle()
        assert (before | since) & set(scenario.adapter.read()) == (since if empty == "Once" else set())


def test_history_follows_a_rename():
    """The fake has only one name, so the first prefix stands for that of a cluster with another."""
    (schedule,) = SPEC["snapshots"]
    with backed_up({"snapshots": [schedule | {"destination": DESTINATION | {"prefix": "default/old"}}]}) as scenario:
        for _ in range(2):
            lose(scenario)
            request = {"optional": None, "predecessor": "old"}
            scenario.user.edit({"spec": {"snapshots": [schedule], "restoreFrom": request}})
            recover(scenario)
            back_up(scenario)


def test_a_restore_that_stayed_in_git_recovers_what_was_written_since():
    with backed_up() as scenario:
        api = scenario.adapter.api
        kind = scenario.adapter.application.restore
        source = {"destination": DESTINATION, "key": list(scenario.adapter.bucket)[-1]}
        template = {name: value for name, value in scenario.user.manifest["spec"].items() if name != "restoreFrom"}
        spec = {"clusterName": "db", "source": source, "template": template}
        for _ in range(2):
            last = list(scenario.adapter.bucket)[-1]
            lose(scenario)
            scenario.adapter.acknowledged.update(newest(scenario))
            api.create({"metadata": {"name": "seed"}, "spec": spec}, kind)
            assert scenario.wait(600, lambda: api.require(kind, "seed").get("status", {}).get("phase") == "Succeeded")
            assert api.require(kind, "seed")["status"]["key"] == last
            api.delete(kind, "seed")
            back_up(scenario)
