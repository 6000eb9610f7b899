"""CRD registration at startup, against a real API server."""

from __future__ import annotations

import asyncio
import copy
import dataclasses
import json
import logging
from collections.abc import AsyncIterator
from typing import Any

import pytest

from common.kube.client import Client
from common.kube.config import load_client_config
from common.kube.errors import Forbidden
from common.kube.resource import CRD, Resource
from common.resources.crd import build_crd
from common.resources.register import RegistrationError, register
from tests.integration.resources.conftest import remove
from tests.support.kube.sample_types import KIND, OLD_KIND

OURS = build_crd([KIND, OLD_KIND])
NAME: str = OURS["metadata"]["name"]
MANAGER = "sample-operator"
RBAC = "rbac.authorization.k8s.io"
CLUSTER_ROLE = Resource(RBAC, "v1", "ClusterRole", "clusterroles", namespaced=False)
CLUSTER_ROLE_BINDING = Resource(RBAC, "v1", "ClusterRoleBinding", "clusterrolebindings", namespaced=False)


@pytest.fixture(autouse=True)
async def gone_afterwards(client: Client) -> Any:
    yield
    await remove(client, NAME)


async def live(client: Client, name: str = NAME) -> dict[str, Any]:
    raw = await client.get(CRD, None, name)
    assert raw is not None
    found: dict[str, Any] = json.loads(raw)
    return found


async def test_resource_can_be_created_as_soon_as_registration_returns(client: Client) -> None:
    await register(client, [OURS], MANAGER)
    manifest = {
        "apiVersion": "sample.triad.dev/v1", "kind": "Sample", "metadata": {"name": "a", "namespace": "default"},
        "spec": {"version": "3.6.1"},
    }  # fmt: skip
    assert await client.create(manifest, KIND.resource)


async def test_second_registration_writes_nothing(client: Client) -> None:
    await register(client, [OURS], MANAGER)
    before = await live(client)
    await register(client, [OURS], MANAGER)
    assert (await live(client))["metadata"] == before["metadata"]


async def test_two_replicas_may_start_at_once(client: Client) -> None:
    await asyncio.gather(*(register(client, [OURS], MANAGER) for _ in range(4)))
    assert (await live(client))["spec"]["versions"][0]["name"] == "v1"


async def test_older_crd_is_upgraded(client: Client) -> None:
    await register(client, [build_crd([KIND])], MANAGER)
    await register(client, [OURS], MANAGER)
    assert [v["name"] for v in (await live(client))["spec"]["versions"]] == ["v1", "v1beta1"]


async def test_manually_removed_part_of_a_crd_is_restored(client: Client) -> None:
    await register(client, [OURS], MANAGER)
    versions = (await live(client))["spec"]["versions"]
    del versions[0]["schema"]["openAPIV3Schema"]["properties"]["spec"]["properties"]["paused"]
    await client.merge_patch(CRD, None, NAME, {"spec": {"versions": versions}})
    await register(client, [OURS], MANAGER)
    spec = (await live(client))["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]
    assert "paused" in spec["properties"]


async def test_foreign_crd_is_not_changed(client: Client, caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.INFO, "common.resources.register")
    theirs = copy.deepcopy(build_crd([KIND]))
    del theirs["metadata"]["labels"]
    await client.create(theirs)
    before = await live(client)
    await register(client, [OURS], MANAGER)
    assert (await live(client))["metadata"]["generation"] == before["metadata"]["generation"]
    assert [record.message for record in caplog.records] == ["Skipping CRD update"]


async def test_crd_of_a_newer_operator_is_not_changed(client: Client) -> None:
    newer = build_crd([dataclasses.replace(KIND, revision=9), OLD_KIND])
    await register(client, [newer], MANAGER)
    before = await live(client)
    await register(client, [build_crd([KIND])], MANAGER)
    assert (await live(client))["metadata"] == before["metadata"]


async def test_terminating_crd_is_not_treated_as_installed(client: Client) -> None:
    await register(client, [OURS], MANAGER)
    await client.merge_patch(CRD, None, NAME, {"metadata": {"finalizers": ["triad.dev/test"]}})
    await client.delete(CRD, None, NAME)
    try:
        with pytest.raises(RegistrationError, match="is being deleted"):
            await register(client, [OURS], MANAGER)
    finally:
        await client.merge_patch(CRD, None, NAME, {"metadata": {"finalizers": None}})


async def may(client: Client, *verbs: str) -> None:
    """Grant the user `sample` exactly these verbs on CRDs."""
    named = {"apiVersion": f"{RBAC}/v1", "metadata": {"name": "sample-crds"}}
    rules = [{"apiGroups": [CRD.group], "resources": [CRD.plural], "verbs": list(verbs)}]
    user = {"kind": "User", "name": "sample", "apiGroup": RBAC}
    role = {"kind": "ClusterRole", "name": "sample-crds", "apiGroup": RBAC}
    await client.apply({**named, "kind": "ClusterRole", "rules": rules}, MANAGER, resource=CLUSTER_ROLE)
    bound = {**named, "kind": "ClusterRoleBinding", "subjects": [user], "roleRef": role}
    await client.apply(bound, MANAGER, resource=CLUSTER_ROLE_BINDING)


@pytest.fixture
async def restricted(client: Client, kubeconfig: str) -> AsyncIterator[Client]:
    """A client with the permissions of an operator that is limited to some namespaces."""
    access = load_client_config(kubeconfig)
    access.user = "sample"
    async with Client(access) as connection:
        yield connection
    await client.delete(CLUSTER_ROLE_BINDING, None, "sample-crds")
    await client.delete(CLUSTER_ROLE, None, "sample-crds")


async def test_crds_are_assumed_installed_without_read_permission(restricted: Client) -> None:
    await register(restricted, [OURS], MANAGER)


async def test_crds_stay_unchanged_without_update_permission(client: Client, restricted: Client) -> None:
    await register(client, [build_crd([KIND])], MANAGER)
    before = await live(client)
    await may(client, "get", "list", "watch")
    await until_allowed(restricted)
    await register(restricted, [OURS], MANAGER)
    assert (await live(client))["metadata"] == before["metadata"]


async def test_crds_must_exist_without_create_permission(client: Client, restricted: Client) -> None:
    await may(client, "get", "list", "watch")
    await until_allowed(restricted)
    with pytest.raises(Forbidden):
        await register(restricted, [OURS], MANAGER)


async def until_allowed(restricted: Client) -> None:
    """Wait until the authorizer, which has its own watch, has seen the new role."""
    async with asyncio.timeout(10):
        while True:
            try:
                await restricted.get(CRD, None, NAME)
            except Forbidden:
                await asyncio.sleep(0.02)
            else:
                return


async def test_name_conflict_is_reported(client: Client) -> None:
    await register(client, [OURS], MANAGER)
    same_kind = dataclasses.replace(KIND, resource=Resource("sample.triad.dev", "v1", "Sample", "specimens"))
    try:
        with pytest.raises(RegistrationError, match=r"specimens\.sample\.triad\.dev.*Sample"):
            await register(client, [build_crd([same_kind])], MANAGER)
    finally:
        await remove(client, "specimens.sample.triad.dev")
