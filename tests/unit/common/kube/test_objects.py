"""Decoding real API server responses into projections."""

import msgspec

from common.kube.objects import ObjectMeta, Pod, shared_json


def test_pod_with_a_null_condition_time_is_decoded() -> None:
    sent = b"""{"metadata": {"name": "x"}, "status": {"conditions": [
        {"type": "example.com/gate", "status": "True", "lastProbeTime": null, "lastTransitionTime": null},
        {"type": "Ready", "status": "True", "lastProbeTime": null, "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}"""
    pod = msgspec.json.decode(sent, type=Pod)
    assert pod.ready
    assert [c.last_transition_time for c in pod.status.conditions] == [None, "2026-01-01T00:00:00Z"]


def _meta(name: str, **labels: str) -> ObjectMeta:
    owner = {"apiVersion": "v1", "kind": "Box", "name": "b", "uid": "u", "controller": True}
    sent = {"name": name, "namespace": "a", "labels": {"app": "etcd", **labels}, "ownerReferences": [owner]}
    return msgspec.json.decode(msgspec.json.encode(sent), type=ObjectMeta)


def test_equal_metadata_is_shared() -> None:
    one = _meta("one")
    other = _meta("other")
    assert one.labels is other.labels
    assert one.owner_references is other.owner_references
    assert one.namespace is other.namespace


def test_different_metadata_is_not_shared() -> None:
    one, other = (_meta(f"x-{n}", **{"statefulset.kubernetes.io/pod-name": f"x-{n}"}) for n in "01")
    assert (one.labels["statefulset.kubernetes.io/pod-name"], one.labels["app"]) == ("x-0", "etcd")
    assert other.labels["statefulset.kubernetes.io/pod-name"] == "x-1"
    assert _meta("y", zone="a").labels == {"app": "etcd", "zone": "a"}


def test_equal_annotations_are_shared_unless_they_are_large() -> None:
    def annotations(value: str) -> dict[str, str]:
        return ObjectMeta(name="x", annotations={"note": value}).annotations

    assert annotations("a") is annotations("a")
    assert annotations("b") == {"note": "b"}
    assert annotations("a" * 2000) is not annotations("a" * 2000)


def test_equal_statuses_share_their_text() -> None:
    sent = b'{"size": 3, "conditions": [{"message": "3 of 3 members are ready", "more": {"a": [[null]]}}]}'
    one, other = (shared_json(msgspec.json.decode(sent)) for _ in range(2))
    assert one == msgspec.json.decode(sent)
    assert one["conditions"][0]["message"] is other["conditions"][0]["message"]
