"""How the kinds that run pods take defaults from a class."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from common.sdk import ClassSupport
from common.sdk.classes import value_at_path

_SELECTED = ("serviceMonitor", "podMonitor", "probe", "scrapeConfig", "rule", "alertmanagerConfig")
_VOLUME_SOURCES = ("storage.volumeClaimTemplate", "storage.emptyDir", "storage.ephemeral")
_REQUEST = "spec.resources.requests.storage"


def _volumes(spec: Any) -> Mapping[str, str | int]:
    storage = spec.storage
    requests = {
        f"spec.storage.volumeClaimTemplate.{_REQUEST}": value_at_path(
            storage and storage.volume_claim_template, _REQUEST
        ),
        f"spec.storage.ephemeral.volumeClaimTemplate.{_REQUEST}": value_at_path(
            storage and storage.ephemeral, f"volumeClaimTemplate.{_REQUEST}"
        ),
    }
    return {field: size for field, size in requests.items() if size is not None}


def _backup_obstacle(spec: Any) -> str:
    if spec.listen_local:
        return "Snapshot Jobs cannot reach a server with spec.listenLocal"
    if spec.storage is not None and (spec.storage.empty_dir, spec.storage.ephemeral) != (None, None):
        return "Snapshot Jobs need a server with spec.storage.volumeClaimTemplate"
    return ""


CLASS_SUPPORT = ClassSupport(
    size=lambda spec: ("spec.replicas", spec.replicas),
    running_size=min,  # each shard has a StatefulSet
    image_fields=("image", "tag", "sha"),
    backup_obstacle=_backup_obstacle,
    volumes=_volumes,
    unstored_defaults=("replicas",),
    own_fields=("shards",),  # an autoscaler cannot read the scale without a stored value
    excluded_by={
        # The policy select-namespaces lets anyone set one selector of a pair, which alone selects nothing elsewhere.
        **{f"{kind}Selector": (f"{kind}NamespaceSelector",) for kind in _SELECTED},
        **{f"{kind}NamespaceSelector": (f"{kind}Selector",) for kind in _SELECTED},
        **{source: tuple(other for other in _VOLUME_SOURCES if other != source) for source in _VOLUME_SOURCES},
        **dict.fromkeys(("image", "tag", "sha"), ("version",)),
    },
)
