import msgspec
import pytest

from common.features.classes.rollout import MAX_TRACKED
from common.features.classes.waves.summary import Health
from common.operations.window import Window
from common.text import timestamp
from tests.support.class_rollout import DEADLINE, SOAK, START, Fleet

DAY = 86400


def closed(days):
    return Window(is_closed=True, changes_at=START + days * DAY)


def halted_at_first(names="dev/a dev/b prod/c", **rollout):
    fleet = Fleet(names, **rollout)
    assert fleet.edit("new") == ["dev/a"]
    assert fleet.report("dev/a", Health.STALLED, "UpgradeStalled") == []
    assert fleet.condition.status == "False"
    return fleet


def test_waves_run_in_order_with_a_lone_first_cluster_and_a_soak_between_them():
    fleet = Fleet("prod/a staging/b staging/c dev/d dev/e dev/f dev/g", maxConcurrent=2)
    assert fleet.edit("new") == ["dev/d"]
    assert fleet.finish("dev/d") == []
    assert fleet.decision.requeue_after == SOAK
    assert fleet.reconcile(SOAK - 1) == []
    assert fleet.reconcile(1) == ["dev/e", "dev/f"]
    assert fleet.finish("dev/e") == ["dev/g"]
    assert fleet.finish("dev/f", "dev/g") == []
    assert fleet.reconcile(SOAK) == ["staging/b", "staging/c"]
    assert (fleet.status.wave, fleet.status.progress, fleet.status.stable_revision) == ("staging", "4/7", "old")
    assert fleet.finish_and_soak("staging/b", "staging/c") == ["prod/a"]
    assert fleet.finish_and_soak("prod/a") == []
    assert (fleet.condition.reason, fleet.status.stable_revision) == ("RolloutComplete", "new")


def test_a_wave_selects_by_namespace_labels_and_has_its_own_settings():
    wave = {"name": "early", "namespaceSelector": {"matchLabels": {"a": "b"}}, "maxConcurrent": 2, "soak": "1d"}
    fleet = Fleet("a/db x/db y/db z/db", waves=[wave])
    for name in ("x/db", "y/db", "z/db"):
        fleet.set(name, namespace_labels={"a": "b"})
    assert fleet.edit("new") == ["x/db"]
    assert fleet.finish_and_soak("x/db") == []
    assert fleet.reconcile(DAY) == ["y/db", "z/db"]


@pytest.mark.parametrize("health", [Health.REJECTED, Health.STALLED])
def test_without_any_settings_a_bad_edit_stops_at_the_first_cluster(health):
    fleet = Fleet("a/db b/db", waves=[])
    assert fleet.edit("new") == ["a/db"]
    assert fleet.report("a/db", health, "Broken") + fleet.reconcile(30 * DAY) == []
    assert fleet.condition.reason == "RolloutHalted"
    assert "a/db (Broken)" in fleet.message
    assert "spec.rollout.skip" in fleet.message


def test_members_may_be_down_during_the_update_but_not_during_the_soak():
    fleet = Fleet("dev/a dev/b")
    fleet.edit("new")
    fleet.report("dev/a", Health.UNHEALTHY, "MembersDown")
    assert fleet.states == {"dev/a": "Updating"}
    fleet.finish("dev/a")
    fleet.report("dev/a", Health.UNHEALTHY, "MembersDown")
    assert fleet.states == {"dev/a": "Failed"}


def test_a_cluster_that_has_not_taken_the_revision_is_not_done_however_healthy():
    fleet = Fleet("dev/a dev/b")
    fleet.revision = "new"
    for seconds, state in ((1, "Updating"), (SOAK, "Updating"), (DEADLINE, "Failed"), (SOAK, "Failed")):
        fleet.now += seconds
        fleet.decide()
        assert fleet.states == {"dev/a": state}
    assert fleet.admitted() == ["dev/a"]


def test_snapshots_that_begin_to_fail_after_the_change_halt_it():
    fleet = Fleet("dev/a dev/b")
    fleet.set("dev/a", warnings={"SnapshotFailed": START})
    fleet.edit("backups")
    fleet.finish("dev/a")
    assert fleet.states == {"dev/a": "Soaking"}
    fleet.set("dev/a", warnings={"SnapshotFailed": fleet.now})
    assert fleet.reconcile(SOAK) == []
    assert fleet.states == {"dev/a": "Failed"}


def test_each_replaced_pod_restarts_the_deadline():
    fleet = Fleet("dev/a")
    fleet.edit("new")
    for pods in (1, 2):
        fleet.set("dev/a", updated_pods=pods)
        fleet.reconcile(DEADLINE)
        assert fleet.states == {"dev/a": "Updating"}
    fleet.reconcile(DEADLINE)
    assert "dev/a (ProgressDeadlineExceeded)" in fleet.message


@pytest.mark.parametrize("health", [Health.AWAITS_WINDOW, Health.REHEARSING, Health.STOPPED])
def test_the_deadline_does_not_run_while_an_admitted_cluster_waits(health):
    fleet = Fleet("dev/a dev/b")
    fleet.edit("new")
    assert fleet.report("dev/a", health, "Why") + fleet.reconcile(7 * DAY) == []
    assert fleet.condition.reason == "WaitingForClusters"
    assert "dev/a (Why)" in fleet.message
    fleet.report("dev/a", Health.BUSY)
    fleet.reconcile(DEADLINE - 1)
    assert fleet.states == {"dev/a": "Updating"}


def test_a_closed_window_delays_the_next_wave_but_takes_no_slot():
    fleet = Fleet("dev/a dev/b dev/c prod/d")
    fleet.set("dev/a", window=closed(6))
    fleet.set("dev/b", window=closed(2))
    assert fleet.edit("new") == ["dev/c"]
    assert fleet.finish_and_soak("dev/c") + fleet.reconcile(DAY) == []
    assert fleet.condition.reason == "WaitingForWindow"
    assert f"dev/b (opens at {timestamp(START + 2 * DAY)}), dev/a" in fleet.message
    fleet.set("dev/b", window=Window())
    assert fleet.reconcile() == ["dev/b"]
    fleet.configure(skip=["dev/a"])
    assert fleet.finish_and_soak("dev/b") == ["prod/d"]


def test_a_change_that_restarts_nothing_needs_no_window():
    fleet = Fleet("dev/a dev/b")
    fleet.set("dev/a", window=closed(6))
    assert fleet.edit("backups") == ["dev/a"]
    fleet.report("dev/a", Health.AWAITS_WINDOW)
    assert fleet.reconcile(SOAK) == ["dev/b"]


def test_a_stopped_cluster_delays_nobody_and_follows_when_it_runs_again():
    fleet = Fleet("dev/a dev/b prod/c")
    fleet.set("dev/a", health=Health.STOPPED, reason="Hibernated")
    assert fleet.edit("new") == ["dev/b"]
    assert fleet.finish_and_soak("dev/b") == ["prod/c"]
    fleet.finish_and_soak("prod/c")
    assert (fleet.condition.reason, fleet.status.stable_revision) == ("SomeClustersBehind", "new")
    assert "dev/a (Hibernated)" in fleet.message
    assert fleet.finish("dev/a") == ["dev/a"]


@pytest.mark.parametrize("names", ["dev/a prod/b", "dev/a"])
def test_a_wave_in_which_every_cluster_is_stopped_has_not_passed(names):
    fleet = Fleet(names)
    fleet.set("dev/a", health=Health.STOPPED, reason="Paused")
    assert fleet.edit("new") == []
    assert fleet.status.stable_revision == "old"
    assert "Resume one of dev/a (Paused)" in fleet.message


def test_an_unhealthy_cluster_comes_last_in_its_wave_and_cannot_halt_a_verified_change():
    fleet = Fleet("dev/a dev/b prod/c")
    fleet.set("dev/a", health=Health.UNHEALTHY)
    assert fleet.edit("new") == ["dev/b"]
    assert fleet.finish_and_soak("dev/b") == ["dev/a"]
    assert fleet.report("dev/a", Health.STALLED, "QuorumLost") == ["prod/c"]
    fleet.finish_and_soak("prod/c")
    assert "dev/a (QuorumLost)" in fleet.message


def test_an_edit_reaches_clusters_that_only_it_can_repair():
    fleet = Fleet("dev/a dev/b")
    for name in fleet.clusters:
        fleet.set(name, health=Health.UNHEALTHY)
    assert fleet.edit("new") == ["dev/a"]
    assert fleet.reconcile(DEADLINE) == []
    assert fleet.edit("fixed") == ["dev/a"]
    assert fleet.finish_and_soak("dev/a") == ["dev/b"]


def test_a_cluster_that_pins_the_changed_field_is_not_admitted_and_verifies_nothing():
    fleet = Fleet("dev/a dev/b dev/c", maxConcurrent=5)
    fleet.set("dev/a", own_values={"version": 1})
    assert fleet.edit("new") == ["dev/b"]
    assert fleet.status.progress == "1/3"


def test_each_changed_field_is_first_tried_on_one_cluster():
    fleet = Fleet("dev/a dev/b dev/c dev/d", maxConcurrent=5)
    fleet.set("dev/a", own_values={"version": 1})
    assert fleet.edit("both") == ["dev/a"]
    assert fleet.finish_and_soak("dev/a") == ["dev/b"]
    assert fleet.finish_and_soak("dev/b") == ["dev/c", "dev/d"]


ESCAPES = {
    "deleted": lambda fleet: fleet.clusters.pop("dev/a"),
    "recreated": lambda fleet: fleet.create("dev/a"),
    "pinned": lambda fleet: fleet.set("dev/a", own_values={"version": 1}, health=Health.SETTLED),
    "hibernated": lambda fleet: fleet.set("dev/a", health=Health.STOPPED),
}


@pytest.mark.parametrize("escape", ESCAPES)
def test_a_first_cluster_that_leaves_during_its_soak_is_replaced_by_another(escape):
    fleet = Fleet("dev/a dev/b dev/c", maxConcurrent=5)
    fleet.edit("new")
    fleet.finish("dev/a")
    ESCAPES[escape](fleet)
    assert fleet.reconcile(SOAK) == ["dev/b"]


@pytest.mark.parametrize("escape", ESCAPES)
def test_a_failed_cluster_that_leaves_does_not_resume_the_rollout(escape):
    fleet = halted_at_first()
    uid = fleet.clusters["dev/a"].uid
    ESCAPES[escape](fleet)
    assert fleet.reconcile(1) + fleet.reconcile(DAY) == []
    fleet.configure(skip=[uid])
    assert fleet.reconcile() == ["dev/b"]


def test_a_repaired_cluster_resumes_the_rollout_after_an_unbroken_soak():
    fleet = halted_at_first()
    fleet.set("dev/a", own_values={"resources": 2})
    assert fleet.finish("dev/a") + fleet.reconcile(SOAK - 2) == []
    fleet.report("dev/a", Health.UNHEALTHY, "MembersDown")
    assert fleet.finish("dev/a") + fleet.reconcile(SOAK - 1) == []
    assert fleet.condition.status == "False"
    assert fleet.reconcile(1) == ["dev/b"]


def test_a_halt_admits_nobody_else_even_with_free_slots():
    fleet = Fleet("dev/a dev/b dev/c")
    fleet.edit("new")
    fleet.finish_and_soak("dev/a")
    fleet.report("dev/b", Health.STALLED, "UpgradeStalled")
    assert fleet.states == {"dev/b": "Failed"}


def test_a_halt_withdraws_an_admission_that_was_not_used():
    fleet = Fleet("dev/a dev/b dev/c")
    fleet.edit("new")
    fleet.finish_and_soak("dev/a")
    fleet.set("dev/b", health=Health.SETTLED)
    fleet.decide()
    assert fleet.admitted() == ["dev/c"]
    assert fleet.report("dev/b", Health.UNHEALTHY, "MembersDown") + fleet.reconcile(DAY) == []
    assert fleet.states == {"dev/b": "Failed", "dev/c": "Waiting"}


def test_a_cluster_created_during_a_halt_gets_the_stable_revision():
    fleet = halted_at_first()
    fleet.create("dev/0")
    assert fleet.reconcile(DAY) == []
    assert fleet.clusters["dev/0"].revision == "old"


def test_clusters_created_during_a_rollout_follow_at_its_end():
    fleet = Fleet("dev/a prod/b")
    fleet.edit("new")
    fleet.finish("dev/a")
    fleet.create("dev/late")
    assert fleet.reconcile(SOAK) == ["prod/b"]
    fleet.finish_and_soak("prod/b")
    assert fleet.status.stable_revision == "new"
    assert fleet.reconcile() == ["dev/late"]


def test_a_revert_reaches_only_the_failed_cluster():
    fleet = halted_at_first()
    assert fleet.edit("old") == ["dev/a"]
    assert fleet.finish_and_soak("dev/a") == []
    assert fleet.condition.reason == "RolloutComplete"


def test_a_fix_is_tried_on_the_failed_cluster_first_whatever_its_wave():
    fleet = Fleet("dev/a prod/b")
    fleet.edit("new")
    fleet.finish_and_soak("dev/a")
    fleet.report("prod/b", Health.STALLED, "UpgradeStalled")
    assert fleet.edit("fixed") == ["prod/b"]
    assert fleet.finish_and_soak("prod/b") == ["dev/a"]


def test_a_cluster_that_refuses_a_revert_is_named_and_halts_nothing():
    fleet = Fleet("dev/a dev/b dev/c")
    fleet.edit("new")
    fleet.finish_and_soak("dev/a")
    fleet.report("dev/b", Health.STALLED, "UpgradeStalled")
    assert fleet.edit("old") == ["dev/b"]
    assert fleet.report("dev/b", Health.REJECTED, "DowngradeRefused") == ["dev/a"]
    fleet.finish_and_soak("dev/a")
    assert fleet.condition.reason == "SomeClustersBehind"
    assert "dev/b (DowngradeRefused)" in fleet.message


@pytest.mark.parametrize(("revision", "admitted"), [("fixed", ["dev/b"]), ("old", ["dev/b", "dev/c"])])
def test_a_second_edit_is_tried_on_one_interrupted_cluster_and_a_revert_reaches_all(revision, admitted):
    fleet = Fleet("dev/a dev/b dev/c dev/d", maxConcurrent=2)
    fleet.edit("new")
    assert fleet.finish_and_soak("dev/a") == ["dev/b", "dev/c"]
    assert fleet.edit(revision) == admitted
    assert fleet.status.stable_revision == "old"


def test_a_halt_survives_the_loss_of_the_status():
    fleet = halted_at_first()
    fleet.status = type(fleet.status)()
    assert fleet.reconcile() + fleet.reconcile(1) == []
    assert fleet.states == {"dev/a": "Failed"}


def test_the_status_names_no_cluster_and_no_namespace():
    fleet = halted_at_first("dev/a dev/payroll secret/db", waves=[])
    stored = msgspec.json.encode([fleet.status, fleet.condition]).decode()
    assert fleet.clusters["dev/a"].uid in stored
    assert not [word for word in ("dev", "payroll", "secret") if word in stored]


def test_the_status_stays_small_for_a_thousand_clusters():
    fleet = Fleet(" ".join(f"dev/db-{number}" for number in range(1000)), maxConcurrent=50)
    admitted = fleet.finish_and_soak(*fleet.edit("new"))
    while admitted:
        admitted = fleet.finish(*admitted)
    assert len(fleet.status.clusters) == MAX_TRACKED
    assert len(msgspec.json.encode([fleet.status, fleet.condition])) < 32_000


def test_a_field_that_one_kind_has_verified_is_tried_again_on_another():
    fleet = Fleet("dev/alerts prod/a prod/b prod/c", maxConcurrent=3)
    fleet.set("dev/alerts", section="alertmanager")
    assert fleet.edit("new") == ["dev/alerts"]
    assert fleet.finish_and_soak("dev/alerts") == ["prod/a"]
    assert fleet.finish_and_soak("prod/a") == ["prod/b", "prod/c"]
    assert fleet.status.verified_fields == ("alertmanager.version", "version")
