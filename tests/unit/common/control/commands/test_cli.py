"""The operators as processes: --version, --context, and what they import."""

import asyncio
import subprocess
import sys
from pathlib import Path

import pytest

from common.version import VERSION
from tests.support.kube.authentication import SecureApi
from tests.support.kube.kubeconfig import kubeconfig
from tests.unit.common.control.reconcile.test_controller import box

ROOT = Path(__file__).parents[5]
IN_A_POD = """
import asyncio, importlib, pathlib, sys, time
import common.control.process.manager
from common.control.process.source import ResourceSource, run_kopf
from common.control.operator import World
from common.kube.config import in_cluster_config
from tests.toy.operator import BOX

for package in ("etcd_operator", "es_operator", "prom_operator"):
    importlib.import_module(f"{package}.operator")
    for program in importlib.import_module(f"{package}.__main__").PROGRAMS:
        importlib.import_module(program.module)
access = in_cluster_config("127.0.0.1", sys.argv[1], pathlib.Path(sys.argv[2]))
access.server_name = "api.test"
stop = asyncio.Event()
source = ResourceSource(World((BOX,), (), clock=time.time), (BOX,), lambda key: stop.set())
asyncio.run(run_kopf(source, (BOX,), ["a"], access, stop, stop.wait))
print([name for name in ("kopf", "kubernetes", "pydantic", "requests") if name in sys.modules])
"""


def python(*arguments):
    return subprocess.run([sys.executable, *arguments], cwd=ROOT, capture_output=True, text=True, timeout=100)


@pytest.mark.parametrize("package", ["etcd_operator", "es_operator", "prom_operator"])
def test_version_is_printed(package):
    result = python("-m", package, "--version")
    assert (result.returncode, result.stdout.split()[1:]) == (0, [VERSION])


@pytest.mark.parametrize("command", ["run", "why"])
def test_context_selects_the_user_and_a_missing_plugin_is_reported_in_one_line(command, tmp_path):
    user = {"exec": {"apiVersion": "client.authentication.k8s.io/v1beta1", "command": "./login"}}
    path = kubeconfig(tmp_path / "config", "prod", "other", user, {"server": "https://127.0.0.1:0"})
    result = python("-m", "tests.toy", command, "--kubeconfig", path, "--context", "prod")
    (line,) = (result.stdout + result.stderr).splitlines()
    assert result.returncode == 1
    assert "login' was not found" in line


async def test_operators_in_a_pod_and_jobs_do_not_import_the_official_client(tmp_path):
    (tmp_path / "token").write_text("first")
    async with SecureApi(tmp_path).serving() as api:
        await api.put("boxes", box())
        result = await asyncio.to_thread(python, "-c", IN_A_POD, api.url.rpartition(":")[2], tmp_path)
    assert result.stdout == "['kopf']\n", result.stderr
