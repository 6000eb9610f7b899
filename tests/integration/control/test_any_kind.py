"""An operator that owns kinds which the core does not know, and is killed after each write."""

from pathlib import Path

import pytest

from common.sdk import killed_after_each_write
from deploy.install.waiting import State, eventually
from tests.support.crds import await_crd
from tests.support.planning import resource

GROUP = "sample.triad.dev/v1"
CLASS = ("scheduling.k8s.io/v1", "PriorityClass", None)


def until(check, what):
    eventually(lambda: State(bool(check()), "not yet"), 60, what)


def test_any_kind_is_created_watched_and_repaired(cluster, kubeconfig, namespace, tmp_path, monkeypatch):
    monkeypatch.chdir(Path(__file__).parents[3])
    name = f"{namespace}-gold"
    taken = f"{namespace}-taken"
    foreign = cluster.apply({"apiVersion": CLASS[0], "kind": CLASS[1], "metadata": {"name": taken}, "value": 7})

    def status(tier):
        return cluster.get(GROUP, "Tier", namespace, tier).get("status", {})

    target = "deploy.examples.tier_operator:OPERATOR"
    with killed_after_each_write(target, kubeconfig, namespace, tmp_path / "log") as steps:
        await_crd(cluster, "tiers.sample.triad.dev")
        cluster.apply(resource("Tier", "gold", {"priority": 5, "description": "Ours"}, GROUP), namespace)
        until(lambda: status("gold").get("priorityClass") == name, "the typed status")
        assert cluster.get("v1", "LimitRange", namespace, "gold")["metadata"]["ownerReferences"][0]["kind"] == "Tier"
        assert f"PATCH PriorityClass {name}" in steps()

        cluster.patch(*CLASS, name, {"description": "Edited"})
        until(lambda: cluster.get(*CLASS, name)["description"] == "Ours", "the repair of a top-level field")

        cluster.apply(resource("Tier", "taken", {"priority": 7}, GROUP), namespace)
        until(lambda: "NameTaken" in str(status("taken")), "the conflict")
    assert cluster.get(*CLASS, taken) == foreign
    for each in (name, taken):
        cluster.delete(*CLASS, each)


def test_an_operator_that_exits_fails_the_test(kubeconfig, namespace, tmp_path):
    with pytest.raises(RuntimeError, match="exited with 1"):  # noqa: SIM117
        with killed_after_each_write("missing:OPERATOR", kubeconfig, namespace, tmp_path / "log") as steps:
            until(steps, "the exit")
