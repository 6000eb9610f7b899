"""Server-side apply against a real API server, whose normalization must not count as drift."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import msgspec
import pytest
import yaml

from common.kube.apply import Applier
from common.kube.client import Client
from common.kube.codec import codec_for
from common.kube.compare import differences, with_applied_hash
from common.kube.errors import Invalid
from common.kube.objects import RawObject
from common.kube.resource import CONFIG_MAP, SECRET, resource_of
from common.kube.store import Store

Json = dict[str, Any]
MANIFESTS: list[Json] = list(yaml.safe_load_all((Path(__file__).parent / "manifests.yaml").read_text()))


def in_namespace(manifest: Json, namespace: str) -> Json:
    return manifest | {"metadata": manifest["metadata"] | {"namespace": namespace}}


def config_map(namespace: str, **data: str) -> Json:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "x", "namespace": namespace}, "data": data}


def body_store() -> Store[Any]:
    store: Store[Any] = Store()
    store.decode = codec_for(RawObject).decode
    return store


def writes(requests: list[tuple[str, str]]) -> int:
    return sum(method == "PATCH" for method, _ in requests)


@pytest.mark.parametrize("manifest", MANIFESTS, ids=lambda m: f"{m['kind']}-{m['metadata']['name']}")
async def test_applied_objects_match_the_desired_state(client: Client, namespace: str, manifest: Json) -> None:
    desired = with_applied_hash(in_namespace(manifest, namespace))
    await client.apply(desired, "test")
    live = await client.get_as(resource_of(manifest), namespace, manifest["metadata"]["name"], RawObject)
    assert list(differences(desired, live)) == []


async def test_second_reconcile_makes_no_request(
    client: Client, namespace: str, requests: list[tuple[str, str]]
) -> None:
    stores = {resource_of(m): body_store() for m in MANIFESTS}
    applier = Applier(client, "test", stores)
    for manifest in MANIFESTS:
        assert await applier.apply(in_namespace(manifest, namespace))
    requests.clear()
    for manifest in MANIFESTS:
        assert not applier.needed(in_namespace(manifest, namespace))
        assert not await applier.apply(in_namespace(manifest, namespace))
    assert requests == []


async def test_repeated_apply_keeps_the_resource_version(client: Client, namespace: str) -> None:
    """An unnecessary apply, such as one after a restart, must not trigger anything.

    For objects whose status a controller writes meanwhile, the generation is compared.
    """
    for manifest in MANIFESTS:
        desired = with_applied_hash(in_namespace(manifest, namespace))
        first, again = [msgspec.json.decode(await client.apply(desired, "test"), type=RawObject) for _ in range(2)]
        assert first.metadata.generation == again.metadata.generation, manifest["kind"]
        if not first.metadata.generation and manifest["kind"] != "PersistentVolumeClaim":
            assert first.metadata.resource_version == again.metadata.resource_version, manifest["kind"]


async def test_field_that_is_no_longer_desired_is_removed(client: Client, namespace: str) -> None:
    applier = Applier(client, "test", {})
    await applier.apply(config_map(namespace, a="1", b="2"))
    await applier.apply(config_map(namespace, a="1"))
    live = msgspec.json.decode(await client.get(CONFIG_MAP, namespace, "x") or b"")
    assert live["data"] == {"a": "1"}


async def test_string_data_key_that_is_no_longer_desired_is_removed(client: Client, namespace: str) -> None:
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "x", "namespace": namespace}}
    applier = Applier(client, "test", {})
    await applier.apply({**secret, "stringData": {"a": "1", "b": "2"}})
    await applier.apply({**secret, "stringData": {"a": "1"}})
    live = msgspec.json.decode(await client.get(SECRET, namespace, "x") or b"")
    assert live["data"] == {"a": "MQ=="}


async def test_foreign_additions_are_kept_and_foreign_changes_are_reverted(client: Client, namespace: str) -> None:
    applier = Applier(client, "test", {}, clock=iter(range(0, 10**6, 1000)).__next__)
    await applier.apply(config_map(namespace, a="1"))
    patch = {"metadata": {"labels": {"theirs": "yes"}}, "data": {"theirs": "yes"}}
    await client.merge_patch(CONFIG_MAP, namespace, "x", patch)
    assert not await applier.apply(config_map(namespace, a="1"))
    await client.merge_patch(CONFIG_MAP, namespace, "x", {"data": {"a": "2"}})
    assert await applier.apply(config_map(namespace, a="1"))
    live = msgspec.json.decode(await client.get(CONFIG_MAP, namespace, "x") or b"")
    assert live["data"] == {"a": "1", "theirs": "yes"}
    assert live["metadata"]["labels"] == {"theirs": "yes"}


async def test_an_immutable_field_is_invalid(client: Client, namespace: str) -> None:
    manifest = next(m for m in MANIFESTS if m["kind"] == "StatefulSet")
    desired = in_namespace(manifest, namespace)
    await client.apply(desired, "test")
    with pytest.raises(Invalid, match="updates to statefulset spec"):
        await client.apply({**desired, "spec": desired["spec"] | {"serviceName": "another"}}, "test")


async def test_rejected_secret_is_not_quoted(client: Client, namespace: str) -> None:
    manifest = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": "x", "namespace": namespace},
        "type": "kubernetes.io/tls",
        "data": {"tls.crt": "not*base64-s3cret"},
    }
    with pytest.raises(Exception) as raised:
        await client.apply(manifest, "test")
    assert "s3cret" not in repr(raised.value)
    assert raised.value.__cause__ is None
