"""The histories with disasters: what is drawn, and which data a recovery must bring back."""

import json

import pytest
import yaml

from tests.chaos.histories.actions import RECOVERY_PROFILES, RECOVERY_SUFFIX, after
from tests.chaos.histories.applications import APPLICATIONS
from tests.chaos.histories.applications.application import PASSWORD_MANIFEST
from tests.chaos.histories.checks import Backup, Loss
from tests.chaos.histories.destination import Destination
from tests.chaos.histories.preview import triad_plan
from tests.chaos.histories.sequence import History, draw, parse
from tests.chaos.histories.timeline import Edit
from tests.unit.support.chaos.test_history_checks import MEMBERS, READY, Script, volume


class Disaster(Script):
    def back_up(self, part="db"):
        self.now += 1
        self.evidence.backups.add(Backup(part, self.now))

    def lose(self):
        began = self.now + 1
        self.add(Edit("lose", self.spec))
        for name in MEMBERS:
            self.remove(name)
        self.now += 60
        self.evidence.losses.append(Loss(began, self.now))
        self.edit("create")
        for name in MEMBERS:
            self.add(volume(name))
            self.start(name)
        self.add(READY)


@pytest.mark.parametrize(("items", "broken"), [((0, 2), set()), ((0, 1, 2), set()), ((2,), {1}), ((0, 1), {1})])
def test_a_loss_gives_up_only_what_was_written_since_the_last_backup_of_that_part(items, broken):
    script = Disaster()
    script.back_up()
    script.write()
    script.back_up("other")
    script.lose()
    script.write()
    script.read(*items)
    assert script.broken() == broken


@pytest.mark.parametrize(("items", "broken"), [((0, 2), set()), ((0,), {1}), ((2,), {1})])
def test_a_second_recovery_needs_the_backed_up_data_of_both_clusters(items, broken):
    script = Disaster()
    for _ in range(2):
        script.back_up()
        script.write()
        script.lose()
        script.write()
    script.read(*items, 4)
    assert script.broken() == broken


def test_one_empty_answer_is_a_violation():
    script = Disaster()
    script.back_up()
    script.lose()
    script.read()
    script.read(0)
    assert script.broken() == {1}


@pytest.mark.parametrize(("deleted", "broken"), [("db-0", set()), ("db-1", {2})])
def test_a_lost_disk_excuses_only_its_own_pvc(deleted, broken):
    script = Disaster()
    script.add(Edit("lose-disk", script.spec, lost_volume=volume("db-0").uid))
    script.remove(deleted)
    assert script.broken() == broken


@pytest.mark.parametrize("name", RECOVERY_PROFILES)
def test_every_action_is_drawn_and_each_history_ends_with_a_recovery(name):
    histories = [draw(name, seed) for seed in range(50)]
    assert {action for history in histories for action in history.actions} == set(RECOVERY_PROFILES[name].actions)
    assert {history.steps[-2:] for history in histories} == {("second-backup", "lose")}
    assert [parse(str(history)) for history in histories] == histories


@pytest.mark.parametrize("name", RECOVERY_PROFILES)
def test_the_operator_accepts_the_manifest(name, tmp_path):
    profile = RECOVERY_PROFILES[name]
    destination = Destination(None, "default", (*profile.options, "volume"))
    application_type = APPLICATIONS[name.removesuffix(RECOVERY_SUFFIX)]
    application = application_type(profile.options, None, destination, tmp_path, recovers=True)
    desired = History(name, 3, profile.options).initial
    for action in profile.actions:
        desired = after(action, desired, profile) or desired
    path = tmp_path / "manifests.yaml"
    path.write_text(yaml.safe_dump_all(json.loads(json.dumps([PASSWORD_MANIFEST, *application.manifests(desired)]))))
    output, errors = triad_plan(["--offline", "-f", str(path), "-o", "json"], application.register())
    assert errors == ""
    assert {json.dumps(one["rejection"]) for one in json.loads(output)["resources"]} == {"null"}
