"""A cluster that is created for a restore has no client and no schedule until it has its data."""

import msgspec
import pytest

from common.control.reporting.one_shot import history_name
from common.features.backups.formats.listing import COMPLETE, PROGRAM, StoredSnapshot
from common.features.backups.lineage.model import Branch, Inventory, decode_ancestry
from common.features.backups.programs.list_program import search_result
from common.kube.resource import CONFIG_MAP, CRON_JOB, PVC, STATEFUL_SET
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import at, condition_of, name_of
from common.testing.kubernetes.pods import ProcessExit
from common.text import timestamp
from es_operator.api import v1_config, v1_restore
from es_operator.cli import APPLICATION
from es_operator.restore.jobs.restore import parser
from tests.conformance.es.adapter import ElasticsearchAdapter

GIB = 1 << 30
SERVICES = ("db-es", "extra")
LOST = StoredSnapshot(
    name="last", prefix="default/db/lost", time="2020-01-01T00:00:00Z", state=COMPLETE, owner_uid="lost"
)


class Recovering(ElasticsearchAdapter):
    def __init__(self, kubernetes):
        super().__init__(kubernetes)
        self.backup = LOST
        self.history = Inventory()
        self.fails = False
        self.may_serve = False
        self.restores = []

    def manifest(self):
        manifest = super().manifest()
        manifest["spec"] |= {"restoreFrom": {"optional": True}, "extraServices": [{"name": "extra"}]}
        return manifest

    def run_job(self, pod):
        program = pod.container["name"]
        if program == PROGRAM:
            found = Inventory(backups=(self.backup, *self.history.backups), branches=self.history.branches)
            return msgspec.json.encode(search_result(found, "default/db")).decode()
        if program != "restore":
            assert self.may_serve, "a snapshot Job ran before the restore"
            return (yield from super().run_job(pod))
        self.restores.append(parser().parse_args([word for word in pod.container["args"] if word.startswith("--")]))
        if self.fails:
            raise ProcessExit('{"reason": "RestoreIncomplete"}', 2)
        result = yield from super().run_job(pod)
        self.may_serve = True
        return result

    def tick(self):
        super().tick()
        if not self.may_serve:
            assert not any(list(self.kubernetes.endpoints(name)) for name in SERVICES)
            assert not self.api.all(CRON_JOB)
            assert condition_of(self.user.cluster, "Ready").get("status") != "True"


@pytest.fixture
def scenario():
    with open_scenario(Recovering) as scenario:
        yield scenario


def snapshot_option(scenario, name):
    (cron_job,) = scenario.kubernetes.api.all(CRON_JOB)
    args = at(cron_job, "spec", "jobTemplate", "spec", "template", "spec", "containers", 0, "args")
    return next((word.partition("=")[2] for word in args if word.startswith(f"--{name}=")), "")


def fail_restore(scenario):
    scenario.adapter.fails = True
    scenario.user.submit()
    assert scenario.wait(600, lambda: condition_of(scenario.user.cluster, "Stalled").get("reason") == "RestoreFailed")
    scenario.adapter.fails = False
    return condition_of(scenario.user.cluster, "Stalled")["message"]


@pytest.mark.parametrize("request_", ["spec", "ElasticsearchRestore"])
def test_cluster_that_asks_for_no_restore_serves_no_client_until_it_has_its_data(scenario, request_):
    scenario.adapter.backup = msgspec.structs.replace(LOST, owner_uid="archived")  # what the fake Job restores
    scenario.user.edit({"spec": {"restoreFrom": None}})
    scenario.user.submit()
    scenario.wait(300)
    assert condition_of(scenario.user.cluster, "Stalled")["reason"] == "EarlierBackupsExist"
    assert not scenario.kubernetes.api.all(STATEFUL_SET)
    if request_ == "spec":
        scenario.user.edit({"spec": {"restoreFrom": {"optional": True}}})
        scenario.user.submit()
    else:
        scenario.user.run(v1_restore.KIND.resource, {"clusterName": "db"})
    scenario.settle()
    (restore,) = scenario.adapter.restores
    assert restore.closed_since
    assert condition_of(scenario.user.cluster, "EarlierBackupsIgnored")["reason"] == "NotStartedEmpty"


def test_recovery_survives_a_recreation_and_a_cluster_that_has_served_stays_open(scenario):
    scenario.user.submit()
    assert scenario.wait(600, lambda: scenario.adapter.restores)
    scenario.request("recreate")
    scenario.request("snapshot")
    scenario.settle()
    first, second = scenario.adapter.restores
    assert first.server_name.startswith("db-es."), "a user's certificate may name only that Service"
    assert first.closed_since == second.closed_since != ""
    assert [source.path for source in second.sources] == [LOST.prefix]

    scenario.kubernetes.api.delete(CONFIG_MAP, "db-es-config")
    assert not scenario.wait(60, lambda: not list(scenario.kubernetes.endpoints("extra")))
    scenario.request("recreate")
    scenario.finish()
    assert len(scenario.adapter.restores) == 2
    assert decode_ancestry(snapshot_option(scenario, "ancestry")).forks[0].ids == ("lost",)


def test_deleting_the_failed_restore_retries_it(scenario):
    message = fail_restore(scenario)
    (failed,) = scenario.kubernetes.api.all(APPLICATION.restore)
    assert name_of(failed) in message
    scenario.adapter.backup = msgspec.structs.replace(LOST, prefix="default/db/repaired")
    scenario.kubernetes.api.delete(APPLICATION.restore, name_of(failed))
    scenario.settle()
    assert [source.path for source in scenario.adapter.restores[-1].sources] == ["default/db/repaired"]
    assert scenario.user.cluster["status"]["initialRestore"]["phase"] == "Restored"


@pytest.mark.parametrize("names_resource", [False, True])
def test_only_a_request_in_the_spec_opens_it_without_its_data(scenario, names_resource):
    scenario.user.annotate("triad.dev/skip-initial-restore", "uid-of-an-earlier-resource")
    message = fail_restore(scenario)
    uid = scenario.user.cluster["metadata"]["uid"]
    assert f'{{"empty": "Once", "id": "{uid}"}}' in message
    scenario.adapter.may_serve = True
    request = {"optional": None, "empty": "Once", "id": uid if names_resource else None}
    scenario.user.edit({"spec": {"restoreFrom": request}})
    scenario.settle()
    assert condition_of(scenario.user.cluster, "EarlierBackupsIgnored")["reason"] == "StartedEmpty"
    ancestry = decode_ancestry(snapshot_option(scenario, "ancestry"))
    assert ancestry.started_over
    assert not ancestry.forks


def lose_after_backup(scenario):
    """Store a backup with what the snapshot Job would record, and lose the cluster."""
    adapter = scenario.adapter
    uid = scenario.user.cluster["metadata"]["uid"]
    scenario.wait(120)
    own = msgspec.structs.replace(LOST, prefix=f"default/db/{uid}", owner_uid=uid, time=timestamp(adapter.api.now()))
    record = Branch(owner=own.writer, ancestry=decode_ancestry(snapshot_option(scenario, "ancestry")))
    adapter.history = Inventory(backups=(own,), branches=(record,))
    adapter.api.delete(scenario.user.resource, "db")
    scenario.hold()
    for pvc in adapter.api.all(PVC):
        adapter.api.delete(PVC, name_of(pvc))
    adapter.acknowledged.clear()
    scenario.hold()
    adapter.may_serve = False
    return own


@pytest.mark.parametrize(
    "request_", [{"key": "archived", "indices": ["old"]}, {"empty": "Once"}], ids=["seed", "empty"]
)
def test_request_that_stayed_in_git_recovers_what_was_written_since(scenario, request_):
    scenario.adapter.may_serve = "empty" in request_
    scenario.user.manifest["spec"]["restoreFrom"] = request_
    scenario.user.submit()
    scenario.settle()
    assert not any(restore.sources for restore in scenario.adapter.restores)
    assert not condition_of(scenario.user.cluster, "RestoreFromPending")
    own = lose_after_backup(scenario)
    scenario.user.submit()
    scenario.settle()
    assert [source.path for source in scenario.adapter.restores[-1].sources] == [own.prefix]
    (restore,) = scenario.adapter.api.all(APPLICATION.restore)
    assert not restore["spec"].get("indices")
    if "empty" in request_:
        assert condition_of(scenario.user.cluster, "EarlierBackupsIgnored")["reason"] == "NotStartedEmpty"


def test_named_snapshot_reports_the_unrelated_backups_that_it_passes_over(scenario):
    scenario.user.manifest["spec"]["restoreFrom"] = {"key": "archived"}
    scenario.user.submit()
    scenario.settle()
    assert condition_of(scenario.user.cluster, "EarlierBackupsIgnored")["reason"] == "BackupsLeftOut"


def test_declared_configuration_waits(scenario):
    fail_restore(scenario)
    kind = v1_config.KIND.resource
    config = {
        "apiVersion": kind.api_version,
        "kind": kind.kind,
        "metadata": {"name": "c"},
        "spec": {"clusterName": "db"},
    }
    scenario.user.apply(config, plan=False)
    scenario.wait(10)
    assert "initial restore" in condition_of(scenario.kubernetes.api.get(kind, "c"), "Synced")["message"]


def test_cluster_from_the_template_of_a_restore_is_closed_too(scenario):
    spec = scenario.user.manifest["spec"]
    source = {"destination": spec["snapshots"][0]["destination"]}
    scenario.user.run(APPLICATION.restore, {"clusterName": "db", "source": source, "template": spec})
    assert scenario.wait(600, lambda: list(scenario.kubernetes.endpoints("db-es")))
    assert scenario.adapter.may_serve


def test_volumes_are_as_large_as_they_had_grown_within_the_limit(scenario):
    scenario.adapter.backup = msgspec.structs.replace(LOST, group_volume_bytes=(("all", 30 * GIB),))
    scenario.user.manifest["spec"]["nodeSets"][0]["storage"]["maxSize"] = "20Gi"
    scenario.user.submit()
    api = scenario.kubernetes.api
    assert scenario.wait(600, lambda: api.all(PVC))
    created = {one["metadata"]["uid"] for one in api.all(PVC) + api.all(STATEFUL_SET)}
    assert scenario.wait(600, lambda: api.all(CRON_JOB))
    scenario.hold()
    assert snapshot_option(scenario, "volume") == f'["all", {20 * GIB}]'
    assert {one["metadata"]["uid"] for one in api.all(PVC) + api.all(STATEFUL_SET)} == created


def test_restore_with_a_template_that_stayed_in_git_recovers_what_was_written_since(scenario):
    api = scenario.adapter.api
    template = scenario.user.manifest["spec"]
    source = {"destination": template["snapshots"][0]["destination"], "key": "archived"}
    spec = {"clusterName": "db", "source": source, "indices": ["old"], "template": template}
    api.create({"metadata": {"name": "seed"}, "spec": spec}, APPLICATION.restore)
    assert scenario.wait(900, lambda: api.all(CRON_JOB))
    assert [name_of(one) for one in api.all(APPLICATION.restore)] == ["seed"]
    api.delete(APPLICATION.restore, "seed")
    own = lose_after_backup(scenario)

    scenario.adapter.restores.clear()
    scenario.adapter.fails = True
    api.create({"metadata": {"name": "seed"}, "spec": spec}, APPLICATION.restore)
    assert scenario.wait(900, lambda: scenario.adapter.restores)
    scenario.wait(60)
    assert condition_of(scenario.user.cluster, "Stalled")["reason"] == "RestoreFailed"
    scenario.adapter.fails = False
    (failed,) = (one for one in api.all(APPLICATION.restore) if name_of(one) != "seed")
    api.delete(APPLICATION.restore, name_of(failed))
    assert scenario.wait(900, lambda: api.all(CRON_JOB))
    assert [[source.path for source in one.sources] for one in scenario.adapter.restores] == [[own.prefix]] * 2
    assert condition_of(api.require(APPLICATION.restore, "seed"), "Succeeded")["reason"] == "AlreadyRestored"


def test_retry_of_a_restore_with_a_template_renames_too(scenario):
    api = scenario.adapter.api
    template = scenario.user.manifest["spec"]
    source = {"destination": template["snapshots"][0]["destination"], "key": "archived"}
    rename = {"pattern": "(.+)", "replacement": "old-$1"}
    spec = {"clusterName": "db", "source": source, "rename": rename, "template": template}
    scenario.adapter.fails = True
    api.create({"metadata": {"name": "seed"}, "spec": spec}, APPLICATION.restore)
    assert scenario.wait(900, lambda: at(api.require(APPLICATION.restore, "seed"), "status", "phase") == "Failed")
    scenario.adapter.fails = False
    api.delete(APPLICATION.restore, "seed")
    assert scenario.wait(900, lambda: api.all(CRON_JOB))
    renames = [(one.rename_pattern, one.rename_replacement) for one in scenario.adapter.restores]
    assert renames == [("(.+)", "old-$1")] * 2


def test_restore_in_place_that_stayed_in_git_neither_runs_again_nor_keeps_the_cluster_closed(scenario):
    api = scenario.adapter.api
    restore = {"metadata": {"name": "january"}, "spec": {"clusterName": "db", "source": {"key": "archived"}}}

    def result():
        return condition_of(api.require(APPLICATION.restore, "january"), "Succeeded")

    scenario.user.submit()
    assert scenario.wait(900, lambda: api.all(CRON_JOB))
    api.create(restore, APPLICATION.restore)
    assert scenario.wait(900, lambda: result().get("status") == "True")
    scenario.wait(30)
    api.delete(APPLICATION.restore, "january")
    api.delete(CONFIG_MAP, history_name(v1_restore.KIND))
    own = lose_after_backup(scenario)

    scenario.adapter.restores.clear()
    api.create(restore, APPLICATION.restore)
    scenario.user.submit()
    assert scenario.wait(900, lambda: api.all(CRON_JOB))
    scenario.wait(120)
    (recovery,) = scenario.adapter.restores
    assert recovery.sources[0].path == own.prefix
    assert result()["reason"] == "AlreadyRestored"
