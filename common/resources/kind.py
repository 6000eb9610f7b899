"""The declaration of a resource kind, a decoded custom resource, and the problems that make one invalid."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, Literal

import msgspec

from common.kube.objects import Object
from common.kube.resource import Resource

MAX_LABEL_LENGTH = 63  # characters of a label's value, or of a DNS label


@dataclass(frozen=True)
class Column:
    """A column of `kubectl get`; those with a priority above 0 show with `-o wide` only."""

    name: str
    path: str
    type: str = "string"
    description: str = ""
    priority: int = 0
    format: str = ""


AGE = Column("Age", ".metadata.creationTimestamp", "date")
"""The API server leaves its own Age column out as soon as a type names columns."""


@dataclass(frozen=True)
class Scale:
    """Where the scale subresource (`kubectl scale`, autoscalers) finds its numbers."""

    spec_path: str = ".spec.size"
    status_path: str = ".status.size"
    selector_path: str = ""


@dataclass(frozen=True)
class ValidationRule:
    """A CEL rule and what to tell whoever breaks it. The API server checks it; decode cannot."""

    rule: str
    message: str


def _phase(status: Mapping[str, Any]) -> str:
    return str(status.get("phase", ""))


@dataclass(frozen=True)
class OneShot:
    """Marks a kind whose resources run once: snapshots and restores."""

    phase: Callable[[Mapping[str, Any]], str] = _phase
    """The phase in a stored status. `Succeeded` and `Failed` are final."""
    overwrites: Callable[[CustomResource], str] | None = None
    """For restores: the name of the cluster whose data it replaces."""
    reuses_name: bool = False
    """Every restore of a cluster must have the same name, so re-creating one manually is a deliberate repeat."""


class CustomResource(Object, kw_only=True):
    """One resource as last seen. Shared by all who read it: never changed in place."""

    kind: Kind
    spec: Any
    """An instance of `kind.spec`, or None where it cannot be decoded."""
    status: dict[str, Any]
    problem: Problem | None = None
    """Why `spec` is None."""
    spec_json: bytes = b""
    """The spec as submitted, with sorted keys. Kept only for kinds that record their last accepted spec."""
    submitted: CustomResource | None = None
    """Set if `spec` is the last accepted one: the resource with the rejected edit."""

    @property
    def hub(self) -> Any:
        """The same wish in the newest type's words."""
        return self.kind.to_hub(self)


def no_conversion(resource: CustomResource) -> Any:
    """The conversion of a hub type: none."""
    return resource


@dataclass(frozen=True, eq=False)
class Kind:
    """One version of a type, declared once beside its Structs; CRD, decoding and conversion follow from it."""

    resource: Resource
    spec: type[Any]
    status: type[Any] | None
    """None where the status has no schema of its own: then anything may stand there."""
    singular: str
    short_names: tuple[str, ...] = ()
    categories: tuple[str, ...] = ()
    columns: tuple[Column, ...] = ()
    scale: Scale | None = None
    served: bool = True
    storage: bool = True
    """True for one version of each type: the one that the API server keeps in its store."""
    to_hub: Callable[[CustomResource], Any] = no_conversion
    spec_rules: tuple[ValidationRule, ...] = ()
    preserve_unknown: bool = False
    """Keep fields that the schema does not name, at every level of the spec, and take null for absent.

    For types that lived without a schema or whose schema is larger than ours: what their users write must come through.
    """
    family: str = "cluster"
    """Kinds of one family name their objects alike, so that two resources of one name cannot both be served."""
    doc: str = ""
    """The sentence that `kubectl explain` opens with."""
    revision: int = 1
    """Goes up with every change of the schema: so an older operator leaves a newer one's CRD alone."""
    accepted_spec: Literal["status", "annotation"] | None = None
    """Where the last accepted spec is stored. `status` needs the field `lastAcceptedSpec` in the status schema;
    `annotation` is for kinds whose CRD may belong to another project and prune that field."""
    live_status: tuple[str, ...] = ()
    """Status fields that describe the running application. They are removed while it cannot be observed."""
    one_shot: OneShot | None = None

    def __post_init__(self) -> None:
        if len(self.key) > MAX_LABEL_LENGTH:
            raise ValueError(f"{self.key} is too long for the label that names it on every owned object")

    @property
    def key(self) -> str:
        """Kind and group, as `EtcdCluster.data.triad.dev`; also a label value."""
        return f"{self.resource.kind}.{self.resource.group}"


class Problem(msgspec.Struct, frozen=True):
    """A CamelCase code for machines, and one line for people that names the place and says what is expected there."""

    code: str
    message: str


class InvalidResource(Exception):
    """A person must change something; `problem` says what. Nothing gets better by trying again."""

    def __init__(self, code: str, message: str) -> None:
        super().__init__(message)
        self.problem = Problem(code, message)
