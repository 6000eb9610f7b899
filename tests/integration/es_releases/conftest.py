"""A real node of each release, as a loopback process. It needs Maven and a conda client."""

import json
import os
import shutil
import signal
import subprocess
import tempfile
import urllib.error
import urllib.request
from functools import cache
from pathlib import Path

import pytest

from common.kube.address import ForwardedAddress
from deploy.install.waiting import State, eventually
from deploy.local import conda
from deploy.local.images import elasticsearch, opensearch
from es_operator.backup.jobs import backup
from es_operator.client.cluster import connect
from es_operator.repositories.jobs import repository
from es_operator.restore.jobs import recovery, restore
from tests.integration.es_releases.jobs import Cluster
from tests.support.ports import free_port

HOST = "127.0.0.1"
NOBODY = 65534  # the servers refuse to run as root
TIMEOUT_SECONDS = 300
RELEASES = ("elasticsearch-6.8.23", "elasticsearch-7.17.29", "elasticsearch-8.19.0", "opensearch-2.19.4")
WITH_MODULES = "opensearch-2.19.1"
"""conda-forge's build has the ingest, Painless and analysis modules, which Maven's lacks. It has no plugins."""


@cache
def java_installation():
    """Java 17, in a folder that every user can read. Of these releases, only Elasticsearch 8 starts on Java 25."""
    folder = tempfile.TemporaryDirectory()
    os.chmod(folder.name, 0o755)
    conda.create(Path(folder.name, "conda"), ["openjdk=17"])
    return folder


class Node:
    def __init__(self, release, folder):
        self.release = release
        self.port = free_port()
        self.transport_port = free_port()
        self.folder = folder
        self._command = install(self, folder)
        self._scratch = tempfile.mkdtemp(dir=folder)
        self._user = os.getuid() or NOBODY
        self._process = None

    def own(self, path):
        subprocess.run(["chown", "-R", str(self._user), path], check=True)

    def start(self, *, has_master=True):
        java = f"{java_installation().name}/conda/lib/jvm"
        options = "-Xms400m -Xmx400m -XX:TieredStopAtLevel=1"
        environment = {"PATH": os.environ["PATH"], "JAVA_HOME": java, "ES_JAVA_HOME": java}
        environment |= {"ES_JAVA_OPTS": options, "OPENSEARCH_JAVA_OPTS": options}
        environment |= {"ES_TMPDIR": self._scratch, "OPENSEARCH_TMPDIR": self._scratch}
        self.own(self.folder)
        self._process = subprocess.Popen(
            [self._command], cwd=self.folder, env=environment, user=self._user, start_new_session=True
        )
        eventually(lambda: responds(self, self._process, has_master), TIMEOUT_SECONDS, f"{self.release} to start")

    def kill(self):
        if self._process is not None and self._process.poll() is None:
            os.killpg(self._process.pid, signal.SIGKILL)
            self._process.wait()


def unpack(release, folder):
    product, version = release.split("-")
    if release == WITH_MODULES:
        # Copies, because `Node.own` would change the owner of hard links in the package cache.
        conda.create(folder / "conda", [f"{product}={version}"], "--no-deps", "--copy")
        (folder / "conda" / "libexec" / product).rename(folder / release)
        (folder / release / "plugins").mkdir()
        return
    pinned = (elasticsearch.ARCHIVES | opensearch.ARCHIVES)[version]
    group = f"org.{product}.distribution.{'zip' if version.startswith('6') else 'integ-test-zip'}"
    elasticsearch.extract(elasticsearch.downloaded(group, f"{product}:{version}", pinned), folder)


def install(node, folder):
    """Unpack and configure the server, and return its program."""
    product, version = node.release.split("-")
    unpack(node.release, folder)
    home = folder / node.release
    for module in (home / "modules").iterdir():
        if version.startswith("6") and module.name not in (
            *elasticsearch.MODULES_OF_6,
            "analysis-common",
            "lang-painless",
            "x-pack-ilm",
        ):
            shutil.rmtree(module)
    lines = (
        "discovery.type: single-node",
        f"network.host: {HOST}",
        f"http.port: {node.port}",
        f"transport.port: {node.transport_port}",
        f"path.repo: {folder / 'snapshots'}",
        "cluster.routing.allocation.disk.threshold_enabled: false",
        "xpack.security.enabled: false" if (home / "modules" / "x-pack-core").exists() else "",
    )
    (home / "config" / f"{product}.yml").write_text("\n".join(lines))
    (home / "config" / "log4j2.properties").write_text(elasticsearch.plain_logging())
    return home / "bin" / product


def responds(node, process, has_master):
    if process.poll() is not None:
        pytest.fail(f"{node.release} exited; see its output")
    url = f"http://{HOST}:{node.port}/_cluster/state/blocks{'' if has_master else '?local=true'}"
    try:
        with urllib.request.urlopen(url, timeout=60) as response:
            blocks = json.load(response)["blocks"]
            return State("global" not in blocks or not has_master, str(blocks))
    except urllib.error.HTTPError as error:
        with error:
            return State(error.code == 401, str(error))
    except OSError as error:
        return State(False, str(error))


@pytest.fixture(scope="module", params=RELEASES)
def node(request):
    with tempfile.TemporaryDirectory() as folder:
        node = Node(request.param, Path(folder))
        try:
            node.start()
            yield node
        finally:
            node.kill()


@pytest.fixture
async def cluster(node, monkeypatch):
    monkeypatch.setattr(recovery, "POLL_SECONDS", 0.1)
    monkeypatch.setattr(repository, "POLL_SECONDS", (0.1, 0.1))
    async with connect([ForwardedAddress(HOST, lambda _: (HOST, node.port))], None) as client:
        cluster = Cluster(node, client)
        monkeypatch.setattr(backup, "connect_when_ready", cluster.connected)
        monkeypatch.setattr(restore, "connect_when_ready", cluster.connected)
        await cluster.lose()
        yield cluster
