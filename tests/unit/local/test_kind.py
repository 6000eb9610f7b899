"""The demo on kind, against fakes of Docker and kind. No test runs the real programs."""

import os
from pathlib import Path

import pytest
from rich.console import Console

from deploy.demo.__main__ import _start_cluster
from deploy.install import preflight
from deploy.install.images import with_image
from deploy.local import cli, settings
from deploy.local.images.operators import DEFAULT_REFERENCE
from deploy.local.kind import KindCluster
from deploy.local.shell import Trouble

IMAGE = "triad-demo:abababababab"


@pytest.fixture
def mac(host, monkeypatch):
    host.set_system("macOS", uid=501)
    host.install_docker_and_kind(clusters={"work": []})
    monkeypatch.setattr(os, "umask", lambda _: 0)
    monkeypatch.setenv("NO_PROXY", "")
    return host


def start_demo(monkeypatch):
    """Do what `make demo` does before it installs the operators."""
    monkeypatch.setenv("IMAGE", "")
    with monkeypatch.context() as run:
        run.setenv("DEMO_ON", preflight.check("demo"))
        return _start_cluster(Console())


@pytest.mark.parametrize(("system", "uid"), [("macOS", 501), ("ubuntu", 0), ("debian", 1000)])
def test_kind_is_chosen_where_the_local_cluster_cannot_run(host, system, uid, capsys):
    host.set_system(system, uid)
    host.install_docker_and_kind()
    assert preflight.check("demo") == "kind"
    assert "uses Docker and kind instead" in capsys.readouterr().err
    assert host.docker["calls"] == ["docker info", "kind get clusters"]


def test_local_cluster_is_preferred_unless_kind_is_requested(host, monkeypatch):
    host.script("micromamba")
    host.install_docker_and_kind()
    assert preflight.check("demo") == "local"
    assert host.docker["calls"] == []
    monkeypatch.setenv("DEMO_ON", "kind")
    assert preflight.check("demo") == "kind"


def test_requested_local_cluster_is_not_replaced_by_kind(mac, monkeypatch):
    monkeypatch.setenv("DEMO_ON", "local")
    with pytest.raises(SystemExit, match="needs Debian"):
        preflight.check("demo")


def test_demo_creates_its_cluster_and_installs_the_image_that_it_loaded(mac, monkeypatch, capsys):
    kubeconfig = start_demo(monkeypatch)
    assert "kind-triad-demo" in Path(kubeconfig).read_text()
    assert mac.docker["clusters"] == {"work": [], "triad-demo": [IMAGE]}
    assert with_image(DEFAULT_REFERENCE) == IMAGE
    assert "make cluster-down CLUSTER=triad" in capsys.readouterr().out
    assert not (Path.home() / ".kube").exists()


def test_second_run_reuses_the_cluster_with_or_without_its_kubeconfig_exported(mac, monkeypatch):
    kubeconfig = start_demo(monkeypatch)
    assert start_demo(monkeypatch) == kubeconfig
    monkeypatch.setenv("KUBECONFIG", kubeconfig)
    assert start_demo(monkeypatch) == kubeconfig
    assert sum(call.startswith("kind create") for call in mac.docker["calls"]) == 1


def test_users_kubeconfig_is_unchanged_by_the_demo_and_its_removal(mac, monkeypatch, tmp_path):
    (tmp_path / "mine").write_text("mine")
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "mine"))
    monkeypatch.setenv("DEMO_ON", "kind")
    assert start_demo(monkeypatch) != str(tmp_path / "mine")
    assert cli.main(["down"]) == 0
    assert (tmp_path / "mine").read_text() == "mine"


def test_given_image_is_not_built(mac, monkeypatch):
    monkeypatch.setenv("DEMO_ON", "kind")
    monkeypatch.setenv("IMAGE", "registry.example.com/triad:1")
    _start_cluster(Console())
    assert mac.docker["images"] == {}
    assert with_image(DEFAULT_REFERENCE) == "registry.example.com/triad:1"


def test_cluster_down_removes_only_the_demos_cluster(mac, monkeypatch):
    monkeypatch.setenv("KUBECONFIG", start_demo(monkeypatch))
    assert cli.main(["down"]) == 0
    assert mac.docker["clusters"] == {"work": []}
    assert list(settings.kind_root().iterdir()) == []
    assert settings.given_kubeconfig() is None
    assert cli.main(["down"]) == 0
    assert not settings.state_root().exists(), "only root may write there"


def test_cluster_of_the_same_name_is_neither_used_nor_deleted(mac):
    mac.install_docker_and_kind(clusters={"triad-demo": []})
    with pytest.raises(SystemExit, match=r"(?s)the demo did not create it.*CLUSTER=other"):
        preflight.check("demo")
    with pytest.raises(Trouble, match="the demo did not create it"):
        KindCluster.chosen().up()
    assert cli.main(["down"]) == 0
    assert mac.docker["clusters"] == {"triad-demo": []}


def test_failed_creation_does_not_claim_the_name(mac):
    mac.install_docker_and_kind(creation_fails=True)
    with pytest.raises(Trouble, match="`kind create` failed"):
        KindCluster.chosen().up()
    assert not KindCluster.chosen().is_owned()


def test_stopped_engine_is_named_and_keeps_the_record_for_a_later_removal(mac, monkeypatch):
    start_demo(monkeypatch)
    mac.install_docker_and_kind(engine=False)
    with pytest.raises(SystemExit, match="Start Docker"):
        preflight.check("demo")
    assert cli.main(["down"]) == 1
    assert KindCluster.chosen().is_owned()
