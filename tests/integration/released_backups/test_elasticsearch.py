"""A snapshot of each release gives a new cluster a data stream that takes writes and rolls over."""

import json
import random
import shutil
import subprocess
import tempfile
import time
import urllib.request
from pathlib import Path

import pytest

from common.text import timestamp
from deploy.local.images.repository_s3 import add_repository_s3
from tests.integration.es_releases.conftest import HOST, TIMEOUT_SECONDS, Node
from tests.support.relay import Relay
from tests.support.servers import ACCESS, SECRET
from tests.upgrade.release import RELEASES

pytestmark = pytest.mark.timeout(1200)

VERSION = "8.19.0"
CLIENT = "s3"
JOB_HOST = "127.{}.{}.{}".format(*random.choices(range(1, 255), k=3))
"""The programs always connect to port 9200, so each run relays that port on a loopback address of its own."""


def ask(node, method, path, body=None):
    data = None if body is None else json.dumps(body).encode()
    headers = {"Content-Type": "application/json"}
    request = urllib.request.Request(f"http://{HOST}:{node.port}{path}", data, headers, method=method)
    with urllib.request.urlopen(request, timeout=TIMEOUT_SECONDS) as response:
        return json.load(response)


def install_shop(node):
    ask(node, "PUT", "/_ingest/pipeline/orders", {"processors": []})
    template = {"settings": {"default_pipeline": "orders", "number_of_replicas": 0}}
    ask(node, "PUT", "/_index_template/orders", {"index_patterns": ["orders"], "data_stream": {}, "template": template})


def replace_with_new_cluster(node):
    node.kill()
    shutil.rmtree(node.folder / node.release / "data")
    node.start()


def write(node, order):
    ask(node, "POST", "/orders/_doc?refresh=true", {"@timestamp": 1, "order": order})


def add_s3_client(node):
    home = node.folder / node.release
    add_repository_s3(home, VERSION, node.folder)
    environment = {"PATH": "/usr/bin:/bin", "ES_JAVA_HOME": str(Path(shutil.which("java")).resolve().parents[1])}
    settings = (f"s3.client.{CLIENT}.access_key", f"s3.client.{CLIENT}.secret_key")
    command = [home / "bin/elasticsearch-keystore", "add", "--stdin", "--force", *settings]
    subprocess.run(command, input=f"{ACCESS}\n{SECRET}\n", text=True, env=environment, check=True)


@pytest.fixture(scope="module")
def node(releases):
    """A node that each release has saved."""
    with tempfile.TemporaryDirectory() as folder:
        node = Node(f"elasticsearch-{VERSION}", Path(folder))
        add_s3_client(node)
        with Relay(HOST, node.port, address=(JOB_HOST, 9200)):
            try:
                node.start()
                install_shop(node)
                write(node, "saved")
                for commit, programs in releases.items():
                    options = {"repository": commit, "base_path": f"{commit}/shop/old", "client": CLIENT}
                    options |= {"owner": f"{commit}/shop", "owner_uid": "old", "schedule": "nightly"}
                    programs.run("es_operator", "snapshot", host=JOB_HOST, **options)
                yield node
            finally:
                node.kill()


@pytest.mark.parametrize("commit", RELEASES)
def test_a_snapshot_is_recovered(commit, node, today):
    replace_with_new_cluster(node)
    options = {"below": f"{commit}/shop", "repository": f"restore-{commit}", "client": CLIENT, "global_state": True}
    today.run("es_operator", "restore", host=JOB_HOST, closed_since=timestamp(time.time()), **options)
    assert ask(node, "POST", "/orders/_rollover")["rolled_over"]
    write(node, "today")
    hits = ask(node, "GET", "/orders/_search")["hits"]["hits"]
    assert sorted(hit["_source"]["order"] for hit in hits) == ["saved", "today"]
