"""The operators and the larger libraries take long to import."""

import json
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import permutations

import pytest

from common.cli.applications import applications, applications_for
from common.kube.resource import SECRET
from tests.support.cli.imports import SCRIPT, modules_after, operator_modules
from tests.support.kube.kubeconfig import kubeconfig

UNUSED_LIBRARIES = {"aiohttp", "google.auth", "oauthlib", "pydantic", "requests"}
WHOLE_CLIENT = """
import sys
from common.cli.lazy_imports import defer_unused_imports
defer_unused_imports()
import common.cli.tunnel, kubernetes
print("\\0", *sys.modules)
assert kubernetes.config.new_client_from_config(sys.argv[1]).configuration.connection_pool_maxsize
assert callable(kubernetes.stream.stream) and callable(kubernetes.stream.ws_client.should_bypass_proxies)
"""


class NoObjects(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b'{"metadata": {}, "items": [], "resources": []}')


@pytest.fixture
def empty_cluster(tmp_path):
    with ThreadingHTTPServer(("127.0.0.1", 0), NoObjects) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        yield kubeconfig(tmp_path / "config", cluster={"server": f"http://127.0.0.1:{server.server_port}"})
        server.shutdown()


@pytest.mark.parametrize("arguments", [["--help"], ["status", "--help"], ["why", "--help"]], ids=" ".join)
def test_help_imports_no_operator(arguments):
    assert operator_modules(*arguments) == set()


@pytest.mark.parametrize(("command", "more"), [(["status"], {"asyncio"}), (["backups", "-A"], set())], ids=str)
def test_reading_the_api_imports_no_unused_library(empty_cluster, command, more):
    modules = modules_after(SCRIPT, f"--kubeconfig={empty_cluster}", *command)
    assert "kubernetes.client.rest" in modules
    assert modules & (UNUSED_LIBRARIES | more) == set()


def test_the_deferred_parts_of_the_official_client_still_work(empty_cluster):
    assert modules_after(WHOLE_CLIENT, empty_cluster) & UNUSED_LIBRARIES == set()


def test_plan_imports_only_the_operator_of_its_resources(tmp_path):
    cluster = {"apiVersion": "data.triad.dev/v1", "kind": "EtcdCluster", "metadata": {"name": "db"}}
    (tmp_path / "db.json").write_text(json.dumps({**cluster, "spec": {"version": "3.6.16"}}))
    modules = operator_modules("plan", "--offline", "-f", str(tmp_path / "db.json"))
    assert {module for module in modules if module.endswith(".operator")} == {"etcd_operator.operator"}


def test_an_operator_that_plan_skips_does_not_read_the_resource():
    assert applications_for([applications()[0].snapshot, SECRET]) == applications()
    for one, other in permutations(applications(), 2):
        operator = other.operator()
        read = {item.resource for item in (*operator.kinds, *operator.dependents, *operator.watches)}
        for kind in one.operator().kinds:
            assert other in applications_for([kind.resource]) or kind.resource not in read


def test_listing_snapshots_imports_no_etcd_client_and_no_templates():
    modules = modules_after("import sys, etcd_operator.backup.jobs.listing; print('\\0', *sys.modules)")
    assert modules & {"grpc", "jinja2", "yaml"} == set()
