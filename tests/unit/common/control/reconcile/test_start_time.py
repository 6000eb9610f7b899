"""Only a start from nothing says how long a recovery has to wait for its cluster."""

import json

import msgspec
import pytest

from common.control.reconcile.start_time import start_annotation
from common.keys.core_keys import INVENTORY, START_SECONDS
from common.kube.objects import Object
from common.resources.decode import decode
from etcd_operator.api.v1 import KIND
from tests.support.recoverability import NOW, ago, condition


def cluster(*conditions, inventory_uid=None):
    inventory = {INVENTORY: json.dumps({"name": "db", "uid": inventory_uid, "objects": {}})} if inventory_uid else {}
    metadata = {"name": "db", "uid": "own", "creationTimestamp": ago("30s"), "annotations": inventory}
    status = {"conditions": list(map(condition, conditions))}
    return decode(KIND, {"metadata": metadata, "spec": {"version": "3.6.16"}, "status": status})


@pytest.mark.parametrize(
    ("found", "pod_ages", "expected"),
    [
        pytest.param(cluster("Available=False"), ["30s", "10s"], "30", id="new"),
        pytest.param(cluster(inventory_uid="exported"), ["10s"], "30", id="imported"),
        pytest.param(cluster("Available=False", inventory_uid="own"), ["10s"], None, id="after an outage"),
        pytest.param(cluster("Available=True"), ["10s"], None, id="from a release without inventories"),
        pytest.param(cluster(), ["10s", "2d"], None, id="adopted pods"),
        pytest.param(cluster(), [], None, id="no pods"),
    ],
)
def test_what_counts_as_a_start(found, pod_ages, expected):
    pods = [msgspec.convert({"metadata": {"name": "db", "creationTimestamp": ago(age)}}, Object) for age in pod_ages]
    assert start_annotation(found, pods, NOW).get(START_SECONDS) == expected
