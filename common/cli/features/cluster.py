"""A live resource that runs pods, as the commands pass it to an application."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from common.cli.features.application import Application, ClusterKind
from common.workload.names import INSTANCE_LABEL, KIND_LABEL

if TYPE_CHECKING:
    from common.cli.api import Object


@dataclass(frozen=True)
class Cluster:
    """A live resource that runs pods."""

    application: Application
    kind: ClusterKind
    object: Object

    @property
    def name(self) -> str:
        """The name of the resource."""
        return str(self.object["metadata"]["name"])

    @property
    def namespace(self) -> str:
        """The namespace of the resource, which is empty for a class."""
        return str(self.object["metadata"].get("namespace", ""))

    @property
    def spec(self) -> dict[str, Any]:
        """The spec as submitted. A legacy kind has no schema, so its values can be of any type."""
        spec = self.object.get("spec")
        return spec if isinstance(spec, dict) else {}

    @property
    def status(self) -> dict[str, Any]:
        """The status, which is empty until an operator has reconciled the resource."""
        return self.object.get("status") or {}

    def condition(self, type_: str) -> dict[str, Any]:
        """Return a condition, or an empty mapping."""
        return next((c for c in self.status.get("conditions") or () if c.get("type") == type_), {})

    @property
    def selector(self) -> str:
        """The label selector of the objects that it owns, including its Jobs and their pods."""
        return f"{KIND_LABEL}={self.kind.key},{INSTANCE_LABEL}={self.name}"

    @property
    def argument(self) -> str:
        """How a suggested command names it."""
        return f"-n {self.namespace} {self}" if self.namespace else str(self)

    def __str__(self) -> str:
        return f"{self.kind.names[0]}/{self.name}"
