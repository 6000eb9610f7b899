"""What the Prometheus operator does besides applying and deleting objects."""

from __future__ import annotations

from typing import Any

from common.control.plan import Call
from common.workload.volume_refresh import VolumeRefresh
from prom_operator.config.errors import ResourceRef
from prom_operator.config.references import Reference
from prom_operator.server.observation.bindings import BindingState


class ReadReferences(Call, frozen=True):
    """Read the keys of Secrets and ConfigMaps that a configuration refers to. Only names stand here, never values."""

    references: tuple[Reference, ...]


class CreateConfiguration(Call, frozen=True):
    """Create an empty configuration for a Prometheus whose user writes it; one that is there stays as it is."""

    secret: dict[str, Any]


class TellVerdicts(Call, frozen=True):
    """Tell monitors and rules that they are left out, and why, or that they no longer are."""

    verdicts: tuple[tuple[ResourceRef, BindingState | None], ...]
    """None: this Prometheus has nothing to do with it any more."""


class RefreshPods(Call, frozen=True):
    """Make the kubelets fetch the new files at once, by a change of the pods themselves."""

    pods: tuple[tuple[str, str], ...]
    """Name and UID."""
    told: VolumeRefresh
    """What is written into their annotation."""


class KeepPods(Call, frozen=True):
    """Leave a StatefulSet its pod template, and note for what that is right. Nothing but what stands here changes."""

    stateful_set: str
    uid: str
    resource_version: str
    """Of the state that the note is about."""
    note: str
    replicas: int | None = None
    """None: as many as there are."""


class DropKeys(Call, frozen=True):
    """Take keys out of a ConfigMap or Secret that another operator put there: an apply leaves those as they are."""

    kind: str
    name: str
    uid: str
    keys: tuple[str, ...]


class ConfirmClaims(Call, frozen=True):
    """Read PVCs from the API server, and stop the plan if one of them is being deleted."""

    claims: tuple[str, ...]


class PauseRollout(Call, frozen=True):
    """Raise the partition of a StatefulSet so that its controller replaces no pod."""

    stateful_set: str
    uid: str
    resource_version: str
    partition: int
    previous: int
    """The partition to restore later; it is stored in an annotation."""


class ResumeRollout(Call, frozen=True):
    """Undo PauseRollout."""

    stateful_set: str
    uid: str
    resource_version: str
    partition: int | None
    """None if the update strategy has no partition any more."""
