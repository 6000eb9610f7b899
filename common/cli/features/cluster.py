"""A live resource that runs pods, as the commands pass it to an application."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any

lazy import msgspec

from common.cli.features.application import Application, ClusterKind
from common.workload.names import INSTANCE_LABEL, KIND_LABEL
lazy from common.resources.class_record import stored_record
lazy from common.resources.decode import decode

if TYPE_CHECKING:
    from common.cli.api import Object
    from common.resources.kind import CustomResource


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
        """The submitted spec with the defaults of its class. In a legacy kind, a value can be of any type."""
        spec = self.object.get("spec") if self._classed is None else msgspec.json.decode(self._classed.spec_json)
        return spec if isinstance(spec, dict) else {}

    @property
    def annotations(self) -> dict[str, str]:
        """The annotations, with those of its class."""
        if self._classed is not None:
            return self._classed.metadata.annotations
        return self.object["metadata"].get("annotations") or {}

    @cached_property
    def _classed(self) -> CustomResource | None:
        """The decoded resource if it has a class. Only then is the whole operator imported."""
        if stored_record(self.status) is None:
            return None
        kind = next((kind for kind in self.application.operator().kinds if kind.key == self.kind.key), None)
        return None if kind is None or kind.classes is None else decode(kind, self.object)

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
