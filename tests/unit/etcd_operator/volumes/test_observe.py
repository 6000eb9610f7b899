"""Local volumes whose node no longer exists."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.kube.errors import Forbidden
from common.kube.lookup import Lookup
from common.kube.objects import ObjectMeta, PersistentVolumeClaim, Pod, PodCondition, PodStatus, PVCSpec
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.observation import VolumeState
from etcd_operator.volumes.observe import UNSCHEDULABLE_TIMEOUT_SECONDS, find_stranded_pods
from tests.support.etcd.observations import cluster, next_actions, reasons

THEN = "2026-01-01T00:00:00Z"
NOW = 1_767_225_600.0 + UNSCHEDULABLE_TIMEOUT_SECONDS
CLAIM = PersistentVolumeClaim(metadata=ObjectMeta(name="data-db-1"), spec=PVCSpec(volume_name="pv-1"))


class Cluster(Lookup):
    """A Lookup with one volume and the existing nodes, keyed by `label in (values)`."""

    def __init__(self, affinity: list[dict[str, Any]] | None, *nodes: str, allowed: bool = True) -> None:
        terms = None if affinity is None else {"nodeSelectorTerms": [{"matchExpressions": [e]} for e in affinity]}
        spec = {} if terms is None else {"nodeAffinity": {"required": terms}}
        super().__init__(client=None)
        self.volume = {"metadata": {"name": "pv-1"}, "spec": spec}
        self.nodes = nodes
        self.allowed = allowed

    async def live(self, resource, namespace, name, type_):
        return msgspec.convert(self.volume, type_)

    async def live_list(self, resource, namespace, type_, label_selector=""):
        if not self.allowed:
            raise Forbidden(403, "Forbidden", "nodes")
        return [type_(metadata=ObjectMeta(name="node"))] if label_selector in self.nodes else []


def pod(reason: str = "PodScheduled", status: str = "False", deleted: str | None = None) -> Pod:
    condition = PodCondition(reason, status, "Unschedulable", "", THEN)
    return Pod(metadata=ObjectMeta(name="db-1", deletion_timestamp=deleted), status=PodStatus(conditions=(condition,)))


def on(key: str, *nodes: str, operator: str = "In") -> dict[str, Any]:
    return {"key": key, "operator": operator, "values": list(nodes)}


HOST = "kubernetes.io/hostname"
GONE = Cluster([on(HOST, "n1")], f"{HOST} in (n2)")


async def test_pod_is_stranded_if_the_node_of_its_volume_is_gone() -> None:
    assert await find_stranded_pods([pod()], [CLAIM], NOW, GONE) == ("db-1",)
    of_a_driver = Cluster([on("topology.topolvm.io/node", "n1")])
    assert await find_stranded_pods([pod()], [CLAIM], NOW, of_a_driver) == ("db-1",)


@pytest.mark.parametrize(
    "there",
    [
        Cluster([on(HOST, "n1")], f"{HOST} in (n1)"),  # the node is there, perhaps down
        Cluster([on("topology.kubernetes.io/zone", "z1")]),  # a zone without nodes may get some again
        Cluster([on(HOST, "n1"), on("topology.kubernetes.io/zone", "z1")]),
        Cluster([on(HOST, "n1", operator="NotIn")]),
        Cluster([]),
        Cluster(None),  # it can be used anywhere
        Cluster([on(HOST, "n1")], allowed=False),  # the lookup is forbidden
    ],
)
async def test_pod_is_not_stranded_if_its_volume_may_be_usable_again(there: Cluster) -> None:
    assert await find_stranded_pods([pod()], [CLAIM], NOW, there) == ()


async def test_running_terminating_or_briefly_pending_pod_is_not_stranded() -> None:
    assert await find_stranded_pods([pod(status="True")], [CLAIM], NOW, GONE) == ()
    assert await find_stranded_pods([pod(deleted=THEN)], [CLAIM], NOW, GONE) == ()
    assert await find_stranded_pods([pod()], [CLAIM], NOW - 1, GONE) == ()
    assert await find_stranded_pods([pod()], [], NOW, GONE) == ()
    assert await find_stranded_pods([pod()], [CLAIM], NOW, None) == ()


def with_stranded(members: str = "abc", **rest: Any) -> Observation:
    observed = cluster(members, down="b" + rest.pop("down", ""), **rest)
    lost = tuple(
        msgspec.structs.replace(m, volume=VolumeState.STRANDED) if m.pod == "db-1" else m for m in observed.members
    )
    return msgspec.structs.replace(observed, members=lost)


def test_a_stranded_member_is_replaced_like_one_that_lost_its_volume() -> None:
    assert next_actions(with_stranded()) == ["RemoveMember db-1"]
    assert reasons(with_stranded("abcde", down="cd"))[0] == "QuorumAtRisk"
