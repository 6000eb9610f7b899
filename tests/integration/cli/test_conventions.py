"""What all commands share with kubectl: kubeconfig handling, flags, names, errors and completion."""

import base64
import os
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from deploy.demo.command import write_scripts
from deploy.local.tools import tool
from tests.support.certificates import ca
from tests.support.kube.authentication import Plugin
from tests.support.kube.kubeconfig import kubeconfig as write_kubeconfig
from tests.support.ports import free_port

ETCD = {"apiVersion": "data.triad.dev/v1", "kind": "EtcdCluster", "spec": {"version": "3.6.16"}}
PROMETHEUS = {"apiVersion": "monitoring.coreos.com/v1", "kind": "Prometheus", "spec": {}}


@pytest.fixture(autouse=True)
def orders(cluster, namespace):
    cluster.apply({**ETCD, "metadata": {"name": "orders"}}, namespace)


def test_flags_work_before_and_after_the_command(triad, kubeconfig, namespace):
    flags = ("--kubeconfig", kubeconfig, "-n", namespace)
    assert "etcd/orders" in triad(*flags, "status", KUBECONFIG="absent").stdout
    assert "etcd/orders" in triad("status", *flags, KUBECONFIG="absent").stdout


def test_impersonation_uses_the_other_users_rights(triad, kubeconfig, namespace):
    administrator = replace(triad, kubeconfig=kubeconfig)
    assert 'User "nobody" cannot' in administrator("status", "-n", namespace, "--as", "nobody", code=1).stderr
    groups = ("--as-group", "other", "--as-group", "system:masters")
    assert "etcd/orders" in administrator("status", "-n", namespace, "--as", "nobody", *groups).stdout


def test_an_exec_plugin_runs_once_for_all_requests(triad, namespace, tmp_path):
    config = yaml.safe_load(Path(triad.kubeconfig).read_text())
    plugin = Plugin(tmp_path)
    file = write_kubeconfig(tmp_path / "exec", user=plugin.user(), cluster=config["clusters"][0]["cluster"])
    plugin.issue(config["users"][0]["user"]["token"])
    assert "etcd/orders" in triad("status", "-n", namespace, KUBECONFIG=file).stdout
    assert len(plugin.runs) == 1
    plugin.issue("expired")
    assert "Log in again" in triad("status", "-n", namespace, KUBECONFIG=file, code=1).stderr


def test_connection_failures_are_one_line(triad, tmp_path):
    server = yaml.safe_load(Path(triad.kubeconfig).read_text())["clusters"][0]["cluster"]["server"]
    other_ca = base64.b64encode(ca("other").certificate).decode()
    for cluster, expected in (
        ({"server": f"https://127.0.0.1:{free_port()}"}, "Connection refused"),
        ({"server": server, "certificate-authority-data": other_ca}, "certificate verify failed"),
    ):
        file = write_kubeconfig(tmp_path / "broken", cluster=cluster)
        (line,) = triad("status", KUBECONFIG=file, code=1).stderr.splitlines()
        assert line.startswith("error: Cannot reach the API server") and expected in line
    assert "--context (available: user-admin)" in triad("status", "--context", "absent", code=1).stderr


def test_a_name_must_mean_one_cluster(triad, cluster, namespace):
    assert "Did you mean etcd/orders?" in triad("pause", "order", code=1).stderr
    cluster.apply({**PROMETHEUS, "metadata": {"name": "orders"}}, namespace)
    assert "Use etcd/orders or prometheus/orders" in triad("pause", "orders", code=1).stderr
    assert "Unknown kind 'pod'" in triad("pause", "pod/orders", code=2).stderr


@pytest.fixture
def shell(triad, tmp_path):
    """Runs a bash script with the console scripts of pyproject.toml on the PATH."""
    write_scripts(folder := tmp_path / "bin")
    path = os.pathsep.join([str(folder), str(Path(tool("kubectl")).parent), os.environ["PATH"]])
    environment = {"PATH": path, "KUBECONFIG": triad.kubeconfig, "HOME": str(tmp_path)}
    return lambda script: subprocess.check_output(["bash", "-ec", script], env=environment, text=True)


def test_kubectl_runs_and_completes_the_plugin(shell):
    assert "etcd/orders" in shell("kubectl triad status")
    assert shell("kubectl triad status --help").startswith("Usage: kubectl triad status")
    assert shell("kubectl __complete triad pause et").split() == ["etcd/orders", ":4"]
    assert shell("kubectl __complete triad status --context ''").split() == ["user-admin", ":4"]
    assert shell("kubectl __complete triad plan -f ''").split() == [":0"]
    assert shell("kubectl __complete triad pause -n kube-system ''").split() == [":4"]


def test_bash_completes_commands_and_names(shell):
    script = """
        source <(triad completion bash)
        COMP_WORDS=({}) COMP_CWORD={}
        _triad_completion triad
        echo "${{COMPREPLY[@]}}"
    """
    assert shell(script.format("triad res", 1)).split() == ["restore", "restart", "resume"]
    assert shell(script.format("triad connect or", 2)).split() == ["orders"]
