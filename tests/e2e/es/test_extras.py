"""Optional features: plugins, secure settings, volume expansion and parallel restarts."""

from __future__ import annotations

import base64
import io
import zipfile
from typing import Any

import pytest

from common.kube.quantity import to_bytes
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import SECRET, Bucket
from tests.e2e.es.conftest import SETTLED_WITHIN, Search
from tests.e2e.es.rest_client import RequestError

pytestmark = pytest.mark.long

ONE = {"name": "all", "count": 1}
DESCRIPTOR = "name=empty\ndescription=Nothing\nversion=1\nelasticsearch.version=8.19.0\njava.version=17\n"


def await_message(search: Search, condition: str, words: str) -> None:
    def state() -> State:
        message = search.condition(condition).get("message", "")
        return State(words in message, message)

    eventually(state, SETTLED_WITHIN, f"{condition}: {words}")


def put(search: Search, kind: str, name: str, **content: Any) -> None:
    search.cluster.apply({"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, **content}, search.namespace)


def uids(search: Search) -> set[str]:
    return {pod["metadata"]["uid"] for pod in search.pods().values()}


def empty_plugin() -> str:
    """Return a minimal installable plugin archive in base64."""
    jar = io.BytesIO()
    archive = io.BytesIO()
    with zipfile.ZipFile(jar, "w") as classes:
        classes.writestr("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\n")
    with zipfile.ZipFile(archive, "w") as plugin:
        plugin.writestr("stable-plugin-descriptor.properties", DESCRIPTOR)
        plugin.writestr("named_components.json", "{}")
        plugin.writestr("empty.jar", jar.getvalue())
    return base64.b64encode(archive.getvalue()).decode()


def test_plugins_are_installed_and_a_missing_one_is_reported_and_reverted(search: Search) -> None:
    put(search, "ConfigMap", "archives", binaryData={"empty.zip": empty_plugin()})
    pod = {
        "initContainers": [{"name": "plugins", "volumeMounts": [{"name": "archives", "mountPath": "/archives"}]}],
        "volumes": [{"name": "archives", "configMap": {"name": "archives"}}],
    }
    plugins = ["repository-s3", "file:///archives/empty.zip"]
    search.create({**ONE, "podTemplate": {"spec": pod}}, plugins=plugins)
    assert search.rest().ask("GET", "/_cat/plugins?format=json&h=component") == [{"component": "empty"}]
    search.edit(plugins=["nonesuch"])
    await_message(search, "ElasticsearchStarts", "the plugin nonesuch cannot be installed: ERROR")
    search.edit(plugins=plugins)
    search.settle()


def test_nodes_load_the_current_secure_settings(search: Search, bucket: Bucket) -> None:
    keys = (search.cluster.get("v1", "Secret", search.namespace, SECRET) or {})["data"]
    right = {f"s3.client.own.{name}_key": keys[f"{name}-key"] for name in ("access", "secret")}
    place = {"bucket": bucket.name, "endpoint": bucket.destination()["endpoint"], "path_style_access": True}
    repository = {"type": "s3", "settings": {**place, "client": "own"}}
    put(search, "Secret", "own", data=right | {"s3.client.own.secret_key": base64.b64encode(b"wrong").decode()})
    search.create(ONE, secureSettings=["own"])
    with pytest.raises(RequestError, match="repository_verification"):
        search.rest().ask("PUT", "/_snapshot/own", repository, timeout=60)
    before = uids(search)
    put(search, "Secret", "own", data=right)
    search.settle(lambda: before.isdisjoint(uids(search)))
    assert search.rest().ask("PUT", "/_snapshot/own", repository, timeout=60)["acknowledged"]


def test_full_volume_expands_up_to_max_size(search: Search) -> None:
    """The test lowers the watermark, so that it need not fill the volume."""
    storage = {"size": "256Mi", "maxSize": "500Mi", "whenDeleted": "Delete"}
    search.create({**ONE, "storage": storage}, config={"cluster.routing.allocation.disk.watermark.low": "0%"})
    await_message(search, "DisksHaveRoom", "Increase storage.maxSize")
    (claim,) = search.cluster.list_("v1", "PersistentVolumeClaim", search.namespace)
    assert to_bytes(claim["status"]["capacity"]["storage"]) == to_bytes("500Mi")


def test_the_nodes_of_a_zone_restart_together_while_a_client_indexes(search: Search) -> None:
    master = {"name": "m", "count": 1, "roles": ["master"]}
    data = {"name": "d", "count": 4, "roles": ["data"], "zones": ["a", "b"], "zonePlacement": "Preferred"}
    search.create(master, data, maxUnavailable=2)
    before = uids(search)
    ready = set[int]()

    def restarted() -> State:
        ready.add(len(search.ready()))
        return State(len(before & uids(search)) == 1, f"{search.ready()} are ready")

    with search.watched("together"):
        search.edit(master, {**data, "javaOptions": "-Dedit=1"})
        eventually(restarted, SETTLED_WITHIN)
        search.settle()
    assert min(ready) == 3


def test_an_unknown_secure_setting_keeps_no_node_down(search: Search) -> None:
    search.create({**ONE, "count": 2})
    untouched = uids(search)
    put(search, "Secret", "own", data={"no.such.setting": base64.b64encode(b"1").decode()})
    search.edit(secureSettings=["own"])
    await_message(search, "Degraded", "keep their previous secure settings")
    search.settle()
    assert len(untouched & uids(search)) == 1, "only the node that refused the setting has restarted"

    before = uids(search)
    search.kill(*search.pods())
    search.settle(lambda: before.isdisjoint(uids(search)))
    assert "unknown secure setting [no.such.setting]" in search.condition("Degraded")["message"]

    search.edit(secureSettings=[])
    search.settle(lambda: search.condition("Degraded")["status"] == "False")
