"""Whether a PVC without a StorageClass would get a volume, if the API server does not say."""

import pytest

from common.kube.errors import Forbidden, NotFound
from common.kube.lookup import Lookup
from common.workload.default_class import provisions_by_default


class Api:
    def __init__(self, error):
        self.error = error

    async def apply(self, manifest, field_manager, dry_run):
        raise self.error


@pytest.mark.parametrize("is_preview", [False, True])
@pytest.mark.parametrize(
    "error", [NotFound(404, "NotFound", 'namespaces "shop" not found'), Forbidden(403, "Forbidden", "exceeded quota")]
)
async def test_only_a_preview_assumes_a_default_class(error, is_preview):
    assert await provisions_by_default("shop", "1Gi", Lookup(Api(error)), is_preview=is_preview) is is_preview
