"""Alertmanager pods start, and an upgrade of the operator does not restart them."""

from typing import Any

import pytest

from common.workload.manifests import json_digest
from prom_operator.api.alertmanager import AlertmanagerSpec
from prom_operator.api.pods import PodSettings
from prom_operator.server.names import CORRECTED_ANNOTATION, TEMPLATE_ANNOTATION
from tests.support.prom.alertmanager import cluster, planned, refusal
from tests.support.prom.alertmanager_pods import VARIANTS
from tests.support.prom.observations import alertmanager, find_applied
from tests.support.prom.pod_checks import unset_fields


def stateful_set(**spec: Any) -> Any:
    return find_applied(planned(**spec), "StatefulSet", "alertmanager-a")["spec"]


def arguments(**spec: Any) -> list[str]:
    return stateful_set(**spec)["template"]["spec"]["containers"][0]["args"]


def test_web_timeout_has_a_unit() -> None:
    assert "--web.timeout=30s" in arguments(web={"timeout": 30})
    assert "--web.timeout=0" in arguments(web={"timeout": 0}), "as in 0.1.0"


def test_host_network_and_update_strategy() -> None:
    spec = stateful_set(hostNetwork=True, updateStrategy={"type": "OnDelete"})
    pod = spec["template"]["spec"]
    assert (pod["hostNetwork"], pod["dnsPolicy"]) == (True, "ClusterFirstWithHostNet")
    assert spec["updateStrategy"] == {"type": "OnDelete"}


def test_additional_argument_replaces_the_default_peer_name() -> None:
    result = arguments(replicas=2, additionalArgs=[{"name": "cluster.peer-name", "value": "x"}])
    assert [item for item in result if "peer-name" in item] == ["--cluster.peer-name=x"]


def test_pods_of_0_1_0_get_the_new_flags_with_their_next_rollout() -> None:
    spec = {"version": "v0.30.0", "replicas": 2, "minReadySeconds": 60, "hostNetwork": True}
    world = cluster(**spec)
    live = find_applied(world.plan("a", kind="Alertmanager"), "StatefulSet", "alertmanager-a")
    pod = live["spec"]["template"]["spec"]
    annotations = live["metadata"]["annotations"]
    server, *reloaders = *pod["containers"], *pod["initContainers"]
    server["args"].remove("--cluster.peer-name=$(POD_NAME)")
    server["args"].remove("--dispatch.start-delay=60s")
    for reloader in reloaders:
        reloader["image"] = "quay.io/prometheus-operator/prometheus-config-reloader:v0.85.0"
    del server["env"][1:], pod["hostNetwork"], pod["dnsPolicy"], annotations[CORRECTED_ANNOTATION]
    annotations[TEMPLATE_ANNOTATION] = json_digest(live["spec"]["template"])
    world.put({**live, "metadata": {**live["metadata"], "uid": "u", "generation": 1}})

    def template() -> Any:
        return find_applied(world.plan("a", kind="Alertmanager"), "StatefulSet", "alertmanager-a")["spec"]["template"]

    assert template() == live["spec"]["template"]
    world.put(alertmanager(**spec, logLevel="debug"))
    assert template()["spec"]["hostNetwork"]
    assert "--dispatch.start-delay=60s" in template()["spec"]["containers"][0]["args"]


@pytest.mark.parametrize(
    ("spec", "message"),
    [
        ({"externalUrl": "/alerts"}, "spec.externalUrl"),
        ({"portName": "mesh-tcp"}, "spec.portName"),
        ({"routePrefix": "/a b"}, "spec.routePrefix"),
        ({"retention": "9999999h"}, "spec.retention"),
        ({"limits": {"maxPerSilenceBytes": "8EB"}}, "spec.limits.maxPerSilenceBytes"),
        ({"additionalPeers": ["peer"]}, "spec.additionalPeers[0]"),
        ({"replicas": 2, "clusterAdvertiseAddress": "host:9094"}, "spec.clusterAdvertiseAddress"),
        ({"replicas": 2, "clusterAdvertiseAddress": "10.0.0.1"}, "spec.clusterAdvertiseAddress"),
        ({"replicas": 2, "clusterLabel": "é" * 128}, "spec.clusterLabel"),
        ({"enableFeatures": ["typo"]}, "lacks 'typo'"),
        ({"enableFeatures": ["auto-gomaxprocs"]}, "lacks 'auto-gomaxprocs'"),
        ({"enableFeatures": ["auto-gomemlimit"], "version": "v0.27.0"}, "requires Alertmanager 0.28"),
        ({"enableFeatures": ["classic-mode,utf8-strict-mode"]}, "set only one"),
        ({"enableFeatures": ["classic-mode"], "additionalArgs": [{"name": "enable-feature"}]}, "spec.additionalArgs"),
        ({"web": {"tlsConfig": {"clientAuthType": "RequireAnyClientCert"}}}, "no client certificate"),
    ],
)
def test_value_with_which_the_pod_would_not_start_is_refused(spec: dict[str, Any], message: str) -> None:
    assert message in refusal(**spec)


@pytest.mark.parametrize(
    "spec",
    [
        {"enableFeatures": ["future"], "version": "v0.36.0"},
        {"enableFeatures": ["typo"], "version": "v0.26.0"},
        {"clusterAdvertiseAddress": "without effect"},
        {"replicas": 2, "clusterAdvertiseAddress": ":9094", "additionalPeers": ["[::1]:9094", "$(PEER)"]},
    ],
)
def test_value_with_which_the_pod_can_start_is_accepted(spec: dict[str, Any]) -> None:
    assert refusal(**spec) == ""


def test_a_variant_sets_every_field_that_affects_the_pod() -> None:
    shared = [*PodSettings.__struct_encode_fields__, "storage", "persistentVolumeClaimRetentionPolicy"]
    images = ["version", "image", "baseImage", "tag", "sha"]
    files = [name for name in AlertmanagerSpec.__struct_encode_fields__ if name.startswith("alertmanagerConfig")]
    skipped = [*shared, *images, *files, "paused", "automountServiceAccountToken", "clusterTLS"]
    assert unset_fields(AlertmanagerSpec, VARIANTS.values(), skipped) == []
