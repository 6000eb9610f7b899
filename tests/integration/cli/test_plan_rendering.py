"""The commands of docs/cli/rendering.md, and `triad plan -k`, with the real flux, helm and kubectl."""

import os
import re
import subprocess
import sys
from functools import partial
from http.server import HTTPServer, SimpleHTTPRequestHandler
from threading import Thread

import pytest

from deploy.install.waiting import State, eventually
from deploy.local.tools import tool
from tests.support.cli import ROOT, Triad
from tests.support.cli.gitops import ENCRYPTED, document, etcd, prometheus, sops_secret, text, write_files

SCRIPT, FLUX, FLUX_LIVE, ENVSUBST, ARGO_CD = re.findall(
    r"(?s)```bash\n(.*?)```", (ROOT / "docs/cli/rendering.md").read_text()
)
GIT = {"kind": "GitRepository", "name": "flux-system", "namespace": "flux-system"}


def backups(name, age):
    spec = {
        "prometheusName": "p",
        "schedule": "@daily",
        "destination": {"bucket": "backups"},
        "retention": {"maxAge": age},
    }
    return document("data.triad.dev/v1", "PrometheusSnapshot", name, spec=spec)


CHART = {
    "charts/stack/Chart.yaml": {"apiVersion": "v2", "name": "stack", "version": "1.0.0"},
    "charts/stack/values.yaml": {"age": "30d"},
    "charts/stack/templates/a.yaml": backups("{{ .Release.Name }}", "{{ .Values.age }}"),
}


@pytest.fixture
def shell(kubeconfig, tmp_path, monkeypatch):
    """Runs commands in a repository that has the chart and the documented script."""
    write_files(tmp_path, {**CHART, "render-charts.sh": SCRIPT})
    folders = [str(tool(name).parent) for name in ("flux", "helm3", "kubectl")]
    monkeypatch.setenv("PATH", os.pathsep.join([*folders, os.environ["PATH"]]))
    homes = {f"HELM_{name}_HOME": str(tmp_path / ".helm") for name in ("CACHE", "CONFIG")}
    environment = {**os.environ, **homes, "KUBECONFIG": kubeconfig, "PYTHONPATH": str(ROOT)}

    def run(commands, code=0):
        script = f'triad() {{ "{sys.executable}" -m common.cli "$@"; }}\n{commands}'
        done = subprocess.run(["bash", "-c", script], cwd=tmp_path, env=environment, capture_output=True, text=True)
        assert done.returncode == code, done.stdout + done.stderr
        return done.stdout

    return run


@pytest.fixture
def server(tmp_path):
    """Serves the repository's files on loopback."""
    with HTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=tmp_path)) as http:
        Thread(target=http.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{http.server_port}"
        http.shutdown()


@pytest.fixture
def flux_crd(cluster, shell):
    """`flux build` without --dry-run needs the live Kustomization."""
    group = "kustomize.toolkit.fluxcd.io"
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
    names = {"kind": "Kustomization", "plural": "kustomizations"}
    identity = ("apiextensions.k8s.io/v1", "CustomResourceDefinition")
    spec = {"group": group, "scope": "Namespaced", "names": names, "versions": [version]}
    cluster.apply(document(*identity, f"kustomizations.{group}", spec=spec))
    eventually(lambda: State(group in shell("kubectl api-versions"), ""), 60, "the CRD")
    cluster.apply(document("v1", "Namespace", "flux-system"))
    live = text(document(f"{group}/v1", "Kustomization", "team"))
    shell(f"kubectl -n flux-system create -f - <<'END'\n{live}END")
    yield
    cluster.delete(*identity, None, f"kustomizations.{group}")


def kustomization(name, **spec):
    spec = {"path": name, "sourceRef": GIT, "interval": "1h", "prune": True, **spec}
    metadata = {"name": name, "namespace": "flux-system"}
    return document("kustomize.toolkit.fluxcd.io/v1", "Kustomization", name, metadata=metadata, spec=spec)


def release(name, chart="./charts/stack", source=GIT, **spec):
    spec = {"chart": {"spec": {"chart": chart, "sourceRef": source}}, **spec}
    return document("helm.toolkit.fluxcd.io/v2", "HelmRelease", name, spec=spec)


@pytest.mark.usefixtures("flux_crd")
def test_flux_pipeline_finds_the_loss_in_a_patch_of_a_release(shell, server, cluster, namespace, tmp_path):
    def commit(**variables):
        patch = {"patch": text(release("local", values={"age": "${AGE}"}))}
        child = kustomization("team", targetNamespace=namespace, patches=[patch], postBuild=variables)
        write_files(tmp_path, {"apps/team.yaml": child})

    cluster.apply(backups("local", "30d"), namespace)
    shell("helm package charts/stack && helm repo index .")
    team = text(
        release("local"),
        release("served", "stack", {"kind": "HelmRepository", "name": "charts"}),
        document("source.toolkit.fluxcd.io/v1", "HelmRepository", "charts", spec={"url": server}),
        sops_secret("keys", "k"),
    )
    write_files(tmp_path, {"clusters/production/apps.yaml": kustomization("apps"), "team/all.yaml": team})
    commit(substitute={"AGE": "30d"})
    shown = shell(FLUX)
    assert f"PrometheusSnapshot {namespace}/served will be created" in shown
    assert "Its values are encrypted" in shown
    commit(substitute={"AGE": "1d"})
    write_files(tmp_path, {"team/more.yaml": release("more", valuesFrom=[{"kind": "Secret", "name": "keys"}])})
    shown = shell(FLUX, code=3)
    assert "Data loss" in shown
    assert f"HelmRelease {namespace}/more" in shown
    cluster.apply(document("v1", "ConfigMap", "settings", data={"AGE": "1d"}), "flux-system")
    commit(substituteFrom=[{"kind": "ConfigMap", "name": "settings"}])
    assert "Data loss" in shell(FLUX_LIVE, code=3)


def test_argo_cd_pipeline_finds_the_loss_in_the_values(shell, cluster, namespace, tmp_path):
    cluster.apply(backups("stack", "30d"), namespace)
    source = {"path": "charts/stack", "helm": {"valuesObject": {"age": "1d"}}}
    spec = {"source": source, "destination": {"namespace": namespace}}
    application = document("argoproj.io/v1alpha1", "Application", "stack", spec=spec)
    write_files(tmp_path / "applications", {"kustomization.yaml": {"resources": ["a.yaml"]}, "a.yaml": application})
    shown = shell(ARGO_CD, code=3)
    assert "Data loss" in shown
    assert "Not checked" not in shown


def test_variables_are_substituted_from_the_environment(shell, tmp_path):
    write_files(tmp_path, {"prometheus.yaml": prometheus(externalUrl="https://${DOMAIN}")})
    shell(ENVSUBST)


@pytest.mark.usefixtures("shell")
def test_kustomization_runs_helm_and_fetches_only_on_request(server, kubeconfig, namespace, tmp_path, capsys):
    base = {
        "resources": ["db.yaml", f"{server}/remote.yaml"],
        "helmCharts": [{"name": "stack", "releaseName": "chart"}],
        "generators": ["ksops.yaml"],
        "secretGenerator": [{"name": "generated", "envs": ["a.env"], "files": ["file=keys.yaml"]}],
    }
    files = {
        **CHART,
        "kustomization.yaml": base,
        "db.yaml": etcd(auth={"rootPasswordSecret": {"name": "keys", "key": "k"}}),
        "ksops.yaml": document("viaduct.ai/v1", "ksops", "decrypt", files=["keys.yaml"]),
        "keys.yaml": sops_secret("keys", "k"),
        "a.env": f"a={ENCRYPTED}\nsops_mac={ENCRYPTED}\n",
    }
    write_files(tmp_path / "base", files)
    write_files(tmp_path, {"remote.yaml": etcd("remote"), "overlay/kustomization.yaml": {"resources": ["../base"]}})

    def plan(*flags, code=0):
        gate = ("-n", namespace, "--fail-on", "restart", "--allow-new")
        data = Triad(kubeconfig).json("plan", "-k", tmp_path / "overlay", *gate, *flags, code=code)
        names = {entry["name"] for entry in data["resources"] if entry["kind"] != "Secret"}
        return names, [entry["field"] or entry["cause"] for entry in data["notChecked"]]

    assert plan("--skip-remote", code=3) == ({"db"}, ["resources[1]", "helmCharts[0]", "encrypted", "encrypted"])
    assert "GET" not in capsys.readouterr().err
    assert plan("--enable-helm") == ({"db", "remote", "chart"}, ["encrypted", "encrypted"])
