"""Lists and selectors, and what needs HTTP: pages and watches."""

import asyncio
from contextlib import aclosing

import msgspec
import pytest

from common.kube.codec import Bookmark, codec_for
from common.kube.errors import Gone, TooManyRequests
from common.kube.objects import ObjectMeta
from common.kube.resource import NAMESPACE, POD, SECRET
from tests.support.kube.contract.session import HOLD, POD_SPEC, WIDGET, version_of

DATA = {"k": "MQ=="}
SELECTED = {"labels": {"app": "db"}}


class View(msgspec.Struct):
    """The metadata of any object, and the payload of a Secret."""

    metadata: ObjectMeta
    data: dict[str, str] | None = None


def names(items):
    return [found.metadata.name for found in items]


async def first_event(kube, resource, since):
    """The API server starts the watch cache of a CRD at the first request, and refuses watches until it is filled."""
    while True:
        try:
            return await anext(kube.client.watch(resource, kube.namespace, View, since))
        except TooManyRequests:
            await kube.pause()


async def events(kube, since, count, **options):
    """Return the first events of a watch of Secrets."""
    received = []
    async with (
        asyncio.timeout(30),
        aclosing(kube.client.watch(SECRET, kube.namespace, View, since, **options)) as watch,
    ):
        while len(received) < count:
            if not isinstance(event := await anext(watch), Bookmark):
                received.append(event)
    return received


class Lists:
    async def test_label_selectors_and_order(self, kube):
        for name, labels in {"c": {}, "b": {"app": "web"}, "a": {"app": "db", "tier": "1"}}.items():
            await kube.create(SECRET, name, metadata={"labels": labels})
        expected = {
            "": "abc",
            "app=db": "a",
            "app==db": "a",
            "app!=db": "bc",
            "app": "ab",
            "!app": "c",
            "app in (db, web)": "ab",
            "app notin (db,other)": "bc",
            "app in (db,web),!tier": "b",
            "app=d": "",
        }
        for selector, selected in expected.items():
            items, _ = await kube.client.list_(SECRET, kube.namespace, View, selector)
            assert names(items) == list(selected), selector

    async def test_field_selectors(self, kube):
        await kube.create(POD, "a", spec=POD_SPEC)
        await kube.create(POD, "b", spec=POD_SPEC)
        expected = {
            "metadata.name=a": "a",
            "metadata.name!=a": "b",
            "metadata.name==b,status.phase=Pending": "b",
            "spec.nodeName=": "ab",
            "spec.nodeName=other": "",
        }
        for selector, selected in expected.items():
            assert names(await kube.client.select(POD, kube.namespace, View, selector)) == list(selected), selector

    async def test_metadata_only_list_has_no_payload(self, kube):
        await kube.create(SECRET, "x", metadata=SELECTED, data=DATA)
        for only_metadata, data in ((True, None), (False, DATA)):
            (found,), _ = await kube.client.list_(SECRET, kube.namespace, View, only_metadata=only_metadata)
            assert (found.metadata.labels, found.data) == (SELECTED["labels"], data)

    async def test_namespaces_are_listed_separately_or_together(self, kube):
        other = kube.within(await kube.create_cluster_scoped(NAMESPACE))
        for session in (kube, other):
            await session.create(SECRET, "x", metadata={"labels": {"test": other.namespace}})
        expected = {
            kube.namespace: [kube.namespace],
            None: sorted([kube.namespace, other.namespace]),
            "contract-absent": [],
        }
        for namespace, namespaces in expected.items():
            items, _ = await kube.client.list_(SECRET, namespace, View, f"test={other.namespace}")
            assert [found.metadata.namespace for found in items] == namespaces


class Streams:
    async def test_pages_show_the_state_at_the_first_page(self, kube):
        for name in "abc":
            await kube.create(SECRET, name)
        pages = kube.client.pages(SECRET, kube.namespace, codec_for(View), "", False, 2)
        first = await anext(pages)
        await kube.delete(SECRET, "c")
        await kube.create(SECRET, "d")
        (second,) = [page async for page in pages]
        assert (names(first.items), names(second.items)) == (["a", "b"], ["c"])
        assert second.resource_version == first.resource_version

    async def test_watch_reports_each_change_after_a_list_in_order(self, kube):
        other = kube.within(await kube.create_cluster_scoped(NAMESPACE))
        await kube.create(SECRET, "listed")
        _, since = await kube.client.list_(SECRET, kube.namespace, View)
        await other.create(SECRET, "elsewhere")
        written = [await kube.create(SECRET, "x"), await kube.patch(SECRET, "x", data=DATA)]
        await kube.patch(SECRET, "x", data=DATA)
        await kube.delete(SECRET, "x")
        received = await events(kube, since, 3)
        assert [event.type for event in received] == ["ADDED", "MODIFIED", "DELETED"]
        *versions, deleted = [event.object.metadata.resource_version for event in received]
        assert versions == list(map(version_of, written))
        assert int(deleted) > int(versions[-1])
        assert received[-1].object.data == DATA

    async def test_object_enters_and_leaves_a_selector(self, kube):
        since = version_of(await kube.create(SECRET, "x", data=DATA))
        await kube.create(SECRET, "unselected")
        await kube.patch(SECRET, "x", metadata=SELECTED)
        left = await kube.patch(SECRET, "x", metadata={"labels": None})
        added, deleted = await events(kube, since, 2, label_selector="app=db", only_metadata=True)
        assert (added.type, added.object.metadata.name, added.object.data) == ("ADDED", "x", None)
        assert (deleted.type, deleted.object.metadata.resource_version) == ("DELETED", version_of(left))

    async def test_deletion_with_a_finalizer_is_a_modification_first(self, kube):
        since = version_of(await kube.create(SECRET, "x", metadata={"finalizers": [HOLD]}))
        await kube.delete(SECRET, "x")
        await kube.patch(SECRET, "x", metadata={"finalizers": None})
        assert [event.type for event in await events(kube, since, 2)] == ["MODIFIED", "DELETED"]

    async def test_watch_from_a_compacted_version_is_gone(self, kube):
        with pytest.raises(Gone):
            await first_event(kube, WIDGET, since="1")
