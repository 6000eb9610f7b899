"""Runs an operator from the working tree, and kills it after each of its steps."""

import asyncio
import threading
from contextlib import ExitStack, contextmanager

import pytest

from common.kube.config import load_client_config
from deploy.install.kubeconfig import ROOT
from tests.e2e.installed import Installed
from tests.support.faults.process import OperatorProcess
from tests.support.faults.proxy import Proxy
from tests.support.faults.rules import Stop

DEPLOYMENTS = {"etcd_operator": "etcd-operator", "es_operator": "es-operator", "prom_operator": "prom-operator"}


class StepKiller(Proxy):
    """Stops the client after each write and each call to the application, except for repeats.

    Every start applies the objects that a webhook changed, and repeats the checks that precede the next write.
    """

    def __init__(self, access):
        super().__init__(access)
        self.kills = []
        self._requests = set()
        self._calls = set()

    async def _forward(self, request, info, body, faults):
        if self._is_new_step(request, info, body):
            self.kills.append(str(info))
            faults = [Stop()]
        return await super()._forward(request, info, body, faults)

    def _is_new_step(self, request, info, body):
        routine = info.resource in ("leases", "events", "customresourcedefinitions") or info.subresource == "status"
        if not info.writes or info.dry_run or routine:
            return False
        known, step = (self._calls, info.name) if info.verb == "call" else (self._requests, (request.path, body))
        if step in known:
            return False
        if info.verb != "call":
            self._calls.clear()
        known.add(step)
        return True


@contextmanager
def killed_after_each_step(module, kubeconfig, namespace, folder):
    started = threading.Event()
    over = threading.Event()
    proxy = []
    log = ROOT / ".out" / "outside" / f"{namespace}.{module}.log"
    log.parent.mkdir(parents=True, exist_ok=True)

    async def supervise():
        async with StepKiller(load_client_config(kubeconfig)) as killer:
            proxy.append(killer)
            (folder / "proxy").write_text(killer.kubeconfig())
            while not over.is_set():
                process = OperatorProcess(f"{module}.operator", folder / "proxy", namespace, log, killer.url)
                killer.on_stop = process.kill
                started.set()
                while process.alive and not over.is_set():  # noqa: ASYNC110
                    await asyncio.sleep(0.05)
                process.close()
                killer.resume()

    thread = threading.Thread(target=lambda: asyncio.run(supervise()))
    thread.start()
    try:
        assert started.wait(60)
        yield proxy[0].kills
    finally:
        over.set()
        thread.join()


@pytest.fixture
def kill_after_each_step(cluster, operators, kubeconfig, namespace, tmp_path):
    """`kills = kill_after_each_step("etcd_operator")` replaces the installed operator for the rest of the test.

    `kills` lists the steps after which it was killed so far. Its log is in .out/outside.
    """
    with ExitStack() as stack:

        def start(module):
            for installation in operators:
                if installation.deployment == DEPLOYMENTS[module]:
                    installed = Installed(installation, cluster)
                    installed.uninstall()
                    stack.callback(installed.reinstall)
            return stack.enter_context(killed_after_each_step(module, kubeconfig, namespace, tmp_path))

        yield start


@pytest.fixture
def other_class(cluster):
    """The name of a second StorageClass of the local cluster's provisioner."""
    standard = cluster.get("storage.k8s.io/v1", "StorageClass", None, "standard")
    cluster.apply({**standard, "metadata": {"name": "other"}})
    return "other"
