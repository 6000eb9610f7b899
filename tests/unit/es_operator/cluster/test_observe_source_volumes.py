"""A cluster that is restored from another one gets volumes as large as that one's have grown."""

import msgspec
import pytest

from common.control.plan import Apply
from common.kube.objects import PersistentVolumeClaim
from common.kube.resource import PVC
from es_operator.api import v1
from es_operator.workload.names import GROUP_LABEL, cluster_labels
from tests.support.es.observations import new, node_set, spec_of
from tests.unit.es_operator.restore.test_controller import FakeCaches

GIB = 1 << 30


@pytest.mark.parametrize(("limit", "size"), [("100Gi", str(30 * GIB)), ("20Gi", str(20 * GIB)), (None, "10Gi")])
async def test_new_volumes_follow_the_source_up_to_their_limit(limit, size):
    caches = FakeCaches()
    caches.cluster("old")
    old = new(name="old")
    labels = cluster_labels(old.key, old.layout) | {GROUP_LABEL: "old-es-all"}
    pvc = {
        "metadata": {"name": "data-old-es-all-0", "namespace": "ns", "labels": labels},
        "spec": {"resources": {"requests": {"storage": "30Gi"}}},
    }
    caches.world.store(PVC).put(msgspec.convert(pvc, PersistentVolumeClaim))
    spec = spec_of(node_set(storage={"maxSize": limit}), restoreFrom={"clusterName": "old"})
    plan = await caches.plan(caches.add(v1.KIND, "c", spec))
    applied = (step.action.object for step in plan.steps if isinstance(step.action, Apply))
    (stateful_set,) = (found for found in applied if found["kind"] == "StatefulSet")
    assert stateful_set["spec"]["volumeClaimTemplates"][0]["spec"]["resources"]["requests"]["storage"] == size
