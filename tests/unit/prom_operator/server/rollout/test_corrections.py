"""Pods of 0.1.0 keep their template until an edit changes it. The digests are those that 0.1.0 computes."""

from __future__ import annotations

from typing import Any

import pytest

from common.control.plan import Plan
from common.workload.manifests import json_digest
from prom_operator.server.names import CORRECTED_ANNOTATION, TEMPLATE_ANNOTATION
from prom_operator.server.observation import ADOPTION_ANNOTATION
from tests.support.prom.handover import AdoptedCluster
from tests.support.prom.observations import (
    Cluster,
    Manifest,
    applied,
    config_text,
    resource,
    service_monitor,
    without_safe_defaults,
)

TLS = {"certFile": "/tls/c", "keyFile": "/tls/k"}
SERVER = {"version": "v3.14.0", "serviceMonitorSelector": {}}
LOCAL_TLS = {**SERVER, "listenLocal": True, "web": {"tlsConfig": TLS}}
ZONES = {"mode": "Topology", "topology": {"values": ["east"]}}
SIDECAR = {"version": "v0.42.0", "grpcServerTlsConfig": {**TLS, "minVersion": "TLS12"}}
RULER = {"version": "v0.42.0", "queryEndpoints": ["query:9090"]}
FIPS = {"url": "https://store.example/w", "sigv4": {"region": "eu-west-1", "useFIPSSTSEndpoint": True}}
PLAIN = "367d5ac45ab01ffb"
RELEASED = [
    ("Prometheus", {**SERVER, "schedulerName": "mine"}, PLAIN),
    ("Prometheus", {**SERVER, "shardingStrategy": ZONES}, PLAIN),
    ("Prometheus", {**SERVER, "tsdb": {"chunkEncoding": {"floats": "Xor2"}}}, PLAIN),
    ("Prometheus", {"version": "v3.14.0"}, PLAIN),
    ("Prometheus", {**SERVER, "version": "v3.5.0", "extraScrapeMetrics": True}, "5a01bfc7672c267f"),
    ("Prometheus", LOCAL_TLS, "88851d4e70f150f5"),
    (
        "Prometheus",
        {**SERVER, "thanos": {"version": "v0.42.0", "objectStorageConfigFile": "/bucket"}},
        "7f6882c2d92aa122",
    ),
    ("Prometheus", {**SERVER, "thanos": SIDECAR}, "d189d13b9d8f262e"),
    (
        "ThanosRuler",
        {**RULER, "schedulerName": "mine", "grpcServerTlsConfig": {**TLS, "curves": ["X25519"]}},
        "cbe18020ee937801",
    ),
    ("ThanosRuler", {**RULER, "listenLocal": True, "web": {"tlsConfig": TLS}}, "dca24769c330ba9d"),
    ("ThanosRuler", {**RULER, "enableFeatures": ["a", "b"]}, "0f95a22e44df44dd"),
    ("ThanosRuler", {**RULER, "remoteWrite": [FIPS]}, "1ba342c658d6fae0"),
]


def stateful_set(plan: Plan) -> Manifest:
    (found,) = (item for item in applied(plan) if item["kind"] == "StatefulSet")
    return found


def digest(plan: Plan) -> str:
    return json_digest(stateful_set(plan)["spec"]["template"])


def upgraded(kind: str, spec: dict[str, Any], released: str) -> Cluster:
    """Return a cluster whose StatefulSet has the annotations of 0.1.0."""
    cluster = Cluster(without_safe_defaults(resource(kind, "p", spec)), service_monitor())
    live = stateful_set(cluster.plan(kind=kind))
    live["metadata"]["annotations"][TEMPLATE_ANNOTATION] = released
    del live["metadata"]["annotations"][CORRECTED_ANNOTATION]
    cluster.put({**live, "metadata": {**live["metadata"], "uid": "s"}})
    return cluster


@pytest.mark.parametrize(("kind", "spec", "released"), RELEASED)
def test_a_correction_waits_for_an_edit_of_the_pods(kind: str, spec: dict[str, Any], released: str) -> None:
    cluster = upgraded(kind, spec, released)
    assert digest(cluster.settle(kind=kind)) == released
    cluster.put(resource(kind, "p", {**spec, "replicas": 3}))
    plan = cluster.settle(kind=kind)
    assert digest(plan) == released
    assert "until their next rollout" in next(c.message for c in plan.conditions if c.type == "Reconciled")

    edited = resource(kind, "p", {**spec, "priorityClassName": "high"})
    cluster.put(edited)
    assert digest(cluster.settle(kind=kind)) == digest(Cluster(without_safe_defaults(edited)).plan(kind=kind))


def test_a_field_that_is_added_after_the_upgrade_takes_effect() -> None:
    cluster = upgraded("Prometheus", SERVER, PLAIN)
    cluster.settle()
    cluster.put(resource("Prometheus", "p", {**SERVER, "schedulerName": "mine"}))
    assert stateful_set(cluster.plan())["spec"]["template"]["spec"]["schedulerName"] == "mine"


def test_the_configuration_uses_no_variable_that_the_kept_pods_lack() -> None:
    spec = {**SERVER, "shardingStrategy": ZONES}
    assert "TOPOLOGY_ZONE" in config_text(Cluster(resource("Prometheus", "p", spec), service_monitor()).plan())
    assert "TOPOLOGY_ZONE" not in config_text(upgraded("Prometheus", spec, PLAIN).plan())


def test_pods_that_could_not_start_are_corrected_at_once() -> None:
    plan = upgraded("Prometheus", {**LOCAL_TLS, "version": "v3.14.0-distroless"}, "a4caa797938d391a").plan()
    assert "wget" not in str(stateful_set(plan))


def test_a_recreated_stateful_set_keeps_the_template_of_its_pods() -> None:
    cluster = Cluster(resource("Prometheus", "p", SERVER))
    template = stateful_set(upgraded("Prometheus", SERVER, PLAIN).plan())["spec"]["template"]
    metadata = {**template["metadata"], "name": "prometheus-p-0", "namespace": "default", "uid": "pod"}
    cluster.put({"apiVersion": "v1", "kind": "Pod", **template, "metadata": metadata, "status": {"phase": "Running"}})
    assert digest(cluster.plan()) == PLAIN


@pytest.mark.parametrize(("edited", "adopted"), [(False, ["prometheus-x"]), (True, [])])
def test_adopted_pods_stay_although_their_digest_changes_with_the_operator(edited: bool, adopted: list[str]) -> None:
    cluster = AdoptedCluster("Prometheus", {**SERVER, "schedulerName": "mine"})
    cluster.reconcile()
    live = cluster.live["StatefulSet", "prometheus-x"]
    annotations = live["metadata"]["annotations"]
    annotations[ADOPTION_ANNOTATION] = f"{annotations[ADOPTION_ANNOTATION].split()[0]} e35d034f46adee39"
    cluster.write(live)
    kept = {"type": "Reconciled", "status": "True", "reason": "PodsKept", "observedGeneration": 1}
    cluster.report({"conditions": [kept]})
    if edited:
        cluster.edit(schedulerName="other")
    cluster.reconcile()
    assert cluster.adopted() == adopted
