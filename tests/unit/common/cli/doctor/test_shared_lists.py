"""The requests of `triad doctor` do not grow with the number of clusters."""

import pytest

from common.cli.doctor.shared_lists import with_shared_lists
from common.kube.errors import Forbidden
from common.kube.resource import POD, SECRET
from common.workload.names import INSTANCE_LABEL

PODS = [{"metadata": {"name": f"{name}-0", "labels": {INSTANCE_LABEL: name}}} for name in ("a", "b")]


class CountingApi:
    def __init__(self):
        self.selectors = []

    def list_(self, resource, namespace, labels, fields):
        self.selectors.append(labels)
        if resource == SECRET:
            raise Forbidden(403, "Forbidden", "cannot list secrets")
        return PODS


def test_each_cluster_gets_its_own_objects_from_one_request():
    api = CountingApi()
    shared = with_shared_lists(api)
    found = [shared.list_(POD, "shop", f"{INSTANCE_LABEL}={name},member") for name in ("a", "b", "c")]
    assert found == [PODS[:1], PODS[1:], []]
    assert shared.list_(POD, "shop") == PODS
    assert api.selectors == [f"{INSTANCE_LABEL},member", ""]


def test_each_cluster_learns_of_a_denial():
    api = CountingApi()
    shared = with_shared_lists(api)
    for _ in range(2):
        with pytest.raises(Forbidden):
            shared.list_(SECRET, "shop")
    assert len(api.selectors) == 1
