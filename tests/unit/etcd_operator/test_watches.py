"""Which clusters are reconciled when a Secret is created, changed or deleted."""

from __future__ import annotations

from typing import Any

from common.control.key import Key
from common.control.operator import World
from common.kube.objects import Object, ObjectMeta
from common.kube.resource import SECRET
from common.resources.decode import decode
from etcd_operator.api import v1
from etcd_operator.operator import OPERATOR
from etcd_operator.watches import affected

KEY = Key(v1.KIND.key, "a", "db")
ENVIRONMENT = {"spec": {"containers": [{"name": "etcd", "envFrom": [{"secretRef": {"name": "token"}}]}]}}
GIVEN = {"mode": "Secrets", "peerSecret": "peer", "serverSecret": "server", "clientSecret": "client"}


def world(**spec: Any) -> World:
    there = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 1e9)
    put(there, 1, **spec)
    return there


def put(there: World, version: int, **spec: Any) -> None:
    metadata = {"name": "db", "namespace": "a", "uid": "u", "resourceVersion": str(version)}
    there.custom[v1.KIND.key].put(decode(v1.KIND, {"metadata": metadata, "spec": {"version": "3.6.16", **spec}}))


def comes(there: World, name: str, namespace: str = "a") -> list[Key]:
    return list(affected(SECRET, None, secret(name, namespace), there))


def changes(there: World, name: str) -> list[Key]:
    return list(affected(SECRET, secret(name), secret(name), there))


def secret(name: str, namespace: str = "a") -> Object:
    return Object(metadata=ObjectMeta(name=name, namespace=namespace))


def test_secret_that_pods_need_triggers_a_reconcile() -> None:
    there = world(podTemplate=ENVIRONMENT)
    assert comes(there, "token") == [KEY]
    assert comes(there, "token", namespace="b") == comes(there, "other") == []
    assert changes(there, "token") == []  # only the pods read its values


def test_secret_whose_values_are_used_triggers_a_reconcile() -> None:
    there = world(tls=GIVEN)
    assert comes(there, "server") == changes(there, "server") == [KEY]


def test_secret_references_follow_spec_edits() -> None:
    there = world(tls=GIVEN)
    assert changes(there, "server") == [KEY]
    put(there, 2, tls={**GIVEN, "serverSecret": "newer"})
    assert changes(there, "server") == []
    assert changes(there, "newer") == [KEY]


def test_deleted_cluster_references_no_secrets() -> None:
    there = world(tls=GIVEN)
    assert changes(there, "server") == [KEY]
    there.custom[v1.KIND.key].discard("a", "db")
    assert changes(there, "server") == []
