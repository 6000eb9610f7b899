"""Whether a PVC without a StorageClass would get a volume, if the API server does not say."""

import pytest

from common.features.volumes.default_class import provisions_by_default
from common.kube.errors import Forbidden
from common.kube.lookup import Lookup
from tests.support.kube.in_memory import client_of, new_api


def exceed_quota(_):
    raise Forbidden(403, "Forbidden", "exceeded quota")


@pytest.mark.parametrize("is_preview", [False, True])
@pytest.mark.parametrize("namespace", ["absent", "shop"])
async def test_only_a_preview_assumes_a_default_class(namespace, is_preview):
    api = new_api("shop")
    api.policies.append(exceed_quota)
    assert await provisions_by_default(namespace, "1Gi", Lookup(client_of(api)), is_preview=is_preview) is is_preview
