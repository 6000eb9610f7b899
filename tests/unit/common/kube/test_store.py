from __future__ import annotations

from msgspec import Raw

from common.kube.objects import Object, ObjectMeta, RawObject
from common.kube.store import Store


def observed(name: str, version: int, namespace: str = "a", cluster: str = "") -> Object:
    labels = {"cluster": cluster} if cluster else {}
    return Object(metadata=ObjectMeta(name=name, namespace=namespace, resource_version=str(version), labels=labels))


def by_cluster(obj: Object) -> str | None:
    return obj.metadata.labels.get("cluster")


def changes(store: Store[Object]) -> list[tuple[str, str]]:
    reported: list[tuple[str, str]] = []

    def version(obj: Object | None) -> str:
        return "" if obj is None else obj.metadata.resource_version

    store.on_change.append(lambda old, new: reported.append((version(old), version(new))))
    return reported


def test_older_version_never_replaces_a_newer_one() -> None:
    store: Store[Object] = Store()
    assert store.put(observed("x", 10))
    assert not store.put(observed("x", 9))
    found = store.get("a", "x")
    assert found is not None and found.metadata.resource_version == "10"


def test_versions_are_compared_numerically() -> None:
    store: Store[Object] = Store()
    store.put(observed("x", 9))
    assert store.put(observed("x", 10))


def test_write_response_and_its_event_report_one_change() -> None:
    store: Store[Object] = Store()
    reported = changes(store)
    store.put(observed("x", 5))
    store.put(observed("x", 7))  # the response to the write
    store.put(observed("x", 7))  # its event
    assert reported == [("", "5"), ("5", "7")]


def test_late_response_does_not_restore_a_deleted_object() -> None:
    store: Store[Object] = Store()
    store.put(observed("x", 5))
    store.discard("a", "x", "8")
    assert not store.put(observed("x", 7))
    assert store.get("a", "x") is None
    assert store.put(observed("x", 9))


def test_late_deletion_does_not_remove_a_recreated_object() -> None:
    store: Store[Object] = Store()
    store.put(observed("x", 9))
    assert not store.discard("a", "x", "8")
    assert store.get("a", "x") is not None


def test_deleting_an_unknown_object_reports_no_change() -> None:
    store: Store[Object] = Store()
    reported = changes(store)
    assert not store.discard("a", "x", "8")
    assert reported == []


def test_objects_without_a_version_replace_each_other() -> None:
    store: Store[Object] = Store()
    first = Object(metadata=ObjectMeta(name="x"))
    second = Object(metadata=ObjectMeta(name="x"))
    store.put(first)
    store.put(second)
    assert store.get("", "x") is second


def test_the_index_follows_every_change_and_is_sorted_by_name() -> None:
    store: Store[Object] = Store(by_cluster)
    for name in ("c", "a", "b"):
        store.put(observed(name, 1, cluster="one"))
    assert [o.metadata.name for o in store.of("one")] == ["a", "b", "c"]
    store.put(observed("b", 2, cluster="two"))
    store.discard("a", "c", "3")
    store.put(observed("d", 4))
    assert [o.metadata.name for o in store.of("one")] == ["a"]
    assert [o.metadata.name for o in store.of("two")] == ["b"]
    assert store.of("three") == []
    assert len(store) == 3


def test_failing_listener_does_not_affect_others() -> None:
    store: Store[Object] = Store()

    def broken(old: Object | None, new: Object | None) -> None:
        raise RuntimeError("broken")

    store.on_change.append(broken)
    reported = changes(store)
    store.put(observed("x", 1))
    assert reported == [("", "1")]


def test_tombstones_are_limited() -> None:
    store: Store[Object] = Store()
    for number in range(3000):
        store.discard("a", f"x{number}", str(number + 1))
    assert len(store._tombstones) == 1024


def test_versions_of_an_object_share_the_fields_that_did_not_change() -> None:
    def version(number: int, data: bytes) -> RawObject:
        return RawObject(metadata=observed("x", number).metadata, spec=Raw(bytearray(b"[1]")), data=Raw(data))

    store: Store[RawObject] = Store()
    old = version(1, b"1")
    new = version(2, b"2")
    store.put(old)
    store.put(new)
    assert new.spec is old.spec
    assert (bytes(old.data), bytes(new.data)) == (b"1", b"2")
