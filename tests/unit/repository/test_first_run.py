"""Make targets that cannot work fail with a remedy before anything is built."""

import json
import os
import subprocess
import sys

import pytest

from deploy.install.cluster import api_client, manifests_of
from deploy.install.images import with_image
from deploy.install.kubeconfig import ROOT
from deploy.install.operators import operators
from deploy.local import settings


def refusal(*arguments, **environment):
    environment = {"PATH": os.environ["PATH"], **environment}
    done = subprocess.run(["make", *arguments], cwd=ROOT, env=environment, capture_output=True, text=True)
    assert done.returncode != 0
    return done.stderr


@pytest.mark.parametrize("target", ["install", "demo"])
def test_own_cluster_without_an_image_is_refused_before_any_setup(target, tmp_path):
    (tmp_path / "config").touch()
    message = refusal(target, f"VENV={tmp_path}/venv", KUBECONFIG=str(tmp_path / "config"))
    assert "make push IMAGE=" in message
    assert f"make {target} IMAGE=" in message
    assert not (tmp_path / "venv").exists()


def test_missing_kubeconfig_is_named(tmp_path):
    assert "names no existing file" in refusal("install", "IMAGE=triad:dev", KUBECONFIG=str(tmp_path / "absent"))


@pytest.mark.parametrize("module", ["deploy.install", "deploy.demo"])
@pytest.mark.parametrize(
    ("content", "remedy"), [("a: [", "kubectl config view"), ("contexts: []", "kubectl config use-context")]
)
def test_unusable_kubeconfig_is_reported_in_one_line(module, content, remedy, tmp_path):
    (tmp_path / "config").write_text(content)
    environment = {"PATH": os.environ["PATH"], "KUBECONFIG": str(tmp_path / "config"), "IMAGE": "triad:dev"}
    done = subprocess.run([sys.executable, "-m", module], cwd=ROOT, env=environment, capture_output=True, text=True)
    (line,) = done.stderr.splitlines()
    assert done.returncode == 1
    assert remedy in line


@pytest.mark.parametrize("image", ["", "triad", "/triad:1", "https://localhost/triad", "localhost/a b"])
def test_push_needs_a_repository(image):
    assert "Set IMAGE to" in refusal("push", f"IMAGE={image}", BUILDER="none")


def test_kubeconfig_of_a_removed_local_cluster_is_ignored(monkeypatch, tmp_path):
    monkeypatch.setenv("TRIAD_STATE", str(tmp_path))
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "triad/kubeconfig"))
    assert settings.given_kubeconfig() is None


@pytest.mark.parametrize("operator", operators(), ids=lambda operator: operator.deployment)
def test_image_is_used_for_the_operator_and_its_jobs(monkeypatch, operator):
    monkeypatch.setenv("IMAGE", "registry.example.com/triad:1")
    (deployment,) = (manifest for manifest in manifests_of(operator.manifest) if manifest["kind"] == "Deployment")
    (container,) = with_image(deployment)["spec"]["template"]["spec"]["containers"]
    assert container["image"] == "registry.example.com/triad:1"
    assert {"name": "TRIAD_IMAGE", "value": container["image"]} in container["env"]


def test_install_uses_the_cluster_that_kubectl_uses(tmp_path):
    (tmp_path / "empty").touch()
    for name, port in (("first", 1), ("second", 2)):
        config = {
            "current-context": name,
            "contexts": [{"name": name, "context": {"cluster": name}}],
            "clusters": [{"name": name, "cluster": {"server": f"https://127.0.0.1:{port}"}}],
        }
        (tmp_path / name).write_text(json.dumps(config))
    files = os.pathsep.join(str(tmp_path / name) for name in ("absent", "empty", "first", "second"))
    assert api_client(files).configuration.host == "https://127.0.0.1:1"
