"""Rehearsals that cannot finish say why, and leave nothing."""

import json

import pytest

from deploy.install.waiting import State, eventually
from tests.e2e.rehearsal.etcd_original import NEW, EtcdOriginal, reading_check, reason_of


@pytest.fixture
def original(cluster, namespace, bucket):
    original = EtcdOriginal(cluster, namespace, bucket)
    original.deploy(tls={"mode": "Own"}, auth={"enabled": True}, snapshots=[original.schedule()])
    original.write("db-client-tls")
    return original


def test_without_backup_quota_or_time(original, triad, cluster, namespace, tmp_path):
    edit = tmp_path / "edit.json"
    edit.write_text(json.dumps(original.edited(version=NEW)))
    with original.unharmed():
        assert "triad backup" in triad("rehearse", "-f", edit, code=1).stderr
    original.back_up()

    original.apply("ResourceQuota", "one-volume", spec={"hard": {"persistentvolumeclaims": "1"}})
    status = original.rehearse(triad, original.edited(version=NEW))
    assert reason_of(status) == "QuotaExceeded"
    assert "one-volume" in status["message"]
    cluster.delete("v1", "ResourceQuota", namespace, "one-volume")

    def names():
        return {one["metadata"]["name"] for one in cluster.list_(*original.rehearsal_kind, namespace)}

    def start_and_kill_command():
        earlier = names()
        with triad.start("rehearse", "-f", edit, "--deadline", "30s") as command:
            eventually(lambda: State(bool(names() - earlier), "no rehearsal"), 120)
            command.kill()
        return (names() - earlier).pop()

    assert reason_of(original.run(start_and_kill_command)) == "DeadlineExceeded"


def test_deletion_and_failing_check(original, cluster, namespace):
    original.back_up()
    spec = {"clusterName": "db", "template": original.spec | {"version": NEW}, "check": reading_check(1000)}
    with original.unharmed():
        original.await_phase(original.create("deleted", **spec), "Applying")
        cluster.delete(*original.rehearsal_kind, namespace, "deleted")

    status = original.run(lambda: original.create("checked", **spec))
    assert reason_of(status) == "CheckFailed"
    assert "required revision is a future revision" in status["message"]
