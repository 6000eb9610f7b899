"""A rename is reverted, mistyped or repeated, and the former name gets other uses."""

from itertools import count
from random import Random

import pytest

from common.kube.resource import PVC
from common.testing.kubernetes.documents import condition_of, merged, name_of
from tests.conformance.recoverable.life import open_life
from tests.conformance.recoverable.test_recoverable import APPLICATIONS, operator_namespace
from tests.conformance.test_objectives import with_the_replicated_application
from tests.support.simulation.etcd import etcd as simulated_etcd
from tests.support.simulation.etcd.raft import DataDir

__all__ = ["operator_namespace", "with_the_replicated_application"]


@pytest.fixture(params=APPLICATIONS)
def life(request, tmp_path, monkeypatch):
    """As in real etcd, two clusters of one name have different IDs."""
    ids = count(1)
    monkeypatch.setattr(simulated_etcd, "DataDir", lambda _, *more, **fields: DataDir(next(ids), *more, **fields))
    with open_life(APPLICATIONS[request.param], tmp_path, Random(0)) as opened:
        opened.git.class_name = None
        opened.is_writing = False
        opened.sync()
        yield opened


def become(life, name, **restore_from):
    life.git.name = name
    life.git.restore_from = restore_from
    life.sync()


def back_up_a_write(life):
    life.expect("The cluster does not serve", lambda: life.adapter.read() is not None)
    life.wait(8)
    value = int(life.kubernetes.now)
    life.expect("The cluster takes no write", lambda: life.adapter.write(value))
    covered = value if life.git.is_prometheus else life.kubernetes.now + 10
    life.expect("The write gets no backup", lambda: (life.recovery_point() or 0) >= covered)
    return value


def delete_pvcs(life, name):
    for pvc in life.api.all(PVC):
        if name in name_of(pvc):
            life.api.delete(PVC, name_of(pvc))
    life.wait(20)


def await_message(life, text):
    def message():
        return condition_of(life.adapter.user.cluster, "EarlierBackupsIgnored").get("message", "")

    life.expect(f"It does not say {text}", lambda: text in message())
    assert life.adapter.read() is None


def test_a_rename_that_was_reverted_does_not_bring_back_its_first_attempt(life):
    become(life, "old", optional=True)
    back_up_a_write(life)
    become(life, "new", predecessor="old")
    back_up_a_write(life)
    become(life, "old", optional=True)  # on its retained PVCs
    life.wait(60)
    delete_pvcs(life, "new")
    later = back_up_a_write(life)
    uid = life.adapter.user.cluster["metadata"]["uid"]

    become(life, "new", predecessor="old")
    await_message(life, "The backups have no single newest state")
    become(life, "new", predecessor="old", branch=uid)
    life.expect("The chosen branch does not come back", lambda: later in (life.adapter.read() or ()))


def test_a_clone_under_the_former_name_does_not_take_the_history_over(life):
    become(life, "old", optional=True)
    back_up_a_write(life)
    become(life, "new", predecessor="old")
    back_up_a_write(life)
    delete_pvcs(life, "old")

    life.git.name, life.git.restore_from = "old", {"clone": "new"}
    life.api.apply(merged({}, life.git.manifests()[-1]), "git")
    life.adapter.user.name = "old"
    of_clone = back_up_a_write(life)
    become(life, "new", predecessor="old")
    own = back_up_a_write(life)
    life.written = {own}
    life.foreign = {of_clone}
    assert life.lose_if_green(0)


def test_a_mistyped_predecessor_does_not_lead_to_an_earlier_namesake(life):
    become(life, "new", optional=True)
    back_up_a_write(life)
    life.delete_cluster()
    become(life, "old", optional=True)
    real = back_up_a_write(life)

    become(life, "new", predecessor="odl")
    await_message(life, "There are no backups of odl")
    become(life, "new", predecessor="old")
    life.expect("It does not get its predecessor's data", lambda: set(life.adapter.read() or ()) == {real})
