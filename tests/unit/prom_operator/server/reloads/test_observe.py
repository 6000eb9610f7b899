"""How often pods are checked, and where. tests/integration/prom runs the checks against real reloaders."""

from typing import Any

import msgspec
import pytest

from common.kube.objects import StatefulSet
from prom_operator.server.reloads.observation import Outcome, PodReload, ReloadHistory
from prom_operator.server.reloads.observe import check_interval
from prom_operator.server.reloads.observe_reloader import Listener, find_listener
from tests.support.prom.observations import Cluster, applied, resource

GOOD = ReloadHistory(PodReload("a", Outcome.SUCCEEDED))


def intervals(*histories: ReloadHistory) -> list[float]:
    found = [check_interval(histories, 0)]
    while len(found) < 11:
        found.append(check_interval(histories, sum(found)))
    return found


def test_checks_become_rare_unless_a_pod_has_failed_or_is_undecided() -> None:
    assert intervals(GOOD) == [2, 2, 4, 8, 16, 32, 64, 128, 256, 300, 300]
    assert intervals(ReloadHistory(PodReload("b", Outcome.UNREACHABLE))) == intervals(GOOD)
    assert intervals(GOOD, ReloadHistory(PodReload("b", Outcome.REJECTED)))[-1] == 30
    assert intervals(GOOD, ReloadHistory(PodReload("b"), undecided=True))[-1] == 5


def listener(kind: str = "Prometheus", *, tls: bool = False, **spec: Any) -> Listener | None:
    manifests = applied(Cluster(resource(kind, "p", spec)).plan(kind=kind))
    stateful_set = next(item for item in manifests if item["kind"] == "StatefulSet")
    metadata = {"name": "a"}
    return find_listener(
        msgspec.json.decode(msgspec.json.encode({**stateful_set, "metadata": metadata}), type=StatefulSet), tls=tls
    )


@pytest.mark.parametrize("kind", ["Prometheus", "PrometheusAgent", "Alertmanager", "ThanosRuler"])
def test_generated_reloaders_listen_unless_the_server_is_local(kind: str) -> None:
    assert listener(kind, queryEndpoints=["a:1"]) == Listener(8080, tls=False)
    assert listener(kind, queryEndpoints=["a:1"], listenLocal=True) is None


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        (["--listen-address=localhost:8080"], None),
        (["--listen-address="], None),
        (["--listen-address", "0.0.0.0:9000"], Listener(9000, tls=False)),
        (["--listen-address=:8080", "--web-config-file=/a"], Listener(8080, tls=True)),
    ],
)
def test_arguments_of_others_are_followed(arguments: list[str], expected: Listener | None) -> None:
    assert listener(tls=True, containers=[{"name": "config-reloader", "args": arguments}]) == expected
