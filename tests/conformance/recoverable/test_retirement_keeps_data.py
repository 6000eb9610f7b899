"""A retirement meets retained PVCs, successors, former locations, replaced classes and missing access."""

import pytest

from common.kube.errors import Forbidden
from common.kube.resource import SECRET
from common.testing.kubernetes.documents import condition_of, name_of
from tests.conformance.etcd.test_restore_from import v1_restore
from tests.conformance.recoverable.life import OPERATOR_NAMESPACE
from tests.conformance.recoverable.neighbor import REFERENCE, Production
from tests.conformance.recoverable.test_other_namespace import apply, assert_gets_data_of, assert_waits
from tests.conformance.recoverable.test_retirement import (
    await_reason,
    backups,
    condition,
    create,
    every_application,
    gone,
    life,
    mark,
    now,
    operator_namespace,
    remove,
    report,
    with_sts,
    with_the_replicated_application,
)

__all__ = ["life", "operator_namespace", "with_sts", "with_the_replicated_application"]
ETCD = pytest.mark.parametrize("life", ["etcd"], indirect=True)


def retire(life, **fields):
    mark(life, time=now(life), **fields)
    await_reason(life, "RetirementRecorded")


def declare(life, **fields):
    life.git.retired = [{"namespace": "default", "time": now(life), "expireAfter": "1m"} | fields]
    life.sync()


@every_application
def test_a_cluster_on_retained_pvcs_is_no_longer_retired(life):
    life.git.class_schedules["gold"].count = 100
    create(life, "db")
    life.wait(130)
    retire(life, expireAfter="10m")
    before = backups(life)
    life.api.delete(life.adapter.user.resource, "db")
    life.expect("The pods stay", lambda: not life.adapter.members())
    life.wait(20)
    life.sync()
    life.expect("It does not turn green", life.recovery_point)
    assert "does not have the data" not in condition(life)["message"]
    life.wait(200)
    assert gone(life) == []
    life.wait(600)
    assert before <= backups(life)
    assert life.lose_if_green(0)


@ETCD
def test_a_restore_in_git_does_not_bring_retired_data_back(life):
    kind = v1_restore.KIND.resource

    def status():
        return life.api.require(kind, "january").get("status", {})

    life.git.class_schedules["gold"].count = 100
    create(life, "db")
    life.is_writing = False
    life.wait(150)
    key = max(key for key in backups(life) if key.endswith(".db"))
    restore = {"metadata": {"name": "january"}, "spec": {"clusterName": "db", "source": {"key": key}}}
    life.api.create(restore, kind)
    life.expect("It is not restored", lambda: status().get("phase") == "Succeeded")
    life.is_writing = True
    life.wait(150)
    retire(life)
    remove(life)
    life._delete_namespace("default")
    life._applied = []
    create(life, "db")
    life.api.create(restore, kind)
    life.wait(100)
    assert condition_of({"status": status()}, "Succeeded")["reason"] == "AlreadyRestored"
    assert life.has_data()


def test_one_commit_renames_a_cluster_and_retires_its_old_name(life):
    create(life, "old")
    life.is_writing = False
    life.wait(150)
    life.git.restore_from = {"predecessor": "old"}
    life.git.name = "new"
    declare(life, name="old")
    life.await_data()
    assert life.lose_if_green(0)


@ETCD
@pytest.mark.parametrize("subject", [{"name": "orders"}, {}], ids=["cluster", "team"])
def test_a_successor_in_another_namespace_gets_retired_backups_and_a_clone_does_not(life, subject):
    production = Production(life)
    production.share_with("default")
    declare(life, namespace="production", expireAfter="1000d", **subject)
    life.wait(20)
    production.delete()
    apply(life, clone=REFERENCE)
    life.wait(60)
    assert (life.adapter.read(), production.tokens_in_default()) == (None, [])
    apply(life, predecessor=REFERENCE)
    assert_gets_data_of(life, production)


@ETCD
def test_nothing_expires_while_a_successor_in_another_namespace_has_no_backup(life):
    production = Production(life)
    production.share_with("preview")
    production.delete()
    apply(life, predecessor=REFERENCE)
    assert_waits(life, "does not share its backups")
    declare(life, namespace="production", name="orders")
    life.expect("It does not wait", lambda: any("default/db has no backup yet" in one.message for one in gone(life)))


@ETCD
def test_the_next_team_inherits_no_consent(life):
    production = Production(life)
    production.share_with("default")
    production.delete()
    declare(life, expireAfter="1000d")
    life.wait(20)
    life._delete_namespace("default")
    life._applied = []
    life.wait(10)
    apply(life, predecessor=REFERENCE)
    life.wait(100)
    assert production.tokens_in_default() == []


def test_the_destination_of_a_former_class_is_retired_too(life):
    life.git.class_schedules["gold"].count = life.git.class_schedules["silver"].count = 100
    create(life, "db")
    life.wait(150)
    life.git.class_name = "silver"
    life.sync()
    life.wait(30)
    life.expect("It does not turn green", life.recovery_point)
    retire(life, expireAfter="1000d")
    assert "gold-default/namespaces/default/" in condition(life)["message"].partition("after the deletion")[2]
    remove(life)
    life.git.class_name = None
    create(life, "db")  # any value of the retired cluster fails the wait


@pytest.mark.parametrize("life", ["sdk", "prom"], indirect=True)
def test_the_destination_of_a_removed_schedule_is_retired_too(life):
    life.git.class_name = ""
    create(life, "db")
    life.wait(150)
    schedules, life.git.schedules = life.git.schedules, {}
    life.git.restore_from = {} if life.git.is_prometheus else None
    life.sync()
    life.wait(20)
    time = now(life)
    retire(life, expireAfter="1d")
    assert f"recorded as of {time} with expireAfter 1d in s3://backups/" in condition(life)["message"]
    assert "will not expire" in condition(life)["message"]
    remove(life)
    life.git.schedules = schedules
    life.git.restore_from = {"optional": True}
    create(life, "db")


@pytest.mark.parametrize("subject", [{"name": "db"}, {}], ids=["cluster", "team"])
def test_the_retirement_of_a_running_cluster_ends_with_its_class(life, subject):
    create(life, "db")
    declare(life, **subject)
    await_reason(life, "RetiredByClass")
    life.git.class_schedules["silver"].bucket = "gold"
    life.git.class_name = "silver"
    manifests = life.git.manifests
    life.git.manifests = lambda: [one for one in manifests() if name_of(one) != "gold"]
    life.sync()
    life.expect("It stays retired", lambda: not condition(life))
    assert life.lose_if_green(0)


def test_another_class_with_the_same_destination_withdraws_no_entry_that_stands(life):
    life.git.class_schedules["silver"].bucket = "gold"
    life.git.class_name = "silver"
    create(life, "db")
    declare(life, name="db")
    await_reason(life, "RetiredByClass")
    assert not life.wait(300, lambda: not condition(life))


def test_a_retired_namespace_belongs_to_its_team_until_it_is_deleted(life, with_sts):
    create(life, "db")
    declare(life)
    await_reason(life, "RetiredByClass")
    life.is_writing = False
    life.wait(150)
    written = life.written
    remove(life)
    life.foreign, life.written = set(), written
    life.git.name = "db"
    life.sync()
    life.await_data()
    await_reason(life, "RetiredByClass")
    assert "a new cluster in it still recovers" in condition(life)["message"]
    assert "also those of later clusters, expire 1m after its deletion" in condition(life)["message"]


def test_backups_stay_listed_without_the_secret_of_their_team(life):
    create(life, "db")
    retire(life, expireAfter="5m")
    remove(life)
    secret = life.api.require(SECRET, "tokens.default", OPERATOR_NAMESPACE)
    life.api.delete(SECRET, "tokens.default", namespace=OPERATOR_NAMESPACE)
    life.wait(200)
    declare(life, namespace="other")  # another survey
    life.wait(20)
    assert [(one.name, "no Secret tokens.default" in one.message) for one in gone(life)] == [("db", True)]
    assert any("tokens.default" in text for text in report(life).not_checked)

    metadata = {field: secret["metadata"][field] for field in ("name", "namespace", "labels")}
    life.api.create({"metadata": metadata, "data": secret["data"]}, SECRET)
    life.expect("It does not expire", lambda: not backups(life) and not gone(life))


def test_an_expiry_says_that_it_may_not_run_its_job(life):
    create(life, "db")
    retire(life, expireAfter="1m")

    def forbid_expiry(manifest):
        if "-expire-" in name_of(manifest):
            raise Forbidden(403, "Forbidden", "jobs.batch is forbidden")
        return manifest

    life.api.policies.append(forbid_expiry)
    remove(life)
    life.expect("It does not say so", lambda: any("With watchNamespaces" in one.message for one in gone(life)))
    assert backups(life)
