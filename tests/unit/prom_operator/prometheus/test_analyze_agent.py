"""A PrometheusAgent selects monitors like a Prometheus, but has no rules and its own object names."""

from __future__ import annotations

from typing import Any

import pytest

from prom_operator.server.calls import WriteBindingStatus
from tests.support.prom.observations import (
    EVERYTHING,
    Cluster,
    Manifest,
    applied,
    config_text,
    find_applied,
    prometheus,
    resource,
    rules,
    service_monitor,
)

SEND = {"remoteWrite": [{"url": "http://central/api/v1/write"}]}


def agent(name: str = "p", **spec: Any) -> Manifest:
    return resource("PrometheusAgent", name, {**EVERYTHING, **SEND, **spec})


def arguments(**spec: Any) -> list[str]:
    plan = Cluster(agent(**spec)).plan(kind="PrometheusAgent")
    containers = find_applied(plan, "StatefulSet", "prom-agent-p")["spec"]["template"]["spec"]["containers"]
    return list(next(c["args"] for c in containers if c["name"] == "prometheus"))


def test_agent_scrapes_selected_monitors_and_has_no_rules() -> None:
    plan = Cluster(agent(), service_monitor(), rules()).plan(kind="PrometheusAgent")
    text = config_text(plan, "prom-agent-p")
    assert "serviceMonitor/default/m/0" in text and "remote_write:" in text
    assert "rule_files" not in text and "evaluation_interval" not in text
    assert not [m for m in applied(plan) if m["kind"] == "ConfigMap"]


def test_agent_shares_no_object_with_a_prometheus_of_the_same_name() -> None:
    cluster = Cluster(agent(), prometheus(**EVERYTHING))
    made = [{(m["kind"], m["metadata"]["name"]) for m in applied(cluster.settle(kind=kind))}
            for kind in ("Prometheus", "PrometheusAgent")]  # fmt: skip
    assert made[0].isdisjoint(made[1])
    assert ("Service", "prometheus-agent-operated") in made[1]


@pytest.mark.parametrize(
    ("version", "expected"),
    [("v2.53.0", "--enable-feature=agent"), ("v3.5.0", "--agent"), ("v2.32.0", "--enable-feature=agent")],
)
def test_agent_flag_depends_on_the_version(version: str, expected: str) -> None:
    line = arguments(version=version, walCompression=False)
    assert (
        expected in line and "--storage.agent.path=/prometheus" in line and "--no-storage.agent.wal-compression" in line
    )
    assert not [word for word in line if "tsdb" in word]


@pytest.mark.parametrize(
    ("spec", "expected"),
    [({"version": "v2.31.0"}, "agent mode requires 2.32.0"), ({"mode": "DaemonSet"}, "spec.mode: 'DaemonSet'")],
)
def test_unsupported_agent_spec_is_refused(spec: dict[str, str], expected: str) -> None:
    plan = Cluster(agent(**spec)).plan(kind="PrometheusAgent")
    assert plan.refused and not plan.steps
    assert any(expected in c.message for c in plan.conditions) or any(expected in r.message for r in plan.reasons)


def test_binding_distinguishes_agent_and_server() -> None:
    wrong = service_monitor(endpoints=[{"port": "web", "interval": "soon"}])
    plan = Cluster(agent(), wrong).plan(kind="PrometheusAgent")
    calls = [s.action for s in plan.steps if isinstance(s.action, WriteBindingStatus)]
    assert [verdict.accepted for call in calls for _, verdict in call.verdicts if verdict is not None] == [False]
