"""The status and events of monitors, and unmanaged configurations, against a real API server."""

from __future__ import annotations

import base64
import gzip
import time
from collections.abc import Callable
from typing import Any

from kubernetes import client as official

from tests.integration.prom.conftest import Process, Space
from tests.support.waiting import eventually

ALL: dict[str, Any] = {"replicas": 0, "serviceMonitorSelector": {}, "podMonitorSelector": {}}
WRONG = {"selector": {}, "endpoints": [{"port": "("}]}
RIGHT = {"selector": {}, "endpoints": [{"port": "web"}]}


def monitor_condition(space: Space, name: str) -> dict[str, Any]:
    """Return the status that the Prometheus reports for a ServiceMonitor, or an empty dict."""
    bindings = space.read("ServiceMonitor", name).get("status", {}).get("bindings", [])
    return bindings[0]["conditions"][0] if bindings else {}


def settled_writes(process: Process) -> int:
    """Wait until the operator has not written for two seconds, and return its write count."""
    written = process.writes()
    since = time.monotonic()
    while time.monotonic() - since < 2:
        time.sleep(0.2)
        if (now := process.writes()) != written:
            written = now
            since = time.monotonic()
    return written


def test_skipped_monitor_reports_the_reason(space: Space, start: Callable[..., Process]) -> None:
    process = start(space)
    space.create("ServiceMonitor", "wrong", WRONG)
    space.create("ServiceMonitor", "right", RIGHT)
    space.create("Prometheus", "p", ALL)
    condition = eventually(lambda: monitor_condition(space, "wrong"), process.log.read_text)
    assert (condition["type"], condition["status"], condition["reason"]) == ("Accepted", "False", "InvalidRelabeling")
    assert "serviceMonitor" in eventually(lambda: space.configuration())
    assert monitor_condition(space, "right") == {}
    (event,) = eventually(lambda: space.events("wrong"))
    assert event.startswith("Warning InvalidRelabeling: Skipped by Prometheus")

    space.edit("ServiceMonitor", "wrong", {"spec": RIGHT})
    eventually(lambda: monitor_condition(space, "wrong").get("status") == "True", process.log.read_text)
    before = settled_writes(process)
    space.edit("ServiceMonitor", "right", {"metadata": {"annotations": {"of-no": "consequence"}}})
    assert settled_writes(process) == before


def test_unmanaged_configuration_is_not_changed(space: Space, start: Callable[..., Process]) -> None:
    own = base64.b64encode(gzip.compress(b"global: {}\n")).decode()
    secret = {"metadata": {"name": "prometheus-mine"}, "data": {"prometheus.yaml.gz": own}}
    space.core.create_namespaced_secret(space.name, secret)
    start(space)
    space.create("Prometheus", "mine", {"replicas": 0})
    space.create("Prometheus", "none", {"replicas": 0})
    eventually(lambda: space.stateful_set("prometheus-mine"))
    eventually(lambda: space.stateful_set("prometheus-none"))
    assert space.configuration("mine") == "global: {}\n"
    assert space.configuration("none") == ""
    kept: official.V1Secret = space.core.read_namespaced_secret("prometheus-mine", space.name)
    assert kept.metadata.labels is None
    eventually(lambda: space.condition("mine", "Reconciled").get("reason") == "ConfigurationUnmanaged")
