"""The scenarios of an ElasticsearchConfig on real nodes, as loopback processes. They need Java 17 and Maven."""

import os
import shutil
import signal
import subprocess
import tempfile
import urllib.request
import uuid
from pathlib import Path
from typing import NamedTuple

import pytest

from common.kube.address import ForwardedAddress
from deploy.install.waiting import State, eventually
from deploy.local.images import elasticsearch, opensearch
from es_operator.client.cluster import connect
from tests.support.es.config import config_for
from tests.support.es.config_api import COMPONENTS, PIPELINES, TEMPLATES
from tests.support.es.config_scenarios import ItemScenarios, TemplateScenarios, existing, settings, template
from tests.support.ports import free_port

HOST = "127.0.0.1"
NOBODY = 65534  # the servers refuse to run as root
TIMEOUT_SECONDS = 300
RELEASES = ("elasticsearch-6.8.23", "elasticsearch-7.17.29", "elasticsearch-8.19.0", "opensearch-2.19.4")
pytestmark = pytest.mark.timeout(1200)


class Node(NamedTuple):
    release: str
    port: int
    transport_port: int


def install(node, folder):
    """Unpack and configure the server, and return its program."""
    product, version = node.release.split("-")
    pinned = (elasticsearch.ARCHIVES | opensearch.ARCHIVES)[version]
    group = f"org.{product}.distribution.{'zip' if version.startswith('6') else 'integ-test-zip'}"
    elasticsearch.extract(elasticsearch.downloaded(group, f"{product}:{version}", pinned), folder)
    home = folder / node.release
    for module in (home / "modules").iterdir():
        if version.startswith("6") and module.name not in elasticsearch.MODULES_OF_6:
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


def responds(node, process):
    if process.poll() is not None:
        pytest.fail(f"{node.release} exited; see its output")
    try:
        with urllib.request.urlopen(f"http://{HOST}:{node.port}/_cluster/health?wait_for_status=green", timeout=60):
            return State(True, "")
    except OSError as error:
        return State(False, str(error))


@pytest.fixture(scope="module", params=RELEASES)
def node(request):
    node = Node(request.param, free_port(), free_port())
    java = str(Path(shutil.which("java")).resolve().parents[1])
    options = "-Xms400m -Xmx400m -XX:TieredStopAtLevel=1"
    environment = {"PATH": os.environ["PATH"], "JAVA_HOME": java, "ES_JAVA_HOME": java}
    environment |= {"ES_JAVA_OPTS": options, "OPENSEARCH_JAVA_OPTS": options}
    with tempfile.TemporaryDirectory() as folder:
        command = install(node, Path(folder))
        scratch = tempfile.mkdtemp(dir=folder)
        user = os.getuid() or NOBODY
        subprocess.run(["chown", "-R", str(user), folder], check=True)
        environment |= {"ES_TMPDIR": scratch, "OPENSEARCH_TMPDIR": scratch}
        with subprocess.Popen([command], cwd=folder, env=environment, user=user, start_new_session=True) as process:
            try:
                eventually(lambda: responds(node, process), TIMEOUT_SECONDS, f"{node.release} to start")
                yield node
            finally:
                if process.poll() is None:
                    os.killpg(process.pid, signal.SIGKILL)


class Server:
    def __init__(self, node, client):
        self.opensearch = node.release.startswith("opensearch")
        self.uuid = "one"
        self.transport_address = f"{HOST}:{node.transport_port}"
        self.send = client.send
        self.request = client.request
        self._snapshot = f"/_snapshot/test/{uuid.uuid4()}"

    async def snapshot(self):
        await self.request("PUT", "/_snapshot/test", {"type": "fs", "settings": {"location": "test"}})
        await self.request("PUT", f"{self._snapshot}?wait_for_completion=true", timeout=TIMEOUT_SECONDS)

    async def restore(self):
        path = f"{self._snapshot}/_restore?wait_for_completion=true"
        await self.request("POST", path, {"include_global_state": True}, TIMEOUT_SECONDS)


@pytest.fixture
async def server(node):
    async with connect([ForwardedAddress(HOST, lambda _: (HOST, node.port))], None) as client:
        for path in ("/_data_stream/", TEMPLATES, COMPONENTS, PIPELINES):
            await client.send("DELETE", f"{path}*")
        if leftovers := await settings(client):
            await client.request("PUT", "/_cluster/settings", {"persistent": dict.fromkeys(leftovers)})
        yield Server(node, client)


@pytest.fixture
def config(server, monkeypatch):
    return config_for(server, monkeypatch)


class TestItems(ItemScenarios):
    pass


@pytest.mark.parametrize("node", RELEASES[1:], indirect=True)
class TestTemplates(TemplateScenarios):
    pass


@pytest.mark.parametrize("node", RELEASES[-1:], indirect=True)
async def test_template_of_a_data_stream_can_be_renamed(config, server):
    """Of these distributions, only OpenSearch's has data streams."""
    await config.apply(indexTemplates={"orders": template(data_stream={})})
    await server.request("PUT", "/_data_stream/orders-eu", timeout=TIMEOUT_SECONDS)
    renamed = {"orders-v2": template(data_stream={}, priority=1)}
    assert await config.apply(indexTemplates=renamed) == {"spec.indexTemplates[orders]": "ItemRejected"}
    assert await config.apply(indexTemplates=renamed | {"orders": {"index_patterns": ["unused"]}}) == {}
    assert await config.apply(indexTemplates=renamed) == {}
    assert await existing(server, TEMPLATES, "orders", "orders-v2") == ["orders-v2"]
