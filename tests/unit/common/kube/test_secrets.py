from __future__ import annotations

import base64
from typing import Any

from common.kube.objects import ObjectMeta
from common.kube.secrets import SecretCache, read_secret
from tests.support.kube.api_server import ApiServer


def secret(**values: str) -> dict[str, Any]:
    data = {k: base64.b64encode(v.encode()).decode() for k, v in values.items()}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s", "namespace": "a"}, "data": data}


def observed(put: dict[str, Any]) -> ObjectMeta:
    meta = put["metadata"]
    return ObjectMeta(name="s", namespace="a", uid=meta["uid"], resource_version=meta["resourceVersion"])


async def test_each_version_is_read_once() -> None:
    api = ApiServer()
    async with api.client() as client:
        values = SecretCache(client)
        first = await api.put("secrets", secret(password="one"))
        for _ in range(3):
            found = await values.read(observed(first))
            assert found is not None
            assert found.data == {"password": b"one"}
        assert len(api.requests) == 1
        second = await api.put("secrets", secret(password="two"))
        found = await values.read(observed(second))
        assert found is not None
        assert found.data == {"password": b"two"}
        assert await values.read(observed(first)) is found
        assert len(api.requests) == 2


async def test_recreated_secret_is_read_again() -> None:
    api = ApiServer()
    async with api.client() as client:
        values = SecretCache(client)
        await values.read(observed(await api.put("secrets", secret(password="one"))))
        await api.remove("secrets", "a", "s")
        gone = ObjectMeta(name="s", namespace="a", uid="later", resource_version="1")
        assert await values.read(gone) is None
        again = await api.put("secrets", secret(password="two"))
        assert await values.read(observed(again)) is not None


async def test_repr_hides_values() -> None:
    api = ApiServer()
    async with api.client() as client:
        await api.put("secrets", secret(password="s3cret"))
        found = await read_secret(client, "a", "s")
        assert found is not None
        assert "s3cret" not in repr(found) + str(found)
