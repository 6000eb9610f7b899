"""Compute our operator's output for a case, without an API server."""

from __future__ import annotations

import base64
import re
from collections.abc import Mapping
from typing import Any

import msgspec

from common.control.plan import Plan
from prom_operator.config.references import Reference
from prom_operator.server import names
from prom_operator.server.calls import ReadReferences
from prom_operator.server.selection.observe_references import ReferencedData
from tests.parity.cases import Case, Manifest
from tests.parity.credentials import credentials
from tests.parity.outputs import Output
from tests.support.prom.observations import Cluster, applied, config_text, without_safe_defaults

At = tuple[str, str, str]


def written(case: Case) -> dict[str, Output]:
    """Return the output of each Prometheus, as after a migration: a new one would also get a size limit."""
    places = {item["metadata"]["name"]: item["metadata"].get("labels", {}) for item in case.namespaces}
    cluster = Cluster(namespaces=places)
    stored: dict[At, Mapping[str, str]] = {}
    for manifest in (*credentials(case.namespace), *case.objects):
        if manifest["kind"] in ("Secret", "ConfigMap"):
            at = (manifest["kind"], manifest["metadata"]["namespace"], manifest["metadata"]["name"])
            stored[at] = _data(manifest)
            cluster.secret_there(at[2], namespace=at[1], kind=at[0])
        else:
            cluster.put(without_safe_defaults(_stored(manifest)))
    found = {}
    for kind, name in case.prometheuses:
        plan = _settled(cluster, kind, name, case.namespace, stored)
        found[name] = _output(plan, names.AGENT if kind == "PrometheusAgent" else names.SERVER, name)
    return found


def _data(manifest: Manifest) -> Mapping[str, str]:
    """Return an object's data as the API server stores it."""
    if manifest["kind"] == "ConfigMap":
        return dict(manifest["data"])
    return {key: base64.b64encode(text.encode()).decode() for key, text in manifest["stringData"].items()}


def _stored(manifest: Manifest) -> Manifest:
    meta = manifest["metadata"]
    metadata = {"uid": f"uid-{meta['name']}", "resourceVersion": "1", "generation": 1, **meta}
    return {**manifest, "metadata": metadata}


def _settled(cluster: Cluster, kind: str, name: str, namespace: str, stored: Mapping[At, Mapping[str, str]]) -> Plan:
    """Return the plan once all referenced objects have been read."""
    plan = cluster.plan(name, namespace, kind)
    desired: tuple[Reference, ...] = next(
        (step.action.references for step in plan.steps if isinstance(step.action, ReadReferences)), ()
    )
    for reference in desired:
        data = stored[reference.source, reference.namespace, reference.name]
        metadata = {
            "name": reference.name, "namespace": reference.namespace, "uid": f"uid-{reference.name}",
            "resourceVersion": "1",
        }  # fmt: skip
        cluster.cache.store([reference], msgspec.convert({"metadata": metadata, "data": data}, ReferencedData))
    return cluster.plan(name, namespace, kind) if desired else plan


def _output(plan: Plan, of: names.PrometheusNames, name: str) -> Output:
    if plan.refused:
        return Output("")
    rules: dict[str, Any] = {}
    for manifest in applied(plan):
        if manifest["kind"] == "ConfigMap" and manifest["metadata"]["name"].startswith(of.rules_config_map(name, 0)):
            rules |= {re.sub(r"-uid-.*(?=\.yaml$)", "", file): text for file, text in manifest["data"].items()}
    own = any(m["kind"] == "Secret" and m["metadata"]["name"] == of.config_secret(name) for m in applied(plan))
    return Output(config_text(plan, of.config_secret(name)) if own else "", rules)
