"""A configuration that outgrows its Secret."""

from __future__ import annotations

import re
from typing import Any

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
from tests.unit.prom_operator.server.rules.test_rollout import Running

PARTS = [f"prometheus-p-part-{n}-of-2" for n in range(3)]


def monitors(count: int) -> list[Manifest]:
    """Nine of them fit into a Secret."""
    return [pod_monitor(f"m{n}", [large_monitor(n)]) for n in range(count)]


def large(count: int = 10, **spec: Any) -> Cluster:
    return Cluster(prometheus(**EVERYTHING, **spec), *monitors(count))


def jobs(plan: Plan) -> dict[str, list[str]]:
    """The monitors in each Secret."""
    secrets = [m["metadata"]["name"] for m in applied(plan) if m["kind"] == "Secret"]
    return {name: re.findall(r"job_name: podMonitor/default/(\w+)", config_text(plan, name)) for name in secrets}


def pod(plan: Plan) -> Any:
    return find_applied(plan, "StatefulSet", "prometheus-p")["spec"]["template"]["spec"]


def deleted(plan: Plan) -> list[str]:
    return [s.action.name for s in plan.steps if isinstance(s.action, Delete)]


def test_each_job_is_in_one_of_as_few_parts_as_hold_them() -> None:
    assert list(jobs(large(9).plan())) == ["prometheus-p"]
    assert list(jobs(large(10).plan())) == PARTS
    many = jobs(large(20).plan())
    assert len(many) == 5
    assert sorted(job for part in many.values() for job in part) == sorted(f"m{n}" for n in range(20))


def test_each_part_is_unpacked_where_the_main_file_says_as_the_user_wants_reloaders() -> None:
    given = {"name": "config-reloader", "image": "mirror/reloader", "env": [{"name": "ZONE", "value": "a"}]}
    plan = large(containers=[given]).plan()
    containers = {c["name"]: c for c in (*pod(plan)["initContainers"], *pod(plan)["containers"])}
    volumes = {v["name"]: v.get("secret", {}).get("secretName") for v in pod(plan)["volumes"]}
    assert volumes["config"] == PARTS[0]
    for n, file in zip((1, 2), parsed_config(plan, "p-part-0-of-2")["scrape_config_files"], strict=True):
        first, beside = containers[f"init-config-reloader-{n}"], containers[f"config-reloader-{n}"]
        for container in (first, beside):
            assert f"--config-envsubst-file={file}" in container["args"]
            assert volumes[container["volumeMounts"][0]["name"]] == PARTS[n]
        assert (beside["image"], {e["name"] for e in beside["env"]}) == (given["image"], {"POD_NAME", "SHARD", "ZONE"})
        assert "ports" not in beside


def test_a_monitor_more_moves_no_other_and_restarts_nothing() -> None:
    cluster = large()
    before = cluster.settle()
    cluster.put(pod_monitor("a", [large_monitor(99)]))
    after = cluster.plan()
    assert {name: [job for job in part if job != "a"] for name, part in jobs(after).items()} == jobs(before)
    assert pod(after) == pod(before)


def test_pods_keep_their_whole_configuration_until_they_have_restarted() -> None:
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


def test_it_is_one_again_only_when_there_is_much_room() -> None:
    cluster = large()
    cluster.settle()
    store = cluster.world.store(POD_MONITOR_KIND.resource)
    for n in range(5):
        store.discard(NAMESPACE, f"m{n}")
    assert list(jobs(cluster.plan())) == PARTS
    store.discard(NAMESPACE, "m5")
    assert list(jobs(cluster.plan())) == ["prometheus-p"]


def test_a_release_that_reads_one_file_is_told_which_reads_more() -> None:
    result = refusal(*monitors(10), version="2.42.0", **EVERYTHING)
    assert re.match(r"ConfigurationTooLarge: .* from Prometheus 2\.43 on", result)


def test_a_monitor_that_no_secret_holds_costs_its_owner_only() -> None:
    huge = pod_monitor("huge", [large_monitor(0, kib=1000)])
    assert "default/huge" in skipped_message(huge)
    assert jobs(Cluster(prometheus(**EVERYTHING), huge, pod_monitor()).plan()) == {"prometheus-p": ["m"]}
