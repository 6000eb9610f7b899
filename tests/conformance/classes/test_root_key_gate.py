"""An edit that takes away the root key of a class's backups is data loss, although every namespace keeps its keys."""

import json

import pytest
from pyrage import x25519

from common.keys import class_keys, core_keys
from common.kube.resource import SECRET
from common.testing.kubernetes.pods import data_of
from common.workload.manifests import encode_data
from tests.conformance.classes.team import CLASS
from tests.conformance.classes.test_data_loss_gate import ENCRYPTED, ETCD_AND_PROMETHEUS, HOURLY, class_with, start
from tests.conformance.verdicts.plan_command import run_plan

NEW_KEY = str(x25519.Identity.generate())
OTHER = ENCRYPTED | {"clientEncryption": {"secretName": "other"}}


def secret(name, **keys):
    metadata = {"name": name, "labels": {class_keys.CLASS_SECRET: "encryption"}}
    data = encode_data({f"{file}.txt": key for file, key in keys.items()})
    return {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": data}


def acquire(team, resource, name):
    """As the installation in the namespace `default` does."""
    uid = team.api.require(resource, name)["metadata"]["uid"]
    team.api.patch(resource, name, {"metadata": {"annotations": {core_keys.INSTALLATION: f"default/{uid}"}}})


@pytest.fixture
def gate(team, tmp_path):
    """Return the names of the objects that fail the gate, each with the reason."""

    def plan(*manifests):
        (tmp_path / "edit.yaml").write_text("\n---\n".join(map(json.dumps, manifests)))
        flags = ("-f", str(tmp_path / "edit.yaml"), "--fail-on", "data-loss", "--allow-empty", "-o", "json")
        result = run_plan(team.scenario.adapter, *flags)
        assert result.stdout, result.exception
        report = json.loads(result.stdout)
        causes = {
            one["name"]: [*(loss["why"] for loss in one["dataLoss"]), *one["unknown"]] for one in report["resources"]
        }
        failing = {name: found[0] for name, found in causes.items() if found}
        assert report["matchedGates"] == (["data-loss"] if failing else [])
        return failing

    start(team)
    return plan


@ETCD_AND_PROMETHEUS
def test_another_root_key_must_have_the_earlier_ones(team, gate):
    old_key = data_of(team.api, SECRET, "root")["key.txt"]
    assert "It replaces the root key" in gate(secret("root", key=NEW_KEY))["root"]
    assert not gate(secret("root", key=NEW_KEY, previous=old_key))

    edited = class_with(team, HOURLY, backups=OTHER)
    assert "It is not known" in gate(edited)[CLASS]
    acquire(team, team.class_kind.resource, CLASS)
    assert "Secret default/other does not exist" in gate(edited)[CLASS]
    team.api.apply(secret("other", key=NEW_KEY), "platform")
    assert "Secret default/other lacks a root key" in gate(edited)[CLASS]
    assert not gate(edited, secret("other", key=NEW_KEY, previous=old_key))
    plain = class_with(team, HOURLY, backups=ENCRYPTED | {"clientEncryption": None})
    assert "It no longer names the root key" in gate(plain)[CLASS]

    team.api.apply(class_with(team, HOURLY, backups=OTHER, name="second"), "platform")
    acquire(team, team.kind.resource, "db")
    team.scenario.wait(10)
    assert "Secret default/other lacks a root key" in gate(team.manifest("second"))["db"]
