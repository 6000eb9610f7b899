"""Rehearsals of an upgrade from etcd 3.5 to 3.6."""

import json

import pytest

from tests.e2e.etcd.conftest import CLIENT_PORT, V1
from tests.e2e.rehearsal.etcd_original import (
    KEYS,
    LAST_REVISION,
    NEW,
    OLD,
    REFUSAL,
    REFUSED_BY_NEW,
    EtcdOriginal,
    manifest,
    reading_check,
    reason_of,
)
from tests.support.storages import age_key


@pytest.fixture
def original(cluster, namespace, bucket):
    return EtcdOriginal(cluster, namespace, bucket)


def test_upgrade_passes(original, triad, tmp_path):
    labels = {"role": "store"}
    original.apply("Service", "store", spec={"selector": labels, "ports": [{"port": CLIENT_PORT}]})
    original.deploy(
        size=3,
        tls={"mode": "Own"},
        auth={"enabled": True},
        snapshots=[original.schedule()],
        podTemplate={"metadata": {"labels": labels}},
    )
    original.write("db-client-tls")
    key = original.back_up()
    pod = {"spec": {"containers": [{"name": "read", **reading_check(LAST_REVISION)}]}}
    check = tmp_path / "check.json"
    check.write_text(json.dumps(manifest("Job", "read", "batch/v1", spec={"template": pod})))

    status = original.rehearse(triad, original.edited(version=NEW), "--check", check, kill=True)

    assert (status["phase"], status["fromVersion"], status["toVersion"]) == ("Succeeded", OLD, NEW)
    assert status["killedIn"] == ["Pending", "Restoring", "Applying", "Verifying", "Checking", "CleaningUp"]
    assert key in status["backup"]
    steps = {step["name"]: step for step in status["steps"]}
    assert all(step["result"] == "Succeeded" and "durationSeconds" in step for step in steps.values())
    assert f"{KEYS} keys" in steps["Verify"]["message"]
    assert "same hash" in steps["Verify"]["message"]


def test_setting_that_only_the_new_version_refuses_fails(original, triad):
    """The operator logs in to the original with a password, and the only backup is an encrypted on-demand one."""
    original.apply("Secret", "root", stringData={"password": "original"})
    original.apply("Secret", "age", stringData={"key.txt": age_key()})
    original.deploy(podTemplate=REFUSED_BY_NEW)
    original.write()
    original.deploy(auth={"passwordLogin": True, "rootPasswordSecret": {"name": "root", "key": "password"}})
    original.back_up(destination=original.bucket.destination() | {"clientEncryption": {"secretName": "age"}})

    status = original.rehearse(triad, original.edited(version=NEW), kill=True)

    assert (status["phase"], reason_of(status)) == ("Failed", "EditFailed")
    assert REFUSAL in status["message"]
    assert status["killedIn"] == ["Pending", "Restoring", "Applying", "CleaningUp"]


def test_upgrade_waits_until_its_rehearsal_has_passed(original):
    etcd = original.etcd
    original.deploy(podTemplate=REFUSED_BY_NEW, rehearsal={"beforeUpgrade": True}, snapshots=[original.schedule()])
    original.write()
    original.back_up()

    def await_verdict(reason):
        original.await_status(
            V1, "EtcdCluster", "db", lambda _: etcd.condition("UpgradeRehearsed").get("reason") == reason
        )

    with original.unharmed():
        etcd.edit(version=NEW)
        await_verdict("RehearsalFailed")
    assert REFUSAL in etcd.condition("UpgradeRehearsed")["message"]
    assert etcd.condition("Ready")["status"] == "False"

    etcd.edit(podTemplate=None)
    await_verdict("Rehearsing")
    assert etcd.read()["status"]["currentVersion"] == OLD
    etcd.settle(1, lambda: etcd.read()["status"].get("currentVersion") == NEW)
    rehearsals = original.cluster.list_(*original.rehearsal_kind, original.namespace)
    assert "Succeeded" in [rehearsal["status"]["phase"] for rehearsal in rehearsals]
