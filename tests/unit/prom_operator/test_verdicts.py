"""Who wrote a monitor learns from the monitor why it is left out."""

import asyncio
from typing import Any

import msgspec

from common.control.operator import Key
from common.kube.errors import Forbidden
from prom_operator.api.v1 import KIND
from prom_operator.calls import TellVerdicts
from prom_operator.configuration.left_out import Who
from prom_operator.tell import tell
from prom_operator.verdicts import Verdict, bindings_with
from tests.support.prom.observations import EVERYTHING, Cluster, Manifest, pod_monitor, prometheus, service_monitor

WRONG = [{"port": "("}]


def told(cluster: Cluster) -> dict[Who, Verdict | None]:
    calls = [s.action for s in cluster.plan().steps if isinstance(s.action, TellVerdicts)]
    return dict(calls[0].verdicts) if calls else {}


def knowing(cluster: Cluster, monitor: Manifest, verdict: Verdict) -> None:
    """The monitor's status says so already."""
    key = Key(KIND.key, "default", "p")
    status = {"bindings": bindings_with(key, verdict, [], 1, "now")}
    cluster.put({**monitor, "status": status})


def test_a_wrong_monitor_is_told_once() -> None:
    cluster = Cluster(prometheus(**EVERYTHING), service_monitor("wrong", WRONG), service_monitor("right"))
    ((who, verdict),) = told(cluster).items()
    assert who == Who("ServiceMonitor", "default", "wrong")
    assert verdict is not None
    assert (verdict.accepted, verdict.reason) == (False, "InvalidRelabeling")
    knowing(cluster, service_monitor("wrong", WRONG), verdict)
    assert told(cluster) == {}


def test_a_mended_monitor_is_told_so() -> None:
    cluster = Cluster(prometheus(**EVERYTHING))
    knowing(cluster, pod_monitor("m"), Verdict(False, "InvalidRelabeling", "x"))
    assert told(cluster) == {Who("PodMonitor", "default", "m"): Verdict(True)}
    knowing(cluster, pod_monitor("m"), Verdict(True))
    assert told(cluster) == {}


def test_the_word_is_taken_back_where_it_is_no_longer_selected() -> None:
    cluster = Cluster(prometheus(podMonitorSelector={"matchLabels": {"a": "b"}}))
    knowing(cluster, pod_monitor("m"), Verdict(True))
    assert told(cluster) == {Who("PodMonitor", "default", "m"): None}


class Locked:
    """Monitors that nobody may write to, until that is allowed."""

    open = False

    async def get_as(self, resource: Any, namespace: str, name: str, type_: Any) -> Any:
        return msgspec.convert({"metadata": {"name": name, "namespace": namespace}}, type_)

    async def merge_patch(self, *_: Any) -> None:
        if not self.open:
            raise Forbidden(403, "Forbidden", "a policy says no")

    async def create(self, _: Any) -> None:
        """An event."""


def test_one_that_cannot_be_told_holds_nothing_up() -> None:
    """Else every look at its Prometheus would fail, and the status of that would never tell anything again."""
    cluster = Cluster(prometheus(**EVERYTHING), service_monitor("wrong", WRONG))
    ((who, verdict),) = told(cluster).items()
    client: Any = Locked()
    asyncio.run(tell(Key(KIND.key, "default", "p"), who, verdict, client, cluster.reads, 0.0))
    assert told(cluster) == {}


def test_one_that_can_be_told_at_last_is_told_once() -> None:
    """What was remembered meanwhile would be taken back again and again once it is no longer selected."""
    cluster = Cluster(prometheus(**EVERYTHING), service_monitor("wrong", WRONG))
    ((who, verdict),) = told(cluster).items()
    client: Any = Locked()
    key = Key(KIND.key, "default", "p")
    asyncio.run(tell(key, who, verdict, client, cluster.reads, 0.0))
    client.open = True
    cluster.put(prometheus())
    assert told(cluster) == {who: None}
    asyncio.run(tell(key, who, None, client, cluster.reads, 0.0))
    assert told(cluster) == {}


def test_what_others_say_stays() -> None:
    other: dict[str, Any] = {
        "group": "monitoring.coreos.com",
        "resource": "prometheuses",
        "namespace": "x",
        "name": "p",
    }
    key = Key(KIND.key, "default", "p")
    said = bindings_with(key, Verdict(False, "R", "m"), [other], 3, "now")
    assert said[0] == other
    assert said[1]["conditions"][0]["message"] == "m"
    assert bindings_with(key, None, said, 3, "now") == [other]
