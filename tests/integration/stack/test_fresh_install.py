"""The commands of docs/prometheus/kube-prometheus-stack.md work on a new API server, with the real helm.

The stack's chart is a stand-in with prometheus-operator's real CRDs. There are no nodes, so the commands run without
--wait, and the operator is a local process with the settings and the ServiceAccount of its Deployment.
"""

import base64
import gzip
import json
import os
import re
import shutil
import sys
from contextlib import ExitStack
from pathlib import Path

import pytest

from deploy.local.tools import tool
from tests.integration.chart.commands import ROOT, CommandFailed, run
from tests.integration.chart.conftest import Release
from tests.parity.live import types

PAGE = (ROOT / "docs/prometheus/kube-prometheus-stack.md").read_text()
MIGRATION = (ROOT / "docs/prometheus/migration.md").read_text()
CHECK, WITHOUT_TRIAD, WITH_TRIAD, RESULT = re.findall(r"```sh\n(.*?)```", PAGE, re.S)
TRIAD = "helm install triad deploy/helm/triad -n triad-system --create-namespace --set image.repository=a.example/triad"


@pytest.fixture
def kubeconfig():
    make = ("env", "-u", "KUBECONFIG", "make", "-s", f"CLUSTER={os.environ.get('CLUSTER', 'triad')}-stack")
    yield run(*make, "cluster", "PARTS=control-plane").split()[-1]
    run(*make, "cluster-down")


@pytest.fixture
def release(kubeconfig, tmp_path):
    with ExitStack() as cleanup:
        yield Release(kubeconfig, tmp_path, cleanup)


@pytest.fixture(params=["helm3", "helm"])
def shell(request, kubeconfig, tmp_path):
    chart = shutil.copytree(Path(__file__).parent / "chart", tmp_path / "chart")
    (crds := chart / "charts/crds/crds").mkdir()
    for crd in types():
        (crds / f"{crd['metadata']['name']}.json").write_text(json.dumps(crd))
    (tmp_path / "helm").symlink_to(tool(request.param))
    (tmp_path / "kubectl").symlink_to(tool("kubectl"))
    path = f"{tmp_path}:{Path(sys.executable).parent}:{os.environ['PATH']}"

    def execute(commands):
        commands = re.sub(r"helm repo add.*| --wait\b", "", commands).replace("plan.yaml", str(tmp_path / "plan.yaml"))
        commands = commands.replace("prometheus-community/kube-prometheus-stack", str(chart))
        return run("env", f"PATH={path}", f"KUBECONFIG={kubeconfig}", "bash", "-euo", "pipefail", "-c", commands)

    return execute


def check_result(release, shell):
    shell(RESULT)

    def config():
        secret = release.wait_for("v1", "Secret", "monitoring", "prometheus-stack")
        return gzip.decompress(base64.b64decode(secret["data"]["prometheus.yaml.gz"])).decode()

    release.eventually(lambda: f"podMonitor/{release.namespace}/prom-operator/0" in config())
    assert "kube-prometheus-stack-operator" in config()
    shell("kubectl -n monitoring wait --for=condition=Configured alertmanager/stack")
    release.wait_for("v1", "Service", "kube-system", "kube-prometheus-stack-kubelet")
    assert "is forbidden: User" not in release.logs()


def test_in_a_cluster_without_triad(release, shell):
    shell(CHECK)
    with pytest.raises(CommandFailed, match="InvalidRoute"):
        shell(CHECK.replace("-n monitoring", "-n monitoring --set alertmanager.config.route.receiver=typo"))
    shell(WITHOUT_TRIAD)
    shell(next(line for line in MIGRATION.splitlines() if line.startswith("helm get manifest")))
    release.namespace = "monitoring"
    release.start("prom-operator")
    check_result(release, shell)
    assert not shell("kubectl get crd prometheuses.monitoring.coreos.com -o jsonpath='{.metadata.labels}'")


def test_in_a_cluster_that_runs_triad(release, shell):
    rendered = shell(f"{TRIAD} -f deploy/helm/kube-prometheus-stack/triad-values.yaml --dry-run=server")
    assert "\nkind: PodMonitor" not in rendered
    assert "PodMonitor.prom-operator: '{" in rendered
    shell(TRIAD)
    release.namespace = "triad-system"
    release.start("prom-operator")
    if shell("helm version --short").startswith("v4"):
        with pytest.raises(CommandFailed, match="conflict"):
            shell(WITH_TRIAD.replace("--set crds.enabled=false", ""))
    shell(WITH_TRIAD)
    release.stop()
    release.start("prom-operator")
    check_result(release, shell)
