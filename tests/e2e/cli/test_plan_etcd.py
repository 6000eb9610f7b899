"""What `triad plan` predicts for edits of an etcd cluster is what the operator then does."""

import base64

import pytest
import yaml

from deploy.install.waiting import State, eventually
from tests.e2e.etcd.conftest import V1, V1BETA2, Etcd
from tests.support.certificates import SERVER, ca, certificate, secret_data
from tests.support.cli.predictions import Predictions

OLD = "3.5.35"
NEW = "3.6.16"


class Edits:
    """Edits of one resource that build on each other."""

    def __init__(self, predictions, api_version):
        self.predictions = predictions
        self.etcd = Etcd(predictions.cluster, predictions.namespace, api_version)
        self.manifest = {"apiVersion": api_version, "kind": "EtcdCluster", "metadata": {"name": "db"}, "spec": {}}

    def edited(self, **spec):
        return {**self.manifest, "spec": {**self.manifest["spec"], **spec}}

    def check(self, **spec):
        """Plan, apply and compare."""
        self.manifest = self.edited(**spec)
        return self.predictions.check(self.manifest)

    def plan(self, triad, **spec):
        return triad.json("plan", "-f", "-", stdin=yaml.safe_dump(self.edited(**spec)))["resources"][0]

    def check_blocked(self, reason, **spec):
        """Plan and apply an edit that the operator accepts but does not carry out."""
        planned = self.plan(self.predictions.triad, **spec)
        pods = self.pod_uids()
        assert (planned["blocked"]["code"], planned["restarts"]) == (reason, [])
        self.manifest = self.edited(**spec)
        self._apply(self.manifest, reason)
        assert self.pod_uids() == pods

    def stall(self, **spec):
        """Apply an edit with which no pod can start. The next edit reverts it."""
        self._apply(self.edited(**spec), "RollStalled")

    def _apply(self, manifest, reason):
        self.predictions.kubectl("apply", "-n", self.etcd.namespace, "-f", "-", stdin=yaml.safe_dump(manifest))

        def reported():
            progressing = self.etcd.condition("Progressing")
            return State(progressing["reason"] == reason, str(progressing))

        eventually(reported, 90, reason)

    def pod_uids(self):
        return {pod["metadata"]["uid"] for pod in self.etcd.pods().values()}


@pytest.fixture
def predictions(triad, cluster, kubectl, namespace):
    return Predictions(triad, cluster, kubectl, namespace)


def restarts(planned):
    return [restart["pod"] for restart in planned["restarts"]]


def messages(planned):
    return " ".join(planned["notes"])


@pytest.mark.long
def test_edits_of_a_cluster_with_tls(predictions, triad_as):
    db = Edits(predictions, V1)
    assert db.check(size=3, version=OLD, storage={"size": "1Gi"})["added"] == ["db-0", "db-1", "db-2"]

    from_status = db.plan(triad_as("view"), etcd={"logLevel": "warn"})
    rollout = db.check(etcd={"logLevel": "warn"})
    assert restarts(rollout) == restarts(from_status)
    assert "from the status" in messages(from_status)
    assert "from the status" not in messages(rollout)

    grown = db.check(size=5, etcd={"logLevel": "error"})
    assert (grown["added"], len(restarts(grown))) == (["db-3", "db-4"], 3)

    shrunk = db.check(size=3, storage={"size": "2Gi"})
    assert (shrunk["removed"], len(shrunk["dataLoss"])) == (["db-4", "db-3"], 2)
    assert len(restarts(shrunk)) == 3, "the default quota grows with the volumes"
    assert "Recreating StatefulSet" in messages(shrunk)

    secured = db.check(tls={"names": ["db.example"]}, auth={"users": [{"name": "app"}]})
    assert (restarts(secured), "AddUser app" in messages(secured)) == ([], True)

    db.check_blocked("UpgradeRefused", version="3.7.3")
    assert len(restarts(db.check(version=NEW))) == 3

    db.stall(podTemplate={"spec": {"nodeSelector": {"pool": "missing"}}})
    assert len(restarts(db.check())) == 1, "a revert spares the pods that the rollout has not reached"

    db.check_blocked("Paused", paused=True, etcd={"logLevel": "info"})
    assert len(restarts(db.check(paused=False))) == 3

    assert len(restarts(db.check(version=OLD))) == 3

    db.manifest["metadata"] = {"name": "db", "annotations": {"triad.dev/rotate-authority": "1"}}
    assert len(restarts(db.check())) == 3


def test_edits_of_a_legacy_cluster_on_empty_dirs(predictions):
    db = Edits(predictions, V1BETA2)
    db.check(size=3, version=NEW)
    replaced = db.check(pod={"labels": {"tier": "backend"}})
    assert [(loss["name"], loss["replicated"]) for loss in replaced["dataLoss"]] == [
        (p, True) for p in restarts(replaced)
    ]
    assert len(restarts(replaced)) == 3
    assert db.check(size=1)["removed"] == ["db-2", "db-1"]
    db.check_blocked("RestartWouldLoseData", pod={"labels": {"tier": "other"}})


def test_secret_restarts_the_member_only_for_other_cas(predictions, namespace):
    issuer = ca("first")

    def secret(more_cas=b""):
        data = secret_data(certificate("db", issuer, names=[f"db-client.{namespace}.svc"], usages=[SERVER]), issuer)
        data["ca.crt"] += more_cas
        encoded = {key: base64.b64encode(value).decode() for key, value in data.items()}
        return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "server"}, "data": encoded}

    tls = {"mode": "Secrets", "serverSecret": "server", "clientAuthentication": False}
    predictions.check(secret(), Edits(predictions, V1).edited(size=1, version=NEW, tls=tls))
    assert restarts(predictions.check(secret())) == []
    affected = predictions.check(secret(ca("second").certificate))
    assert (affected["action"], restarts(affected)) == ("affected", ["db-0"])
