"""What is seen around a cluster's nodes: the Kubernetes they run on, what stands beside them, an older resource."""

from __future__ import annotations

from msgspec import Struct, field

from common.workload.registry import Registry


class Surroundings(Struct, frozen=True, kw_only=True):
    """What is seen of the Kubernetes around the cluster."""

    offline: bool = False
    """True under `plan`: nothing is known of it."""
    registry: Registry = Registry()
    zones: frozenset[str] | None = frozenset()
    """Zones that a machine is labelled with. This and the next two are None if the operator may not list the kind."""
    csi_drivers: frozenset[str] | None = frozenset()
    storage_classes: frozenset[str] | None = frozenset()
    rigid_classes: frozenset[str] = frozenset()
    """Classes of volumes that are too small which do not let them grow."""
    missing_secrets: tuple[str, ...] = ()
    secure_settings: tuple[tuple[str, str], ...] = ()
    """Secrets of `spec.secureSettings` that are there, each with its resourceVersion."""
    former: tuple[str, ...] = ()
    """What is left of a deleted cluster of this name, and about to go with it."""
    predecessor: str = ""
    """A StatefulSet by which the operator of 2017 still runs this cluster."""
    kept_volumes: bool = False
    """Volumes of such a cluster are there and stay."""


class Beside(Struct, frozen=True):
    """An object that stands beside the cluster."""

    api_version: str
    kind: str
    name: str
    uid: str


class Notes(Struct, frozen=True, kw_only=True):
    """What an older resource says that concerns nobody but the conditions, and how its StorageClasses shall be."""

    not_acted_on: tuple[str, ...] = ()
    plain_text_keys: tuple[str, ...] = ()
    provisioner: str = ""
    class_parameters: dict[str, str] = field(default_factory=dict)
    reclaim_policy: str = ""
