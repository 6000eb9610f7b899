"""Replacing prometheus-operator on an existing stack, and switching back, restarts nothing and loses nothing."""

from __future__ import annotations

import base64
import gzip
import os
import time
import uuid
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from functools import partial
from pathlib import Path
from typing import Any

import pytest
import yaml
from kubernetes import config as official_config

from deploy.local.builds import NEWEST_PROMETHEUS, OLDER_PROMETHEUS_OPERATOR, PROMETHEUS_OPERATOR_VERSION, Build
from prom_operator.server.defaults.versions import VERSIONS_ANNOTATION
from prom_operator.server.rollout.adoption import FINALIZER
from tests.integration.prom.conftest import Space, found
from tests.parity.cases import SECRET
from tests.parity.credentials import credentials
from tests.parity.live import OLDER_ORACLE, ORACLE, Server, our_operator, prometheus_operator
from tests.parity.outputs import differences
from tests.support.waiting import eventually

pytestmark = pytest.mark.timeout(600)
SLOW = 60  # seconds; each resource is reconciled at most every five
RELEASES = {PROMETHEUS_OPERATOR_VERSION: ORACLE, OLDER_PROMETHEUS_OPERATOR: OLDER_ORACLE}
SERVERS = (("Prometheus", "p"), ("Prometheus", "newest"), ("Alertmanager", "a"), ("ThanosRuler", "t"))
SELECTING: dict[str, Any] = {"serviceMonitorSelector": {}, "ruleSelector": {}}
STORAGE = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}
CA, CERT, KEY, BUCKET = ({"name": SECRET, "key": key} for key in ("ca", "cert", "key", "token"))
WEB = {"tlsConfig": {"cert": {"secret": CERT}, "keySecret": KEY}}
MONITOR = {
    "selector": {"matchLabels": {"app": "x"}},
    "endpoints": [{"port": "web", "tlsConfig": {"ca": {"secret": CA}}}],
}
RETENTION = {"p": {"time": "1y"}, "newest": {"time": "90d", "size": "400GB"}}
RETENTION_FLAG = "--storage.tsdb.retention."
ALERT = {"groups": [{"name": "g", "rules": [{"alert": "A", "expr": "up == 0"}]}]}
OURS = "route: {receiver: us}\nreceivers: [{name: us}]\ntemplates: [/etc/alertmanager/config/*.tmpl]\n"


class Stack(Space):
    """A Prometheus `p` of two shards, an Alertmanager `a` and a ThanosRuler `t`, without versions, and `newest`."""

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

    def images(self) -> dict[tuple[str, str], str]:
        """Return the images of the servers and sidecars, by StatefulSet and container."""
        listed = self.apps.list_namespaced_stateful_set(self.name).items
        containers = ((s.metadata.name, c) for s in listed for c in s.spec.template.spec.containers)
        return {(name, c.name): c.image for name, c in containers if c.name != "config-reloader"}

    def scraped(self, name: str = "p") -> Any:
        """The configuration of a Prometheus."""
        return yaml.safe_load(self.configuration(name) or "{}")

    def settings(self, name: str) -> Any:
        """The configuration with the retention and log level from the flags, and the rule files that exist."""
        result = self.scraped(name)
        flags = dict(
            arg.partition("=")[::2]
            for arg in self.stateful_set(f"prometheus-{name}").spec.template.spec.containers[0].args
        )
        retention = {
            flag.removeprefix(RETENTION_FLAG): v for flag, v in flags.items() if flag.startswith(RETENTION_FLAG)
        }
        result.setdefault("storage", {}).setdefault("tsdb", {}).setdefault("retention", retention)
        result.setdefault("runtime", {}).setdefault("log_level", flags.get("--log.level", "info"))
        for job in result["scrape_configs"]:  # 0.85 lacks the steps that keep a retained shard from scraping
            job["relabel_configs"] = [step for step in job["relabel_configs"] if "__tmp_current_shard" not in str(step)]
        result["rule_files"] = sorted(self.rule_files(name))
        return result

    def rule_files(self, name: str) -> list[str]:
        """The files that match the `rule_files` of a Prometheus."""
        names = (Path(pattern).parent.name for pattern in self.scraped(name)["rule_files"])
        maps = (found(partial(self.core.read_namespaced_config_map, item, self.name)) for item in names)
        return [file for item in maps if item is not None for file in item.data or ()]

    def secrets(self, suffix: str) -> dict[str, Any]:
        """The data of the Secrets whose name has this suffix."""
        listed = self.core.list_namespaced_secret(self.name).items
        return {item.metadata.name: item.data for item in listed if item.metadata.name.endswith(suffix)}

    def jobs(self) -> set[str]:
        """Return the names of the monitors in the configuration."""
        return {job["job_name"].split("/")[2] for job in self.scraped().get("scrape_configs") or ()}

    def notifies(self) -> Any:
        """The configuration of the Alertmanager."""
        data = self.core.read_namespaced_secret("alertmanager-a-generated", self.name).data
        return yaml.safe_load(gzip.decompress(base64.b64decode(data["alertmanager.yaml.gz"])))

    def rules(self) -> list[str]:
        """The PrometheusRules whose files are mounted."""
        return sorted(file.split("-")[1] for file in self.rule_files("p"))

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


Theirs = Callable[..., AbstractContextManager[None]]
current_only = pytest.mark.parametrize("release", [PROMETHEUS_OPERATOR_VERSION], indirect=True)


@pytest.fixture(params=RELEASES)
def release(request: pytest.FixtureRequest) -> Build:
    return RELEASES[request.param]


@pytest.fixture
def server(release: Build) -> Server:
    server = Server(os.environ["KUBECONFIG"])
    server.install_types(release)
    return server


@pytest.fixture
def theirs(server: Server, release: Build, tmp_path: Path) -> Theirs:
    """`with theirs(name, *flags)` runs the release of prometheus-operator, with a log of that name."""
    return lambda name, *flags: prometheus_operator(server.kubeconfig, tmp_path / f"{name}.log", *flags, build=release)


@pytest.fixture
def space(server: Server) -> Iterator[Stack]:
    api = official_config.new_client_from_config(server.kubeconfig)
    made = Stack(api, f"swap{uuid.uuid4().hex[:8]}")
    made.core.create_namespace({"metadata": {"name": made.name}})
    yield made
    made.core.delete_namespace(made.name)
    api.close()


@pytest.fixture
def stack(space: Stack, theirs: Theirs) -> Stack:
    """A stack that prometheus-operator created before it was stopped."""
    own = {"metadata": {"name": "alertmanager-a"}, "stringData": {"alertmanager.yaml": OURS, "mine.tmpl": "x"}}
    for secret in (own, credentials(space.name)[0]):
        space.core.create_namespaced_secret(space.name, secret)
    sidecar = {"thanos": {"objectStorageConfig": BUCKET}}
    space.create(
        "Prometheus", "p", {**SELECTING, **sidecar, "shards": 2, "storage": STORAGE, "retention": "1y", "web": WEB}
    )
    newest = {"version": f"v{NEWEST_PROMETHEUS}", "retention": "90d", "retentionSize": "400GB", "logLevel": "debug"}
    space.create("Prometheus", "newest", {**SELECTING, **newest})
    space.create("Alertmanager", "a", {"replicas": 2, "web": WEB})
    small = {"matchExpressions": [{"key": "large", "operator": "DoesNotExist"}]}
    space.create("ThanosRuler", "t", {"ruleSelector": small, "queryEndpoints": ["query:9090"]})
    space.create("ServiceMonitor", "first", MONITOR)
    space.create("PrometheusRule", "first", ALERT)
    with theirs("first"):
        eventually(lambda: len(space.uids()) == 6 and space.jobs() == {"first"}, space.uids, SLOW)
        eventually(space.reconciled, space.versions, 2 * SLOW)
        eventually(space.at_rest, space.versions, SLOW)
    return space


def test_swap_and_swap_back_restart_nothing(server: Server, theirs: Theirs, stack: Stack, tmp_path: Path) -> None:
    def in_effect() -> dict[str, Any]:
        files = stack.secrets("-web-config") | stack.secrets("-tls-assets-0")
        return {name: stack.settings(name) for name in RETENTION} | {"a": stack.notifies(), "files": files}

    pods = stack.pods()
    uids = stack.uids()
    before = in_effect()
    assert {name: before[name]["storage"]["tsdb"]["retention"] for name in RETENTION} == RETENTION

    with our_operator(server.kubeconfig, tmp_path / "ours.log"):
        stack.until_kept()
        changes = list(differences(before, in_effect()))
        assert not changes, "\n".join(changes)
        stack.create("ServiceMonitor", "second", MONITOR)
        stack.create("PrometheusRule", "second", ALERT)
        stack.delete("PrometheusRule", "first")
        eventually(lambda: stack.jobs() == {"first", "second"} and stack.rules() == ["second"], stack.rules)
        eventually(lambda: stack.at_rest(3), stack.versions)
    assert (stack.pods(), stack.uids()) == (pods, uids)

    with theirs("again"):
        stack.create("ServiceMonitor", "third", MONITOR)
        eventually(lambda: stack.jobs() == {"first", "second", "third"}, stack.jobs, SLOW)
        eventually(stack.at_rest, stack.versions, SLOW)
    assert stack.reconciled()
    assert stack.rules() == ["second"]
    assert {name: stack.settings(name)["storage"]["tsdb"]["retention"] for name in RETENTION} == RETENTION
    assert in_effect()["files"] == before["files"]
    assert (stack.pods(), stack.uids()) == (pods, uids)


@current_only
def test_rules_grow_into_an_optional_mount_without_a_restart(
    server: Server, theirs: Theirs, stack: Stack, tmp_path: Path
) -> None:
    pods = stack.pods()
    all_rules = ["first", "large0", "large1"]
    large = {"groups": [{"name": "g", "rules": [{"record": "a", "expr": "up", "labels": {"a": "x" * 400_000}}]}]}
    with our_operator(server.kubeconfig, tmp_path / "ours.log"):
        stack.until_kept()
        for name in all_rules[1:]:
            stack.create("PrometheusRule", name, large, large="yes")
        eventually(lambda: stack.rules() == all_rules, stack.rules, SLOW)
        assert stack.core.read_namespaced_config_map("prometheus-p-rulefiles-1", stack.name).data
    with theirs("again"):
        stack.delete("PrometheusRule", all_rules.pop())
        eventually(lambda: stack.rules() == all_rules, stack.rules, SLOW)
        eventually(stack.at_rest, stack.versions, SLOW)
    assert stack.reconciled()
    assert stack.pods() == pods


@current_only
def test_their_finalizer_does_not_block_deletion(server: Server, theirs: Theirs, space: Stack, tmp_path: Path) -> None:
    space.create("Prometheus", "p", SELECTING)
    read = partial(space.read, "Prometheus", "p")
    with theirs("first", "--feature-gates=StatusForConfigurationResources=true"):
        eventually(lambda: space.condition("p", "Reconciled").get("status") == "True" and space.pods(), read, SLOW)
    assert read()["metadata"]["finalizers"] == [FINALIZER]
    with our_operator(server.kubeconfig, tmp_path / "ours.log"):
        eventually(lambda: space.condition("p", "Reconciled").get("reason") == "PodsKept", read, SLOW)
    space.delete("Prometheus", "p")
    assert found(read) is None


def test_edit_rolls_out_our_pods_and_swapping_back_restores_theirs(
    server: Server, theirs: Theirs, stack: Stack, tmp_path: Path
) -> None:
    original = stack.reloaders()
    uids = stack.uids()
    volumes = stack.volumes()
    images = stack.images()
    with our_operator(server.kubeconfig, tmp_path / "ours.log"):
        stack.until_kept()
        for kind, name in (("Prometheus", "p"), ("Alertmanager", "a"), ("ThanosRuler", "t")):
            stack.edit(kind, name, {"spec": {"podMetadata": {"annotations": {"other": "pods"}}}})
        eventually(lambda: len(stack.reloaders().items() - original.items()) == 3, stack.reloaders, SLOW)
        eventually(lambda: stack.at_rest(3), stack.versions, SLOW)
        waiting = "prometheus-p-shard-1"
        assert stack.reloaders()[waiting] == original[waiting], "the first is not ready yet"
        changed = {name for name, uid in stack.uids().items() if uid != uids[name]}
        assert changed == {"prometheus-p-0", "alertmanager-a-1", "thanos-ruler-t-0"}, "one at a time"
        assert stack.images() == images, "the specs name no version"
        recorded = stack.read("Alertmanager", "a")["metadata"]["annotations"][VERSIONS_ANNOTATION]
        assert recorded == images["alertmanager-a", "alertmanager"].rpartition("/")[2].replace(":", "=")
        assert stack.settings("p")["storage"]["tsdb"]["retention"] == RETENTION["p"]
    made = {name: uid for name, (uid, *_) in stack.pods().items()}
    with theirs("again"):
        eventually(lambda: stack.reloaders() == original, stack.reloaders, SLOW)
        eventually(stack.at_rest, stack.versions, SLOW)
    assert {name: uid for name, (uid, *_) in stack.pods().items()} == made, (
        "recreating a StatefulSet would stop its pods"
    )
    with our_operator(server.kubeconfig, tmp_path / "ours-again.log"):
        stack.until_kept()
        assert stack.reloaders() == original
    assert len(volumes) == 2
    assert stack.volumes() == volumes
