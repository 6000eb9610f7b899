"""Every field that prometheus-operator's types have, recorded from its CRDs."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import yaml

RECORDED = Path(__file__).parents[1] / "golden" / "prom" / "fields.yaml"
CORE = frozenset({
    "affinity", "containers", "dnsConfig", "emptyDir", "ephemeral", "hostAliases", "imagePullSecrets", "initContainers",
    "resources", "securityContext", "thanos", "tolerations", "topologySpreadConstraints", "volumeClaimTemplate",
    "volumeMounts", "volumes",
})  # fmt: skip
"""Embedded Kubernetes types and fields that are covered elsewhere. Their subfields are not recorded."""
KINDS = frozenset({
    "Prometheus", "PrometheusAgent", "ServiceMonitor", "PodMonitor", "Probe", "ScrapeConfig", "PrometheusRule",
})  # fmt: skip


Fields = dict[str, Any]
"""Field names with their subfields, or None for a leaf. Lists and maps add no level."""


def fields_of(crd: Mapping[str, Any]) -> Fields:
    """Return the fields under spec."""
    (version,) = crd["spec"]["versions"]
    return _below(version["schema"]["openAPIV3Schema"]["properties"]["spec"])


def _below(schema: Mapping[str, Any]) -> Fields:
    found: Fields = {}
    for inner in (schema.get("items"), schema.get("additionalProperties")):
        if isinstance(inner, dict):
            found |= _below(inner)
    for name, property_ in schema.get("properties", {}).items():
        found[name] = None if name in CORE else _below(property_) or None
    return found


def record(crds: list[Mapping[str, Any]]) -> None:
    """Write the fields of the CRDs to the recording."""
    result = {crd["spec"]["names"]["kind"]: fields_of(crd) for crd in crds if crd["spec"]["names"]["kind"] in KINDS}
    with RECORDED.open("w") as file:
        file.write("# Written by `make parity-record`: the fields of prometheus-operator v0.85.0's types.\n")
        yaml.dump(result, file, yaml.CSafeDumper, default_flow_style=None, width=120)


def recorded() -> dict[str, Fields]:
    """Return the recorded fields by kind."""
    found: dict[str, Fields] = yaml.load(RECORDED.read_text(), yaml.CSafeLoader)
    return found
