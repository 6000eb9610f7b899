import asyncio

import pytest

from common.kube.objects import ObjectMeta, Pod
from common.kube.pod_timeout import pod_timeout
from common.kube.store import Store


def pod(name, uid, version):
    return Pod(metadata=ObjectMeta(namespace="default", name=name, uid=uid, resource_version=str(version)))


@pytest.mark.parametrize(
    ("name", "uid", "ends"), [("db-0", "successor", True), ("db-0", "old", False), ("db-1", "successor", False)]
)
async def test_request_ends_only_when_its_own_pod_is_replaced(name, uid, ends):
    pods = Store()
    pods.put(pod("db-0", "old", 1))
    pods.put(pod("db-1", "other", 1))

    async def request():
        async with pod_timeout(pods, "old", 3600):
            pods.put(pod(name, uid, 2))
            await asyncio.sleep(0.01)

    (result,) = await asyncio.gather(request(), return_exceptions=True)
    assert (isinstance(result, TimeoutError), pods.on_change) == (ends, [])
