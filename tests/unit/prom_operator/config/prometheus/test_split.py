"""Splitting a configuration that is too large for one Secret."""

from __future__ import annotations

import re
from typing import Any

import pytest

from common.control.plan import Delete, Plan
from prom_operator.api.monitors import POD_MONITOR_KIND
from tests.support.prom.large_monitors import large_monitor
from tests.support.prom.observations import (
    EVERYTHING,
    NAMESPACE,
    Cluster,
    Manifest,
    applied,
    config_text,
    find_applied,
    parsed_config,
    pod_monitor,
    prometheus,
    refusal,
    skipped_message,
)
from tests.unit.prom_operator.server.rollout.test_rules import Running

PARTS = [f"prometheus-p-part-{n}-of-2" for n in range(3)]


def monitors(count: int) -> list[Manifest]:
    """Return large PodMonitors, nine of which fit in one Secret."""
    return [pod_monitor(f"m{n}", [large_monitor(n)]) for n in range(count)]


def large(count: int = 10, **spec: Any) -> Cluster:
    return Cluster(prometheus(**EVERYTHING, **spec), *monitors(count))


def jobs(plan: Plan) -> dict[str, list[str]]:
    """Return the names of the monitors in each Secret."""
    secrets = [m["metadata"]["name"] for m in applied(plan) if m["kind"] == "Secret"]
    return {name: re.findall(r"job_name: podMonitor/default/(\w+)", config_text(plan, name)) for name in secrets}


def pod(plan: Plan) -> Any:
    return find_applied(plan, "StatefulSet", "prometheus-p")["spec"]["template"]["spec"]


def deleted(plan: Plan) -> list[str]:
    return [s.action.name for s in plan.steps if isinstance(s.action, Delete)]


def test_jobs_are_spread_over_the_fewest_parts() -> None:
    assert list(jobs(large(9).plan())) == ["prometheus-p"]
    assert list(jobs(large(10).plan())) == PARTS
    many = jobs(large(20).plan())
    assert len(many) == 5
    assert sorted(job for part in many.values() for job in part) == sorted(f"m{n}" for n in range(20))


def test_each_part_has_a_reloader_with_the_user_overrides() -> None:
    given = {"name": "config-reloader", "image": "mirror/reloader", "env": [{"name": "ZONE", "value": "a"}]}
    plan = large(containers=[given]).plan()
    containers = {c["name"]: c for c in (*pod(plan)["initContainers"], *pod(plan)["containers"])}
    volumes = {v["name"]: v.get("secret", {}).get("secretName") for v in pod(plan)["volumes"]}
    assert volumes["config"] == PARTS[0]
    for n, file in zip((1, 2), parsed_config(plan, "p-part-0-of-2")["scrape_config_files"], strict=True):
        first = containers[f"init-config-reloader-{n}"]
        sidecar = containers[f"config-reloader-{n}"]
        for container in (first, sidecar):
            assert f"--config-envsubst-file={file}" in container["args"]
            assert volumes[container["volumeMounts"][0]["name"]] == PARTS[n]
        assert (sidecar["image"], {e["name"] for e in sidecar["env"]}) == (
            given["image"],
            {"POD_NAME", "SHARD", "ZONE"},
        )
        assert "ports" not in sidecar


def test_adding_a_monitor_moves_no_job_and_restarts_no_pod() -> None:
    cluster = large()
    before = cluster.settle()
    cluster.put(pod_monitor("a", [large_monitor(99)]))
    after = cluster.plan()
    assert {name: [job for job in part if job != "a"] for name, part in jobs(after).items()} == jobs(before)
    assert pod(after) == pod(before)


def test_unsplit_secret_is_kept_until_pods_have_restarted() -> None:
    cluster = Running(**EVERYTHING)
    cluster.settle()
    cluster.reports("prometheus-p")
    for monitor in monitors(10):
        cluster.put(monitor)
    plan = cluster.settle()
    assert (list(jobs(plan)), deleted(plan)) == (PARTS, [])
    cluster.reports("prometheus-p", ready=0)
    assert deleted(cluster.plan()) == []
    cluster.reports("prometheus-p")
    assert deleted(cluster.plan()) == ["prometheus-p"]


def test_parts_are_merged_only_below_half_a_secret() -> None:
    cluster = large()
    cluster.settle()
    store = cluster.world.store(POD_MONITOR_KIND.resource)
    for n in range(5):
        store.discard(NAMESPACE, f"m{n}")
    assert list(jobs(cluster.plan())) == PARTS
    store.discard(NAMESPACE, "m5")
    assert list(jobs(cluster.plan())) == ["prometheus-p"]


def test_oversized_config_before_2_43_suggests_an_upgrade() -> None:
    result = refusal(*monitors(10), version="2.42.0", **EVERYTHING)
    assert re.match(r"ConfigurationTooLarge: .* Upgrade to Prometheus 2\.43 or later", result)


def test_only_the_oversized_monitor_is_skipped() -> None:
    huge = pod_monitor("huge", [large_monitor(0, kib=1000)])
    assert "default/huge" in skipped_message(huge)
    assert jobs(Cluster(prometheus(**EVERYTHING), huge, pod_monitor()).plan()) == {"prometheus-p": ["m"]}


@pytest.mark.parametrize(
    ("version", "count", "reason"),
    [("v2.42.0", 6, None), ("v2.42.0", 8, "ConfigurationNearlyTooLarge"), ("v3.5.0", 8, None)],
)
def test_limit_is_reported_before_it_is_reached_unless_the_file_can_be_split(version, count, reason):
    monitors = [pod_monitor(f"m{number}", [large_monitor(number)]) for number in range(count)]
    plan = Cluster(prometheus(version=version, **EVERYTHING), *monitors).plan()
    assert not plan.rejects_spec
    assert next((c.reason for c in plan.conditions if c.type == "ConfigurationFits"), None) == reason
