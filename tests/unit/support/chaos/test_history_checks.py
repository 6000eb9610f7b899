"""Each invariant fails on a bad history, and holds on the similar one that is allowed."""

import pytest

from tests.chaos.histories.checks import Evidence, Reading, violations
from tests.chaos.histories.timeline import Change, Edit, Pod, Prediction, Run, Spec, Status, Volume, frames_of
from tests.chaos.histories.user import prediction_of

MEMBERS = ("db-0", "db-1")
ONLY_FIRST = frozenset({"db-0"})
READY = Status(ready=True)
ROLLOUT = Prediction(stops=MEMBERS)
REMOVAL = Prediction(stops=("db-1",), deleted_volumes=("data-db-1",))
HARMLESS = Prediction()


class Script:
    """A settled cluster of two members with one item. Each change takes a second."""

    def __init__(self):
        self.spec = Spec(frozenset(MEMBERS), "1", "0", "standard", 100)
        self.evidence = Evidence(writes={"db": []}, restores_in_place=True)
        self.changes = []
        self.pods = {}
        self.now = 0
        self.edit("create")
        for name in MEMBERS:
            self.add(volume(name))
            self.start(name)
        self.add(READY)
        self.write()
        self.read(0)
        self.now += 60

    def add(self, subject, gone=False):
        self.now += 1
        self.changes.append(Change(self.now, subject, gone))

    def edit(self, action, prediction=HARMLESS, **spec):
        self.spec = self.spec._replace(**spec)
        self.add(Status())
        self.add(Edit(action, self.spec, prediction))

    def start(self, name):
        self.pods[name] = Pod(name, f"uid-{self.now}", self.spec.version, self.spec.restart)
        self.add(self.pods[name])

    def stop(self, name):
        self.add(self.pods[name]._replace(ready=False, deleted=True), gone=True)

    def restart(self, *names):
        for name in names:
            self.stop(name)
            self.start(name)

    def remove(self, name):
        self.stop(name)
        self.add(volume(name)._replace(deleted=True), gone=True)

    def delete_pod(self, name):
        self.add(Edit("delete-pod", self.spec, deleted_pods=frozenset({self.pods[name].uid})))
        self.stop(name)

    def write(self):
        self.now += 1
        self.evidence.writes["db"].append(self.now)

    def read(self, *items, restore=""):
        self.now += 1
        self.evidence.readings.append(Reading("db", self.now, frozenset(items), restore))

    def run(self, name, phase="Succeeded", reason=""):
        self.evidence.requested[name] = self.now
        self.add(Run(name, phase, reason))

    def restore(self, loses_data=True):
        """Item 0 is from before the snapshot, 1 and 2 from before the restore, and 3 from after it."""
        self.run("snapshot")
        self.write()
        self.write()
        self.edit("restore", Prediction(loses_data=loses_data))
        self.evidence.sources["restore"] = "snapshot"
        self.run("restore")
        self.write()

    def broken(self):
        """Return the numbers of the violated invariants."""
        self.evidence.frames = frames_of(self.changes)
        self.evidence.ended = self.now
        return {int(text.removeprefix("invariant ")[0]) for text in violations(self.evidence)}


def volume(member):
    return Volume(f"data-{member}", member, member, "standard", 100)


@pytest.fixture
def script():
    return Script()


def test_a_predicted_rollout_breaks_nothing(script):
    script.edit("upgrade", ROLLOUT, version="2")
    script.restart(*MEMBERS)
    script.add(READY)
    assert script.broken() == set()
    assert script.evidence.frames[-1].unsettled() == []


def test_a_write_that_is_missing_for_a_while_is_lost(script):
    script.write()
    script.read(0)
    script.read(0, 1)
    assert script.broken() == {1}


def test_a_history_without_data_proves_nothing(script):
    script.evidence.readings.clear()
    assert script.broken() == {1}


@pytest.mark.parametrize(("items", "broken"), [((0, 3), set()), ((3,), {1}), ((0,), {1}), ((0, 1, 2, 3), {4})])
def test_a_restore_removes_exactly_the_writes_since_its_snapshot(script, items, broken):
    script.restore()
    script.read(*items)
    assert script.broken() == broken


@pytest.mark.parametrize(
    ("restore", "items", "broken"), [("restore", (0,), set()), ("restore", (), {1}), ("", (0, 3), {1})]
)
def test_a_copy_has_the_snapshot_and_the_original_has_everything(script, restore, items, broken):
    script.evidence.restores_in_place = False
    script.restore()
    script.read(*items, restore=restore)
    assert script.broken() == broken


@pytest.mark.parametrize(
    ("spec", "broken"),
    [
        ({"members": ONLY_FIRST}, set()),
        ({"storage_class": "fast"}, set()),
        ({"members": ONLY_FIRST, "retains_removed": True}, {2}),
        ({"hibernated": True}, {2}),
    ],
)
def test_only_a_removal_or_a_move_deletes_a_volume(script, spec, broken):
    script.edit("edit", REMOVAL, **spec)
    script.remove("db-1")
    assert script.broken() == broken


@pytest.mark.parametrize(("settled_seconds", "broken"), [(0, set()), (60, {2, 6})])
def test_a_reverted_edit_counts_until_the_cluster_has_settled(script, settled_seconds, broken):
    script.edit("scale-down", REMOVAL, members=ONLY_FIRST)
    script.edit("scale-up", members=frozenset(MEMBERS))
    script.add(READY)
    script.now += settled_seconds
    script.remove("db-1")
    assert script.broken() == broken


def test_the_volume_of_the_backups_stays(script):
    script.edit("move", Prediction(unknown=True), storage_class="fast")
    script.add(volume(""))
    script.add(volume("")._replace(deleted=True))
    assert script.broken() == {2}


def test_a_reported_snapshot_must_be_stored(script):
    script.evidence.reported_backups = frozenset({"first", "second"})
    script.evidence.stored_backups = frozenset({"second"})
    assert script.broken() == {2}


@pytest.mark.parametrize(("other", "broken"), [("Restart", {3}), ("Repair", set()), ("VolumeGrowth", set())])
def test_only_declared_operations_run_together(script, other, broken):
    script.add(Status(running=("VolumeMove", other)))
    assert script.broken() == broken


@pytest.mark.parametrize(("spec", "broken"), [({"restart": "1"}, {3}), ({"hibernated": True}, set())])
def test_members_stop_one_at_a_time(script, spec, broken):
    script.edit("edit", ROLLOUT, **spec)
    script.stop("db-1")
    script.stop("db-0")
    assert script.broken() == broken


@pytest.mark.parametrize(
    ("spec", "operation"),
    [
        ({"version": "2"}, "Upgrade"),
        ({"restart": "1"}, "Restart"),
        ({"storage_class": "fast"}, "VolumeMove"),
        ({"volume_bytes": 200}, "VolumeGrowth"),
        ({"members": ONLY_FIRST}, "ScaleDown"),
        ({"leader": "db-1"}, "Switchover"),
    ],
)
def test_ready_needs_each_difference_to_be_listed_as_waiting(script, spec, operation):
    script.edit("edit", **spec)
    script.add(Status(ready=True, waiting=((operation, "ClosedWindow"),)))
    assert script.broken() == set()
    assert script.evidence.frames[-1].unsettled()
    script.add(Status(ready=True, waiting=(("Maintenance", "ClosedWindow"),)))
    assert script.broken() == {4}


@pytest.mark.parametrize(("seconds", "broken"), [(5, set()), (60, {4})])
def test_ready_ends_soon_after_a_pod_is_lost(script, seconds, broken):
    script.delete_pod("db-0")
    script.now += seconds
    assert script.broken() == broken


def test_a_stall_is_a_violation(script):
    script.evidence.stall = "no progress"
    assert script.broken() == {5}


def test_a_restart_loop_is_no_progress(script):
    script.restart("db-0", "db-0")
    assert len({frame.progress() for frame in frames_of(script.changes)[-4:]}) == 2


def test_operations_must_not_wait_for_each_other(script):
    script.add(Status(waiting=(("Hibernate", "Snapshot"), ("Snapshot", "Hibernate"))))
    assert script.broken() == {5}


@pytest.mark.parametrize("reason", ["EtcdUnreachable", "NoSamplesYet"])
def test_a_snapshot_of_a_cluster_with_data_must_succeed(script, reason):
    script.run("snapshot", "Failed", reason)
    assert script.broken() == {5}


def test_a_snapshot_may_fail_if_the_user_deletes_its_pod(script):
    script.delete_pod("db-0")
    script.run("snapshot", "Failed", "EtcdUnreachable")
    assert script.broken() == set()


def test_a_second_restart_needs_a_second_prediction(script):
    script.edit("restart", ROLLOUT, restart="1")
    script.restart(*MEMBERS, "db-0")
    assert script.broken() == {6}


def test_a_later_plan_does_not_cover_an_earlier_restart(script):
    script.edit("growth")
    script.restart("db-0")
    script.edit("restart", ROLLOUT)
    assert script.broken() == {6}


def test_an_unknown_effect_permits_a_restart_until_the_next_plan(script):
    script.edit("recreate", Prediction(unknown=True))
    script.restart("db-0")
    assert script.broken() == set()
    script.edit("growth")
    script.restart("db-1")
    assert script.broken() == {6}


def test_a_deleted_volume_must_be_predicted(script):
    script.edit("scale-down", ROLLOUT, members=ONLY_FIRST)
    script.remove("db-1")
    assert script.broken() == {6}


def test_replaced_data_must_be_predicted(script):
    script.restore(loses_data=False)
    assert script.broken() == {6}


def test_the_prediction_has_restarts_removals_and_volumes():
    loss = {"kind": "PersistentVolumeClaim", "name": "data-db-1", "replicated": True}
    resource = {"restarts": [{"pod": "db-0"}], "removed": ["db-1"], "dataLoss": [loss], "unknown": []}
    assert prediction_of({"resources": [resource]}) == Prediction(MEMBERS, ("data-db-1",))


@pytest.mark.parametrize(("resized", "broken"), [(MEMBERS, set()), (MEMBERS[:1], {4})])
def test_ready_needs_the_new_cpu_on_every_member(script, resized, broken):
    script.edit("resize", millicores=15)
    for name in resized:
        script.add(script.pods[name]._replace(millicores=15))
    script.add(READY)
    assert script.broken() == broken


@pytest.mark.parametrize(("deleted", "broken"), [(True, set()), (False, {5})])
def test_a_rehearsal_may_fail_only_without_its_original(script, deleted, broken):
    script.evidence.rehearsals["rehearsal"] = "snapshot"
    script.run("rehearsal", "Restoring")
    script.add(Status(), gone=deleted)
    script.add(Run("rehearsal", "Failed"))
    assert script.broken() == broken


@pytest.mark.parametrize(
    ("steps", "reason", "broken"),
    [
        ("snapshot recreate", "NoBackup", set()),
        ("snapshot recreate", "RestoreFailed", {5}),
        ("recreate snapshot", "NoBackup", {5}),
    ],
)
def test_a_rehearsal_may_lack_a_backup_only_if_its_snapshot_is_older_than_the_resource(script, steps, reason, broken):
    for step in steps.split():
        script.now += 1
        if step == "recreate":
            script.add(Status(), gone=True)
        else:
            script.run(step)
    script.now += 1
    script.evidence.rehearsals["rehearsal"] = "snapshot"
    script.run("rehearsal", "Failed", reason)
    assert script.broken() == broken
