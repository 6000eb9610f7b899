"""`why` on a cluster that has an unwatched object, and whose pod reports text of its own."""

import subprocess
import sys

from common.resources.crd import build_crds
from prom_operator.operator import OPERATOR as PROMETHEUS
from tests.integration.etcd.conftest import ROOT
from tests.support.waiting import eventually

POD_MONITOR = ("monitoring.coreos.com/v1", "PodMonitor")


def test_why_announces_only_needed_applies_and_escapes_control_characters(etcds, kubeconfig):
    cluster = etcds.cluster
    namespace = etcds.namespace

    def why():
        command = [sys.executable, "-m", "etcd_operator", "why", "--kubeconfig", kubeconfig, "-n", namespace, "db"]
        return subprocess.check_output(command, cwd=ROOT, text=True)

    cluster.apply(*build_crds(kind for kind in PROMETHEUS.dependents if kind.resource.kind == "PodMonitor"))
    etcds.create("db", size=1, version="3.6.16")
    eventually(lambda: cluster.get("v1", "Pod", namespace, "db-0") and cluster.get(*POD_MONITOR, namespace, "db"))
    unscheduled = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "\x1b[2J\u202e"}
    status = f"{cluster.path('v1', 'Pod', namespace, 'db-0')}/status"
    cluster.request(
        "PATCH", status, {"status": {"conditions": [unscheduled]}}, content_type="application/merge-patch+json"
    )
    settled = why()
    assert settled.endswith("Next:    Nothing to do\n")
    assert r"Unschedulable: \x1b[2J\u202e" in settled

    cluster.delete(*POD_MONITOR, namespace, "db")
    assert "Next:    Applied PodMonitor/db" in why()
