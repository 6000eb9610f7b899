"""The resources in pod_variants.yaml, and the objects that they refer to."""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import NamedTuple

import yaml

from tests.parity.cases import API, VERSION_OF
from tests.parity.credentials import credentials
from tests.support.prom.observations import NAMESPACE, Manifest, resource

_THANOS_FILES = {
    "bucket": "{type: FILESYSTEM, config: {directory: /dev/shm/bucket}}",
    "tracing": "{type: JAEGER, config: {service_name: thanos, disabled: true}}",
    "query": "[{static_configs: ['127.0.0.1:1']}]",
    "alertmanagers": "{alertmanagers: [{static_configs: ['127.0.0.1:2'], api_version: v2}]}",
    "relabel": "[{action: labeldrop, regex: region}]",
}


class Variant(NamedTuple):
    """A spec with a name."""

    kind: str
    name: str
    spec: Manifest

    def __str__(self) -> str:
        return f"{self.kind}-{self.name}"

    @property
    def needs_thanos(self) -> bool:
        """Whether its pod runs Thanos."""
        return self.kind == "ThanosRuler" or "thanos" in self.spec

    def resource(self, prometheus: str, thanos: str) -> Manifest:
        """Return the resource with these versions."""
        if self.kind == "ThanosRuler":
            spec = {**self.spec, "version": f"v{thanos}"}
        else:
            sidecar = {"thanos": {**self.spec["thanos"], "version": f"v{thanos}"}} if self.needs_thanos else {}
            spec = {"serviceMonitorSelector": {}, **self.spec, **sidecar, "version": f"v{prometheus}"}
        return {**resource(self.kind, self.name, spec), "apiVersion": f"{API}/{VERSION_OF.get(self.kind, 'v1')}"}

    def referenced(self, namespace: str = NAMESPACE) -> list[Manifest]:
        """Return the Secrets and ConfigMaps that it may use."""
        secrets = {"thanos": _THANOS_FILES} | {name: {"file": name} for name in self.spec.get("secrets", ())}
        config_maps = {name: {"file": name} for name in self.spec.get("configMaps", ())}
        return credentials(namespace) + [
            {"apiVersion": "v1", "kind": kind, "metadata": {"name": name, "namespace": namespace}, field: data}
            for kind, field, named in (("Secret", "stringData", secrets), ("ConfigMap", "data", config_maps))
            for name, data in named.items()
        ]


@cache
def variants() -> tuple[Variant, ...]:
    """Return all variants."""
    parsed = yaml.load(Path(__file__).with_suffix(".yaml").read_text(), yaml.CSafeLoader)
    kinds = (kind for kind in parsed if not kind.startswith("."))
    return tuple(Variant(kind, name, spec) for kind in kinds for name, spec in parsed[kind].items())
