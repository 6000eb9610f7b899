"""Which writes bring the kubelet objects up to date."""

from ipaddress import ip_address

import pytest
from msgspec.structs import replace

from common.kube.objects import ObjectMeta
from prom_operator.kubelet import objects
from prom_operator.kubelet.analyze import update, update_slices
from prom_operator.kubelet.observation import Node, kubelet_addresses
from prom_operator.settings import KubeletSettings

SETTINGS = KubeletSettings(namespace="kube-system", name="kubelet")
SERVICE = {"metadata": {"uid": "service"}, "spec": {"ipFamilies": ["IPv4", "IPv6"]}}


def addresses(**ips):
    nodes = (Node(ObjectMeta(name=name, uid=name), tuple(found.split())) for name, found in ips.items())
    return kubelet_addresses(nodes, prefer_external=False)[0]


def numbered(numbers):
    return addresses(**{f"n{number:05}": str(ip_address("10.0.0.1") + number) for number in numbers})


def stored(manifest, name="kubelet", **labels):
    """As an item of a list, which has no kind."""
    metadata = manifest["metadata"]
    metadata = metadata | {"name": name, "resourceVersion": "7", "labels": metadata["labels"] | labels}
    return {key: value for key, value in manifest.items() if key not in ("apiVersion", "kind")} | {"metadata": metadata}


def slices_for(found):
    return [stored(write.body, f"kubelet-{n}") for n, write in enumerate(update_slices(SETTINGS, found, SERVICE, []))]


def ips(manifest):
    return [ip for endpoint in manifest["endpoints"] for ip in endpoint["addresses"]]


@pytest.mark.parametrize(("families", "ip"), [(["IPv4", "IPv6"], "10.0.0.1"), (["IPv6", "IPv4"], "2001:db8::1")])
def test_endpoints_list_a_dual_stack_node_once(families, ip):
    found = addresses(a="2001:db8::1 10.0.0.1", b="10.0.0.2", c="2001:db8::3")
    (subset,) = objects.endpoints(SETTINGS, found, {"spec": {"ipFamilies": families}})["subsets"]
    assert [address["ip"] for address in subset["addresses"]] == [ip, "10.0.0.2", "2001:db8::3"]


def test_label_of_a_user_causes_no_write():
    desired = objects.service(SETTINGS)
    assert list(update(stored(desired, team="a"), desired)) == []


def test_last_node_is_removed_once():
    empty = objects.endpoints(SETTINGS, [], SERVICE)
    (write,) = update(stored(objects.endpoints(SETTINGS, numbered([1]), SERVICE)), empty)
    assert write.body["subsets"] == []
    assert write.body["metadata"]["resourceVersion"] == "7"
    assert list(update({"metadata": stored(empty)["metadata"]}, empty)) == []


def test_mirroring_resumes_when_the_slices_are_turned_off():
    before = objects.endpoints(replace(SETTINGS, endpoint_slices=True), numbered([1]), SERVICE)
    assert before["metadata"]["labels"][objects.SKIP_MIRROR] == "true"
    (write,) = update(stored(before), objects.endpoints(SETTINGS, numbered([1]), SERVICE))
    assert write.body["metadata"]["labels"][objects.SKIP_MIRROR] is None


def test_each_slice_has_one_family_and_each_address_one_slice():
    found = slices_for(addresses(a="10.0.0.1 2001:db8::1", b="10.0.0.1", c="10.0.0.3"))
    assert {item["addressType"]: ips(item) for item in found} == {
        "IPv4": ["10.0.0.1", "10.0.0.3"],
        "IPv6": ["2001:db8::1"],
    }


def test_replacing_one_of_5000_nodes_changes_one_slice():
    live = slices_for(numbered(range(5000)))
    assert [len(item["endpoints"]) for item in live] == [512] * 9 + [392]
    assert list(update_slices(SETTINGS, numbered(range(5000)), SERVICE, live)) == []
    (write,) = update_slices(SETTINGS, numbered(range(1, 5001)), SERVICE, live)
    assert write.live is live[0]
    assert ips(write.body) == [*ips(live[0])[1:], numbered([5000])[0].ip]


def test_slices_with_duplicates_or_without_nodes_are_deleted():
    live = [*slices_for(numbered([1])), *slices_for(numbered([1])), *slices_for(addresses(gone="2001:db8::1"))]
    writes = list(update_slices(SETTINGS, numbered([1]), SERVICE, live))
    assert [(write.live, write.body) for write in writes] == [(live[1], None), (live[2], None)]


def test_slices_follow_a_recreated_service():
    recreated = SERVICE | {"metadata": {"uid": "new"}}
    (write,) = update_slices(SETTINGS, numbered([1]), recreated, slices_for(numbered([1])))
    assert [owner["uid"] for owner in write.body["metadata"]["ownerReferences"]] == ["new"]
