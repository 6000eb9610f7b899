"""Which resources are reconciled when a watched object changes."""

from __future__ import annotations

from typing import Any

import msgspec

from common.control.operator import World
from common.control.spec import accepted_spec
from common.kube.objects import Object, ObjectMeta
from common.kube.resource import NODE, SECRET
from common.workload.names import MANAGED_BY_LABEL
from es_operator.api import v1_snapshot
from es_operator.operator import OPERATOR
from es_operator.watches import affected_keys
from tests.support.es.observations import KINDS, resource, spec_of

USER = {"name": "app", "passwordSecret": {"name": "password"}}


def world(**specs: dict[str, Any]) -> World:
    found = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    for name, spec in specs.items():
        found.custom[KINDS["v1"].key].put(resource(spec, name=name))
    return found


def secret(name: str, **labels: str) -> Object:
    return Object(metadata=ObjectMeta(name=name, namespace="ns", labels=labels))


def names(observed: Object, caches: World, *, changed: bool = False) -> set[str]:
    return {key.name for key in affected_keys(SECRET, observed if changed else None, observed, caches)}


def test_secret_change_affects_the_clusters_that_reference_it() -> None:
    certificate = {"mode": "Secrets", "httpSecret": "cert"}
    caches = world(
        plain=spec_of(), users=spec_of(auth={"users": [USER]}), own=spec_of(tls=certificate),
        pulls=spec_of(imagePullSecrets=["registry"]),
    )  # fmt: skip
    for changed in (False, True):
        assert names(secret("password"), caches, changed=changed) == {"users"}
        assert names(secret("cert"), caches, changed=changed) == {"own"}
        assert names(secret("registry"), caches, changed=changed) == {"pulls"}
        assert names(secret("another"), caches, changed=changed) == set()
    assert names(secret("password", **{MANAGED_BY_LABEL: "es-operator"}), caches) == set()


def test_node_zone_change_affects_all_clusters() -> None:
    caches = world(a=spec_of(), b=spec_of())
    zoned = Object(metadata=ObjectMeta(name="n", labels={"topology.kubernetes.io/zone": "z"}))
    assert len(list(affected_keys(NODE, None, zoned, caches))) == 2
    assert list(affected_keys(NODE, zoned, zoned, caches)) == []


def test_new_secret_affects_pending_resources() -> None:
    caches = world()
    for phase in ("Pending", "Succeeded"):
        asked = resource(spec_of(), name=phase.lower())
        caches.custom[v1_snapshot.KIND.key].put(msgspec.structs.replace(asked, status={"phase": phase}))
    assert names(secret("s3"), caches) == {"pending"}


def test_a_secret_of_the_last_accepted_spec_matters_while_an_edit_is_rejected() -> None:
    accepted = accepted_spec.spec_to_store(resource(spec_of(auth={"users": [USER]})))
    rejected = {"type": "Accepted", "status": "False", "observedGeneration": 1}
    status = {accepted_spec.FIELD: accepted, "conditions": [rejected]}
    caches = world()
    caches.custom[KINDS["v1"].key].put(msgspec.structs.replace(resource(spec_of(version="latest")), status=status))
    assert names(secret("password"), caches) == {"c"}
