"""Running clusters, and Secrets and ConfigMaps that do not exist yet or whose values are not in the files."""

import pytest

from deploy.install.waiting import State, eventually
from tests.e2e.cli.test_plan_elasticsearch import search
from tests.support.cli.gitops import certificate, document, etcd, external_secret, prometheus, sops_secret, text
from tests.support.cli.predictions import Predictions

GATE = ("plan", "-f", "-", "--fail-on", "restart,data-loss")


@pytest.fixture
def predictions(triad, cluster, kubectl, namespace):
    return Predictions(triad, cluster, kubectl, namespace)


def test_pod_keeps_running_until_its_new_mount_exists(predictions, triad, cluster, kubectl, namespace):
    def pod_uid():
        return (cluster.get("v1", "Pod", namespace, "prometheus-p-0") or {}).get("metadata", {}).get("uid")

    def is_rejected():
        status = str(cluster.get(edit["apiVersion"], "Prometheus", namespace, "p")["status"])
        return State("ConfigMapMissing" in status, status)

    predictions.check(prometheus(scrapeConfigSelector={}))
    spec = {"authorization": {"credentials": {"name": "token", "key": "k"}}}
    scrape = document("monitoring.coreos.com/v1alpha1", "ScrapeConfig", "s", spec=spec)
    triad(*GATE, stdin=text(scrape, external_secret("token"), sops_secret("other", "k")))

    before = pod_uid()
    edit = prometheus(scrapeConfigSelector={}, configMaps=["extra"])
    assert "is rejected by the operator" in triad(*GATE, stdin=text(edit), code=1).stdout
    kubectl("apply", "-n", namespace, "-f", "-", stdin=text(edit))
    eventually(is_rejected, 90, "the rejection")
    assert pod_uid() == before
    cluster.apply(document("v1", "ConfigMap", "extra"), namespace)
    eventually(lambda: State(pod_uid() not in (None, before), ""), 180, "the restart")


def test_placeholders_restart_no_etcd_member(predictions, triad):
    predictions.check(etcd(size=1))
    edit = etcd(size=1, tls={"issuerSecret": "ca"}, auth={"rootPasswordSecret": {"name": "root", "key": "k"}})
    triad(*GATE, stdin=text(edit, certificate("ca"), external_secret("root")))


@pytest.mark.long
def test_only_a_new_secure_setting_restarts_elasticsearch(predictions, triad):
    keys = ("s3.client.other.access_key", "s3.client.other.secret_key")
    running = search(secureSettings=["keys"])
    predictions.check(document("v1", "Secret", "keys", stringData=dict.fromkeys(keys, "a")), running)
    assert "may restart the pods" in triad(*GATE, stdin=text(running, sops_secret("keys", *keys))).stdout
    grown = sops_secret("keys", *keys, "s3.client.other.session_token")
    assert "changed secure settings" in triad(*GATE, stdin=text(running, grown), code=3).stdout
    triad(
        *GATE,
        stdin=text(search(secureSettings=["keys"], tls={"mode": "Secrets", "httpSecret": "tls"}), certificate("tls")),
    )
