"""ReloadSucceeded with real servers and config reloaders on loopback. Only the Kubernetes objects are in memory."""

from __future__ import annotations

import asyncio
import os
import socket
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from common.control.key import Key
from common.control.plan import Apply, Condition
from common.control.reconcile.planner import compute_plan
from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.spec import Subject
from common.kube.resource import POD
from deploy.install.waiting import TIMEOUT_FACTOR
from prom_operator.server.reloads import observe as reloads_observe
from prom_operator.server.reloads import observe_reloader
from tests.support.ports import free_port
from tests.support.prom.observations import Cluster, resource
from tests.support.servers import Process, program

POD_IP = "127.0.0.2"  # a reloader on 127.0.0.1 counts as listenLocal
TRUNCATED_GZIP = "\x1f\x8b\x08\x00"
TLS = {"tlsConfig": {"certFile": "/c", "keyFile": "/k"}}
HTTPS = {"tls_server_config": {"cert_file": "cert.pem", "key_file": "key.pem"}}
MUTUAL_TLS = {"tls_server_config": {**HTTPS["tls_server_config"], "client_auth_type": "RequireAnyClientCert"}}
BASIC_AUTH = {"basic_auth_users": {"user": "$2a$04$" + "a" * 53}}


class Pod:
    """The programs of a pod, and a resource `p` that is reconciled whenever the checks request it."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.port = free_port()
        self.processes: list[Process] = []
        self.cluster = Cluster()
        self.requested = asyncio.Event()
        self.cluster.world.enqueue = lambda key: self.requested.set()
        self.key = Key("", "default", "p")
        self.name = ""
        (folder / "mounted").mkdir()
        now = time.time()
        pair = issue_certificate(generate_ca("web", now), Subject(common_name="p", server=True), now, 3600)
        (folder / "cert.pem").write_bytes(pair.certificate)
        (folder / "key.pem").write_bytes(pair.key)

    def mount(self, name: str, text: str) -> None:
        """Replace a mounted file atomically, as the kubelet does."""
        (self.folder / "new").write_text(text, encoding="latin-1")
        os.replace(self.folder / "new", self.folder / "mounted" / name)

    def start_server(self, name: str, *flags: str) -> str:
        """Start a server with HTTPS and a route prefix, and return its reload URL."""
        port = free_port()
        config = self.folder / "config.yaml"
        config.write_text((self.folder / "mounted/config.yaml").read_text())
        (self.folder / "server-web.yaml").write_text(yaml.safe_dump(HTTPS))
        words = [
            str(program(name, name)), f"--config.file={config}", f"--web.listen-address=127.0.0.1:{port}",
            "--web.route-prefix=/prefix", f"--web.config.file={self.folder / 'server-web.yaml'}", *flags,
        ]  # fmt: skip
        self._start(Process(words, port, self.folder / "server.log", {"AWS_EC2_METADATA_DISABLED": "true"}))
        return f"https://127.0.0.1:{port}/prefix/-/reload"

    def start_reloader(self, web: dict[str, Any], url: str = "") -> None:
        """Start the reloader. Without a URL, no file changes, so it never reloads."""
        (self.folder / "web.yaml").write_text(yaml.safe_dump(web))
        watching = [
            f"--config-file={self.folder / 'mounted/config.yaml'}",
            f"--config-envsubst-file={self.folder / 'config.yaml'}",
            "--watch-interval=500ms", "--retry-interval=50ms", "--delay-interval=10ms",
        ]  # fmt: skip
        words = [
            str(program("config-reloader", "prometheus-config-reloader")), f"--listen-address={POD_IP}:{self.port}",
            f"--web-config-file={self.folder / 'web.yaml'}",
            f"--reload-url={url or f'http://{POD_IP}:{self.port}/'}", f"--watched-dir={self.folder / 'mounted'}",
            *(watching if url else []),
        ]  # fmt: skip
        self._start(Process(words, self.port, self.folder / "reloader.log", address=POD_IP))

    def _start(self, process: Process) -> None:
        self.processes.append(process)
        process.start()

    async def create(self, kind: str = "Prometheus", *, ready: bool = True, **spec: Any) -> None:
        """Create the resource, its StatefulSet and its pod. The reloader gets the port of this test."""
        arguments = [f"--listen-address=:{self.port}", "--web-config-file=/web.yaml"]
        patched = [] if spec.get("listenLocal") else [{"name": "config-reloader", "args": arguments}]
        self.cluster.put(resource(kind, "p", {"containers": patched, **spec}))
        self.key = Key(f"{kind}.monitoring.coreos.com", "default", "p")
        applied = (s.action.object for s in (await self._plan()).steps if isinstance(s.action, Apply))
        stateful_set = next(dict(item) for item in applied if item["kind"] == "StatefulSet")
        self.name = f"{stateful_set['metadata']['name']}-0"
        labels = stateful_set["spec"]["template"]["metadata"]["labels"]
        status = {"phase": "Running", "podIP": POD_IP, "conditions": [{"type": "Ready", "status": str(ready)}]}
        self.cluster.put({**stateful_set, "metadata": {**stateful_set["metadata"], "uid": "s", "resourceVersion": "1"}})
        self.cluster.put({**resource("Pod", self.name, {}, **labels), "apiVersion": "v1", "status": status})
        self.requested.set()

    async def _plan(self) -> Any:
        world = self.cluster.world
        return await compute_plan(self.cluster.operator, self.key, world.resource(self.key), world)

    async def condition(self) -> Condition | None:
        """Reconcile, and return the condition."""
        self.requested.clear()
        return next((c for c in (await self._plan()).conditions if c.type == "ReloadSucceeded"), None)

    async def next_condition(self) -> tuple[str, str]:
        """Return the reason and message after the next requested reconcile that gives a condition."""
        async with asyncio.timeout(30 * TIMEOUT_FACTOR):
            while await self.requested.wait() and (found := await self.condition()) is None:
                pass
        assert found is not None
        return found.reason, found.message


@pytest.fixture
def pod(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Pod]:
    for name in ("MIN", "MAX", "UNDECIDED", "FAILED"):
        monkeypatch.setattr(reloads_observe, f"{name}_INTERVAL_SECONDS", 0.2)
    made = Pod(tmp_path)
    yield made
    for process in made.processes:
        process.stop()


async def until(true: Callable[[], Any]) -> None:
    async with asyncio.timeout(30 * TIMEOUT_FACTOR):
        while not true():  # noqa: ASYNC110 - polls a log
            await asyncio.sleep(0.02)


@pytest.mark.compiled
async def test_prometheus_reports_each_failure_until_it_is_fixed(pod: Pod) -> None:
    pod.mount("config.yaml", "global: {}")
    url = pod.start_server("prometheus", "--web.enable-lifecycle", f"--storage.tsdb.path={pod.folder / 'data'}")
    pod.start_reloader(HTTPS, url)
    await until(lambda: "Reload triggered" in (pod.folder / "reloader.log").read_text())
    await pod.create(web=TLS)
    assert (await pod.next_condition())[0] == "Reloaded"

    for text, container, log, error in (
        ("global: {scrape_intreval: 1s}", "prometheus", "server.log", "scrape_intreval"),
        (TRUNCATED_GZIP, "config-reloader", "reloader.log", "unexpected EOF"),
    ):
        pod.mount("config.yaml", text)
        reason, message = await pod.next_condition()
        assert reason == "ReloadFailed"
        assert message.endswith(f"kubectl logs -n default prometheus-p-0 -c {container}")
        assert error in (pod.folder / log).read_text()
        pod.mount("config.yaml", "global: {}")
        assert (await pod.next_condition())[0] == "Reloaded"

    pod.processes[-1].stop()
    reason, message = await pod.next_condition()
    assert reason == "ReloaderUnreachable"
    assert f"pod prometheus-p-0: cannot connect to port {pod.port}" in message


@pytest.mark.compiled
async def test_alertmanager_reports_a_broken_template(pod: Pod) -> None:
    config = {"route": {"receiver": "a"}, "receivers": [{"name": "a"}], "templates": [f"{pod.folder}/mounted/*.tmpl"]}
    pod.mount("config.yaml", yaml.safe_dump(config))
    url = pod.start_server("alertmanager", "--cluster.listen-address=", f"--storage.path={pod.folder / 'data'}")
    pod.start_reloader({}, url)
    await until(lambda: "Reload triggered" in (pod.folder / "reloader.log").read_text())
    await pod.create("Alertmanager")
    assert (await pod.next_condition())[0] == "Reloaded"
    pod.mount("a.tmpl", "{{ define }}")
    assert (await pod.next_condition())[1].endswith("alertmanager-p-0 -c alertmanager")
    assert "a.tmpl" in (pod.folder / "server.log").read_text()
    pod.mount("a.tmpl", "")
    assert (await pod.next_condition())[0] == "Reloaded"


@pytest.mark.compiled
@pytest.mark.parametrize(
    ("web", "spec", "expected"),
    [
        pytest.param(HTTPS, {}, "No pod reports a failed reload", id="TLS was just removed"),
        pytest.param({}, {"web": TLS}, "No pod reports a failed reload", id="TLS was just added"),
        pytest.param(MUTUAL_TLS, {"web": TLS}, "without a client certificate", id="mutual TLS"),
        pytest.param(BASIC_AUTH, {}, "HTTP status 401", id="basic auth"),
        pytest.param({}, {"listenLocal": True}, "spec.listenLocal", id="listenLocal"),
    ],
)
async def test_web_settings(pod: Pod, web: dict[str, Any], spec: dict[str, Any], expected: str) -> None:
    pod.start_reloader(web)
    await pod.create(**spec)
    assert expected in (await pod.next_condition())[1]


async def test_silent_pod_holds_up_no_reconcile(pod: Pod, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(observe_reloader, "TIMEOUT_SECONDS", 3600)
    with socket.create_server((POD_IP, pod.port)) as listener:
        listener.setblocking(False)
        await pod.create()
        assert await pod.condition() is None
        connection, _ = await asyncio.get_running_loop().sock_accept(listener)
    with connection:
        assert await pod.condition() is None, "the check is still waiting"
    assert (await pod.next_condition())[0] == "ReloaderUnreachable"


async def test_silent_pod_is_unreachable(pod: Pod, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(observe_reloader, "TIMEOUT_SECONDS", 0.05)
    with socket.create_server((POD_IP, pod.port)):
        await pod.create()
        assert f"no answer on port {pod.port}" in (await pod.next_condition())[1]


async def test_checks_end_with_the_last_pod(pod: Pod) -> None:
    await pod.create(listenLocal=True)
    checks = reloads_observe.ReloadChecks()
    assert checks.observe(pod.key, pod.cluster.world, tls=False)
    assert len(checks) == 1
    pod.cluster.world.store(POD).discard("default", pod.name)
    await until(lambda: not len(checks))
    assert checks.observe(pod.key, pod.cluster.world, tls=False) == ()
    assert len(checks) == 0


async def test_pod_that_is_starting_is_not_judged(pod: Pod) -> None:
    await pod.create(ready=False)
    assert reloads_observe.ReloadChecks().observe(pod.key, pod.cluster.world, tls=False) == ()
