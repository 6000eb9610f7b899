"""Replacing prometheus-operator on an existing stack, and switching back, restarts nothing and loses nothing."""

from __future__ import annotations

import base64
import gzip
import os
import time
import uuid
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any

import pytest
import yaml
from kubernetes import config as official_config

from tests.integration.prom.conftest import Space
from tests.parity.live import Server, our_operator, prometheus_operator
from tests.parity.outputs import differences
from tests.support.waiting import eventually

pytestmark = pytest.mark.timeout(600)
SLOW = 60  # seconds; each resource is reconciled at most every five
SERVERS = (("Prometheus", "p"), ("Alertmanager", "a"), ("ThanosRuler", "t"))
SELECTING: dict[str, Any] = {"serviceMonitorSelector": {}, "ruleSelector": {}}
STORAGE = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}
MONITOR = {"selector": {"matchLabels": {"app": "x"}}, "endpoints": [{"port": "web"}]}
ALERT = {"groups": [{"name": "g", "rules": [{"alert": "A", "expr": "up == 0"}]}]}
OURS = "route: {receiver: us}\nreceivers: [{name: us}]\ntemplates: [/etc/alertmanager/config/*.tmpl]\n"


class Stack(Space):
    """A Prometheus `p` of two shards, an Alertmanager `a` and a ThanosRuler `t`."""

    def pods(self) -> dict[str, Any]:
        """Return the values whose change would restart pods, by StatefulSet."""
        listed = self.apps.list_namespaced_stateful_set(self.name).items
        return {s.metadata.name: (s.metadata.uid, s.metadata.generation, s.spec.template.to_dict()) for s in listed}

    def reloaders(self) -> dict[str, str]:
        """Return the config reloader's command line, which shows which operator rendered the pods."""
        listed = self.apps.list_namespaced_stateful_set(self.name).items
        return {s.metadata.name: " ".join(s.spec.template.spec.containers[1].args) for s in listed}

    def uids(self) -> dict[str, str]:
        """Return the pod UIDs. Without a node, the pods never run."""
        return {p.metadata.name: p.metadata.uid for p in self.core.list_namespaced_pod(self.name).items}

    def volumes(self) -> dict[str, str]:
        """Return the pods' PVCs."""
        claims = self.core.list_namespaced_persistent_volume_claim(self.name).items
        return {c.metadata.name: c.metadata.uid for c in claims}

    def scraped(self) -> Any:
        """The configuration of the Prometheus."""
        return yaml.safe_load(self.configuration("p") or "{}")

    def jobs(self) -> set[str]:
        """Return the names of the monitors in the configuration."""
        return {job["job_name"].split("/")[2] for job in self.scraped().get("scrape_configs") or ()}

    def notifies(self) -> Any:
        """The configuration of the Alertmanager."""
        data = self.core.read_namespaced_secret("alertmanager-a-generated", self.name).data
        return yaml.safe_load(gzip.decompress(base64.b64decode(data["alertmanager.yaml.gz"])))

    def rules(self) -> list[str]:
        """The PrometheusRules whose files are mounted."""
        found = self.core.read_namespaced_config_map("prometheus-p-rulefiles-0", self.name).data or {}
        return sorted(file.split("-")[1] for file in found)

    def reconciled(self) -> bool:
        """Whether prometheus-operator has reconciled every resource. Only then can ours tell that the pods may stay."""
        result = (self.read(kind, name).get("status", {}).get("conditions", ()) for kind, name in SERVERS)
        return all(any((c["type"], c["status"]) == ("Reconciled", "True") for c in item) for item in result)

    def until_kept(self) -> None:
        """Wait until our operator has adopted the resources without replacing their pods."""
        for kind, name in SERVERS:
            eventually(partial(self._is_kept, kind, name), partial(self.read, kind, name), SLOW)

    def _is_kept(self, kind: str, name: str) -> bool:
        return any(c.get("reason") == "PodsKept" for c in self.read(kind, name)["status"]["conditions"])

    def at_rest(self, seconds: float = 12) -> bool:
        """Whether all writes have stopped."""
        before = self.versions()
        time.sleep(seconds)
        return before == self.versions()


@pytest.fixture
def server() -> Server:
    server = Server(os.environ["KUBECONFIG"])
    server.install_types()
    return server


@pytest.fixture
def stack(server: Server, tmp_path: Path) -> Iterator[Stack]:
    """A stack that prometheus-operator created before it was stopped."""
    api = official_config.new_client_from_config(server.kubeconfig)
    made = Stack(api, f"swap{uuid.uuid4().hex[:8]}")
    made.core.create_namespace({"metadata": {"name": made.name}})
    own = {"metadata": {"name": "alertmanager-a"}, "stringData": {"alertmanager.yaml": OURS, "mine.tmpl": "x"}}
    made.core.create_namespaced_secret(made.name, own)
    made.create("Prometheus", "p", {**SELECTING, "shards": 2, "storage": STORAGE})
    made.create("Alertmanager", "a", {"replicas": 2})
    made.create("ThanosRuler", "t", {"ruleSelector": {}, "queryEndpoints": ["query:9090"]})
    made.create("ServiceMonitor", "first", MONITOR)
    made.create("PrometheusRule", "first", ALERT)
    with prometheus_operator(server.kubeconfig, tmp_path / "theirs.log"):
        eventually(lambda: len(made.uids()) == 5 and made.jobs() == {"first"}, made.uids, SLOW)
        eventually(made.reconciled, made.versions, 2 * SLOW)
        eventually(made.at_rest, made.versions, SLOW)
    yield made
    made.core.delete_namespace(made.name)
    api.close()


def test_swap_and_swap_back_restart_nothing(server: Server, stack: Stack, tmp_path: Path) -> None:
    pods, uids, scraped, notifies = stack.pods(), stack.uids(), stack.scraped(), stack.notifies()
    assert set(pods) == {"prometheus-p", "prometheus-p-shard-1", "alertmanager-a", "thanos-ruler-t"}

    with our_operator(server.kubeconfig, tmp_path / "ours.log"):
        stack.until_kept()
        assert list(differences(scraped, stack.scraped())) == []
        assert list(differences(notifies, stack.notifies())) == []
        stack.create("ServiceMonitor", "second", MONITOR)
        stack.create("PrometheusRule", "second", ALERT)
        stack.delete("PrometheusRule", "first")
        eventually(lambda: stack.jobs() == {"first", "second"} and stack.rules() == ["second"], stack.rules)
        eventually(lambda: stack.at_rest(3), stack.versions)
    assert (stack.pods(), stack.uids()) == (pods, uids)

    with prometheus_operator(server.kubeconfig, tmp_path / "theirs-again.log"):
        stack.create("ServiceMonitor", "third", MONITOR)
        eventually(lambda: stack.jobs() == {"first", "second", "third"}, stack.jobs, SLOW)
        eventually(stack.at_rest, stack.versions, SLOW)
    assert stack.rules() == ["second"]
    assert (stack.pods(), stack.uids()) == (pods, uids)


def test_edit_rolls_out_our_pods_and_swapping_back_restores_theirs(
    server: Server, stack: Stack, tmp_path: Path
) -> None:
    theirs, uids, volumes = stack.reloaders(), stack.uids(), stack.volumes()
    with our_operator(server.kubeconfig, tmp_path / "ours.log"):
        stack.until_kept()
        for kind, name in (("Prometheus", "p"), ("Alertmanager", "a")):
            stack.edit(kind, name, {"spec": {"podMetadata": {"annotations": {"other": "pods"}}}})
        eventually(lambda: len(stack.reloaders().items() - theirs.items()) == 2, stack.reloaders, SLOW)
        eventually(lambda: stack.at_rest(3), stack.versions, SLOW)
        assert stack.reloaders()["prometheus-p-shard-1"] == theirs["prometheus-p-shard-1"], "the first is not ready yet"
        changed = {name for name, uid in stack.uids().items() if uid != uids[name]}
        assert changed == {"prometheus-p-0", "alertmanager-a-1"}, "one at a time"
    made = {name: uid for name, (uid, *_) in stack.pods().items()}
    with prometheus_operator(server.kubeconfig, tmp_path / "theirs-again.log"):
        eventually(lambda: stack.reloaders() == theirs, stack.reloaders, SLOW)
        eventually(stack.at_rest, stack.versions, SLOW)
    assert {name: uid for name, (uid, *_) in stack.pods().items()} == made, (
        "recreating a StatefulSet would stop its pods"
    )
    with our_operator(server.kubeconfig, tmp_path / "ours-again.log"):
        stack.until_kept()
        assert stack.reloaders() == theirs
    assert len(volumes) == 2
    assert stack.volumes() == volumes
