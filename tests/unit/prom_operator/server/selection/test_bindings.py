"""The status of a monitor reports why it is skipped."""

import asyncio
from typing import Any

import msgspec

from common.control.key import Key
from common.kube.errors import Forbidden
from prom_operator.api.v1 import KIND
from prom_operator.config.errors import ResourceRef
from prom_operator.server.act import write_binding
from prom_operator.server.calls import WriteBindingStatus
from prom_operator.server.selection.bindings import BindingState, with_binding
from tests.support.prom.observations import EVERYTHING, Cluster, Manifest, pod_monitor, prometheus, service_monitor

WRONG = [{"port": "("}]


def binding_updates(cluster: Cluster) -> dict[ResourceRef, BindingState | None]:
    calls = [s.action for s in cluster.plan().steps if isinstance(s.action, WriteBindingStatus)]
    return dict(calls[0].verdicts) if calls else {}


def put_with_binding(cluster: Cluster, monitor: Manifest, state: BindingState) -> None:
    """Store the monitor with this binding already in its status."""
    key = Key(KIND.key, "default", "p")
    status = {"bindings": with_binding(key, state, [], 1, "now")}
    cluster.put({**monitor, "status": status})


def test_invalid_monitor_is_reported_once() -> None:
    cluster = Cluster(prometheus(**EVERYTHING), service_monitor("wrong", WRONG), service_monitor("right"))
    ((ref, state),) = binding_updates(cluster).items()
    assert ref == ResourceRef("ServiceMonitor", "default", "wrong")
    assert state is not None
    assert (state.accepted, state.reason) == (False, "InvalidRelabeling")
    put_with_binding(cluster, service_monitor("wrong", WRONG), state)
    assert binding_updates(cluster) == {}


def test_fixed_monitor_is_reported_as_accepted() -> None:
    cluster = Cluster(prometheus(**EVERYTHING))
    put_with_binding(cluster, pod_monitor("m"), BindingState(False, "InvalidRelabeling", "x"))
    assert binding_updates(cluster) == {ResourceRef("PodMonitor", "default", "m"): BindingState(True)}
    put_with_binding(cluster, pod_monitor("m"), BindingState(True))
    assert binding_updates(cluster) == {}


def test_binding_is_removed_from_a_deselected_monitor() -> None:
    cluster = Cluster(prometheus(podMonitorSelector={"matchLabels": {"a": "b"}}))
    put_with_binding(cluster, pod_monitor("m"), BindingState(True))
    assert binding_updates(cluster) == {ResourceRef("PodMonitor", "default", "m"): None}


class Locked:
    """A client that is forbidden to write monitors until a test allows it."""

    open = False

    async def get_as(self, resource: Any, namespace: str, name: str, type_: Any) -> Any:
        return msgspec.convert({"metadata": {"name": name, "namespace": namespace}}, type_)

    async def merge_patch(self, *_: Any) -> None:
        if not self.open:
            raise Forbidden(403, "Forbidden", "denied by a policy")

    async def create(self, _: Any) -> None:
        """Accept an event."""


def test_forbidden_status_write_does_not_block_the_reconcile() -> None:
    """Otherwise every reconcile of the Prometheus would fail, and its own status would go stale."""
    cluster = Cluster(prometheus(**EVERYTHING), service_monitor("wrong", WRONG))
    ((ref, state),) = binding_updates(cluster).items()
    client: Any = Locked()
    asyncio.run(write_binding(Key(KIND.key, "default", "p"), ref, state, client, cluster.cache, 0.0))
    assert binding_updates(cluster) == {}


def test_binding_is_written_once_after_access_is_granted() -> None:
    """A binding left in the cache would be removed repeatedly once the monitor is deselected."""
    cluster = Cluster(prometheus(**EVERYTHING), service_monitor("wrong", WRONG))
    ((ref, state),) = binding_updates(cluster).items()
    client: Any = Locked()
    key = Key(KIND.key, "default", "p")
    asyncio.run(write_binding(key, ref, state, client, cluster.cache, 0.0))
    client.open = True
    cluster.put(prometheus())
    assert binding_updates(cluster) == {ref: None}
    asyncio.run(write_binding(key, ref, None, client, cluster.cache, 0.0))
    assert binding_updates(cluster) == {}


def test_bindings_of_other_servers_are_kept() -> None:
    other: dict[str, Any] = {
        "group": "monitoring.coreos.com",
        "resource": "prometheuses",
        "namespace": "x",
        "name": "p",
    }
    key = Key(KIND.key, "default", "p")
    result = with_binding(key, BindingState(False, "R", "m"), [other], 3, "now")
    assert result[0] == other
    assert result[1]["conditions"][0]["message"] == "m"
    assert with_binding(key, None, result, 3, "now") == [other]


def test_cause_stays_until_the_monitor_is_checked_again() -> None:
    cluster = Cluster(prometheus(**EVERYTHING))
    put_with_binding(cluster, pod_monitor("m"), BindingState(True, "PortNotFound", "x"))
    assert binding_updates(cluster) == {}
