"""What the operators keep of Secrets and ConfigMaps that are not theirs."""

import asyncio
import gc
from contextlib import asynccontextmanager
from types import FunctionType, MethodType, ModuleType
from urllib.parse import parse_qs, urlsplit

import pytest

from common.control.process.source import create_informers, live_world
from common.kube.objects import ObjectMeta
from common.kube.resource import SECRET
from es_operator.operator import OPERATOR as ELASTICSEARCH
from etcd_operator.operator import OPERATOR as ETCD
from prom_operator.operator import OPERATOR as PROMETHEUS
from tests.support.kube.api_server import ApiServer, failure, until

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
MARK = "not-needed"
USERS_OBJECTS = [
    pytest.param(operator, watch, id=f"{operator.name}-{watch.resource.plural}")
    for operator in (ETCD, ELASTICSEARCH, PROMETHEUS)
    for watch in operator.watches
    if watch.resource.plural in ("secrets", "configmaps") and watch.only_metadata
]


def unrelated(name):
    metadata = {
        "name": name,
        "namespace": "a",
        "labels": {"release": MARK},
        "annotations": {LAST_APPLIED: MARK, "kapp.k14s.io/original": MARK},
        "ownerReferences": [{"apiVersion": "v1", "kind": "Pod", "name": MARK, "uid": "1"}],
        "managedFields": [{"manager": MARK}],
    }
    return {"metadata": metadata}


@asynccontextmanager
async def informed(api, operator, watch):
    async with api.client() as client:
        world = live_world(operator, client)
        informer = next(i for i in create_informers(operator, client, world, [None]) if i.watch is watch)
        task = asyncio.create_task(informer.run())
        await until(api.watching.is_set)
        yield informer.store
        informer.stop()
        await task


def retained(root):
    found = {}
    pending = [root]
    while pending:
        item = pending.pop()
        if id(item) not in found and not isinstance(item, type | ModuleType | FunctionType | MethodType):
            found[id(item)] = item
            pending += gc.get_referents(item)
    return list(found.values())


@pytest.mark.parametrize(("operator", "watch"), USERS_OBJECTS)
async def test_only_the_identity_of_an_unrelated_object_is_retained(operator, watch):
    api = ApiServer()
    plural = watch.resource.plural
    await api.put(plural, unrelated("listed"))
    async with informed(api, operator, watch) as store:
        written = (await api.put(plural, unrelated("watched")))["metadata"]
        await until(lambda: len(store) == 2)
        assert [item for item in retained(store) if isinstance(item, str) and MARK in item] == []
        assert [item for item in retained(store) if isinstance(item, ObjectMeta)] == []
        cached = store.get("a", "watched").metadata
        assert (cached.uid, cached.resource_version) == (written["uid"], written["resourceVersion"])


@pytest.mark.parametrize(("operator", "watch"), USERS_OBJECTS)
async def test_a_list_is_read_in_small_pages_even_after_its_token_expires(operator, watch):
    api = ApiServer()
    for number in range(120):
        await api.put(watch.resource.plural, unrelated(f"s{number}"))
    api.on_page = lambda: api.answers.append(failure(410, "Expired")) if len(api.requests) == 1 else None
    async with informed(api, operator, watch) as store:
        assert len(store) == 120
    limits = [parse_qs(urlsplit(path).query).get("limit") for method, path in api.requests if method == "GET"]
    assert all(limit and int(limit[0]) <= 100 for limit in limits), limits


@pytest.mark.parametrize(("operator", "watch"), USERS_OBJECTS)
async def test_changes_to_a_users_object_are_reported_also_across_a_relist(operator, watch):
    api = ApiServer()
    plural = watch.resource.plural
    changes = []
    for name in ("edited", "deleted", "unchanged"):
        await api.put(plural, unrelated(name))
    async with informed(api, operator, watch) as store:
        store.on_change.append(lambda old, new: changes.append((old.metadata.name, new is not None)))
        await api.put(plural, unrelated("edited") | {"data": {"k": "MQ=="}})
        await until(lambda: changes)
        api.cut_watches()
        await api.remove(plural, "a", "deleted")
        api.compact()
        await until(lambda: len(store) == 2)
    assert changes == [("edited", True), ("deleted", False)]


@pytest.mark.parametrize("operator", [ETCD, ELASTICSEARCH], ids=lambda operator: operator.name)
@pytest.mark.parametrize("mark", ["managed-by", "label", "annotation"])
async def test_a_secret_of_triad_keeps_its_metadata_except_the_last_applied_copy(operator, mark):
    labels = {"managed-by": {"app.kubernetes.io/managed-by": operator.name}, "label": {"triad.dev/kind": "x"}}
    annotations = {"etcd.triad.dev/state" if mark == "annotation" else "note": "kept"}
    metadata = {"name": "own", "namespace": "a", "labels": labels.get(mark, {})}
    api = ApiServer()
    await api.put("secrets", {"metadata": metadata | {"annotations": annotations | {LAST_APPLIED: MARK}}})
    async with informed(api, operator, next(w for w in operator.watches if w.resource == SECRET)) as store:
        cached = store.get("a", "own").metadata
    assert (cached.labels, cached.annotations) == (metadata["labels"], annotations)
