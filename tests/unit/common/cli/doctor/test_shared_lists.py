"""The requests of `triad doctor` do not grow with the number of clusters."""

import pytest

from common.cli.doctor.survey import Namespace, Reads, Unreadable
from common.kube.errors import Forbidden
from common.kube.resource import CORE_EVENT, POD, SECRET
from common.workload.names import INSTANCE_LABEL

PODS = [{"metadata": {"name": f"{name}-0", "labels": {INSTANCE_LABEL: name}}} for name in ("a", "b")]
EVENTS = [
    {"metadata": {"name": name, "namespace": "shop"}, "involvedObject": {"uid": "u"}, "lastTimestamp": time}
    for name, time in (("b", "2026-01-01T00:00:02Z"), ("c", "2026-01-01T00:00:02Z"), ("a", "2026-01-01T00:00:01Z"))
]


class CountingApi:
    def __init__(self):
        self.selectors = []

    def list_(self, resource, namespace, labels="", fields=""):
        self.selectors.append(labels)
        if resource == SECRET:
            raise Forbidden(403, "Forbidden", "User cannot list secrets")
        return EVENTS if resource == CORE_EVENT else PODS


def test_each_cluster_gets_its_own_objects_from_one_request():
    api = CountingApi()
    shared = Reads(api, many_clusters=True).per_cluster_api
    found = [shared.list_(POD, "shop", f"{INSTANCE_LABEL}={name},member") for name in ("a", "b", "c")]
    assert found == [PODS[:1], PODS[1:], []]
    assert shared.list_(POD, "shop") == PODS
    assert api.selectors == [f"{INSTANCE_LABEL},member", ""]


def test_each_cluster_learns_of_a_denial():
    api = CountingApi()
    shared = Reads(api, many_clusters=True).per_cluster_api
    for _ in range(2):
        with pytest.raises(Forbidden):
            shared.list_(SECRET, "shop")
    assert len(api.selectors) == 1


def test_checks_and_clusters_share_one_request_and_its_denial():
    api = CountingApi()
    reads = Reads(api, many_clusters=True)
    assert len(reads.by_namespace(CORE_EVENT, "shop")["shop"]) == len(reads.per_cluster_api.list_(CORE_EVENT, "shop"))
    with pytest.raises(Unreadable, match="You may not list secrets"):
        reads.by_namespace(SECRET, "shop")
    with pytest.raises(Forbidden):
        reads.per_cluster_api.list_(SECRET, "shop")
    assert len(api.selectors) == 2


def test_events_of_an_object_are_newest_first_even_within_a_second():
    reads = Reads(CountingApi())
    reads.scope = "shop"
    events = Namespace(reads, "shop", []).events_of({"metadata": {"uid": "u"}})
    assert [event["metadata"]["name"] for event in events] == ["c", "b", "a"]
