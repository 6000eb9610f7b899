"""Runs the `triad plan` command against the in-memory Kubernetes of a scenario."""

import json
import re
from contextlib import contextmanager
from tempfile import NamedTemporaryFile
from types import SimpleNamespace
from unittest.mock import patch

import msgspec
from click.testing import CliRunner

from common.cli.api import Api
from common.cli.applications import applications
from common.cli.main import triad
from common.cli.session import Session
from common.kube.client import Client
from common.kube.resource import Resource
from common.kube.transport import JSON
from common.testing.kubernetes.documents import merged
from common.testing.kubernetes.transport import ACCESS, connect

_OBJECT_PATH = re.compile(r"/(?:api|apis/([^/]+))/([^/]+)(?:/namespaces/[^/]+)?/([^/]+)/([^/]+)")


class _FakeApi(Api):
    """Answers the only requests that the command makes without a Client: reads and dry runs."""

    def __init__(self, api):
        super().__init__(ACCESS, None)
        self._api = api

    def list_(self, resource, namespace, labels="", fields=""):
        return self._api.all(resource, namespace)

    def get(self, resource, namespace, name):
        return self._api.get(resource, name, namespace or "default")

    def create(self, resource, manifest, *, dry_run=False):
        assert dry_run
        return self._api.create(manifest, resource, dry_run=True)

    def request(self, method, path, body=None, *, query=None, content_type=JSON):
        group, version, plural, name = _OBJECT_PATH.fullmatch(path).groups("")
        resource = Resource(group, version, "", plural, namespaced=plural != "namespaces" and "/namespaces/" in path)
        found = self._api.require(resource, name)
        if method == "PATCH":
            assert query["dryRun"] == "All"
            found = self._api.apply(merged(found, body), "kubectl", dry_run=True)
        return msgspec.json.encode(found)


@contextmanager
def _connected(adapter):
    async def enter(client):
        return connect(client, adapter.api, "user")

    def route(tunnels, namespace, pod, port):
        return adapter.kubernetes.pods[pod].ip, port

    entry_point = SimpleNamespace(load=lambda: adapter.application)
    applications.cache_clear()
    with (
        patch("common.cli.applications._entry_points", lambda: [entry_point]),
        patch("common.cli.tunnel.Tunnels.route", route),
        patch.object(Client, "__aenter__", enter),
    ):
        try:
            yield
        finally:
            applications.cache_clear()


def run_plan(adapter, *flags, namespace="default"):
    """Return the result of `triad plan`."""
    session = Session()
    session.access = ACCESS
    session.api = _FakeApi(adapter.api)
    with _connected(adapter):
        return CliRunner().invoke(
            triad, ["plan", *(("--namespace", namespace) if namespace else ()), *flags], obj=session
        )


def plan_output(adapter, manifest, *flags):
    """Return the output of `triad plan` for a manifest of an existing resource."""
    with NamedTemporaryFile("w", suffix=".json") as file:
        json.dump(manifest, file)
        file.flush()
        result = run_plan(adapter, "-f", file.name, *flags)
    if not isinstance(result.exception, SystemExit | None):
        raise result.exception
    return result.stdout


def triad_plan(adapter, manifest):
    """Return the output of `triad plan -o json` for a manifest of an existing resource."""
    return json.loads(plan_output(adapter, manifest, "-o", "json"))
