"""The declaration of a resource kind, a decoded custom resource, and the problems that make one invalid."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, Generic, Literal, TypeVar

import msgspec

from common.json_types import JsonDict, JsonMapping
from common.keys.declaration import MetadataKey
from common.kube.objects import Object, ObjectMeta
from common.kube.resource import Resource
from common.resources.class_meta import ClassedMeta
from common.resources.class_record import ClassRecord
from common.resources.class_support import ClassSupport

MAX_LABEL_LENGTH = 63  # limit of both label values and DNS labels
CLASS_FAMILY = "class"
DEFAULT_STATUS = {"observedGeneration": 0}
"""What the API server shows until the operator writes a status. kstatus takes a resource without one for ready."""


@dataclass(frozen=True)
class Column:
    """A printer column. Columns with a priority above 0 appear only with `-o wide`."""

    name: str
    path: str
    type: str = "string"
    description: str = ""
    priority: int = 0
    format: str = ""


SIZE_PATH = "..['spec','status'].size"
"""The first match is shown: `spec.size`, unless a class sets the size. A union is valid only after two dots."""
AGE_COLUMN = Column("Age", ".metadata.creationTimestamp", "date")
"""The API server omits its default Age column when a CRD declares printer columns."""


@dataclass(frozen=True)
class Scale:
    """The field paths of the scale subresource."""

    spec_path: str = ".spec.size"
    status_path: str = ".status.size"
    selector_path: str = ""


@dataclass(frozen=True)
class ValidationRule:
    """A CEL rule and its error message. Only the API server evaluates it."""

    rule: str
    message: str


def _phase(status: JsonMapping) -> str:
    return str(status.get("phase", ""))


@dataclass(frozen=True)
class OneShot:
    """Marks a kind whose resources run once: snapshots and restores."""

    phase: Callable[[JsonMapping], str] = _phase
    """The phase in a stored status. `Succeeded` and `Failed` are final."""
    overwrites: Callable[[CustomResource], str] | None = None
    """For restores: the name of the cluster whose data it replaces. The operator must watch ConfigMaps and PVCs."""
    reuses_name: bool = False
    """Every restore of a cluster must have the same name, so re-creating one manually is a deliberate repeat."""


def _never(status: JsonMapping) -> bool:
    return False


@dataclass(frozen=True)
class Readiness:
    """Marks a kind that has the Ready condition, and classifies the reasons of its other conditions."""

    stalled: frozenset[str] = frozenset()
    """Reasons that require manual action. Omit one that outlasts the edit that fixes it: that edit would fail."""
    routine: frozenset[str] = frozenset()
    """Reasons of Progressing that keep a Ready cluster Ready. They only delay it after an edit."""
    tolerated: frozenset[str] = frozenset()
    """Reasons of Degraded that do not affect Ready."""
    conditions: tuple[str, ...] = ()
    """The application's own condition types that report what blocks the spec."""
    scheduled: Callable[[JsonMapping], bool] = _never
    """For snapshots: whether a status is that of a schedule that is in effect."""
    follows: str = ""
    """For a kind without Available and Progressing: the type of the condition that makes it Ready."""
    prerequisites: frozenset[str] = frozenset()
    """Routine reasons that also delay Ready after an outage, even if Progressing shows another reason."""


def _nothing_ignored(spec: object) -> Iterable[str]:
    return ()


@dataclass(frozen=True)
class LegacyAPI:
    """Marks a kind that had no schema and was decoded by Go: keys match in any case, and "" means unset."""

    internal: frozenset[str] = frozenset()
    """Paths that the original operator wrote into the spec for itself. They are not reported as unknown."""
    guarded: frozenset[str] = frozenset()
    """Paths that an admission policy reads. It sees only the exact key, so no other spelling may take effect."""
    without_rollout: frozenset[str] = frozenset()
    """For clusters: the top-level fields whose edits restart no pod. Their complement is stored as a digest."""
    ignored_fields: Callable[[Any], Iterable[str]] = _nothing_ignored
    """For backups and restores: describes the fields of a spec that are set but have no effect."""


# A type parameter would be inferred as invariant, because the struct is not frozen.
SpecT_co = TypeVar("SpecT_co", covariant=True, default=Any)


class CustomResource(Object, Generic[SpecT_co], kw_only=True):
    """A decoded resource. Instances are shared through the cache and must not be modified."""

    kind: Kind[SpecT_co]
    spec: SpecT_co
    """None if there is a `problem`. Such a resource is never passed to `observe`."""
    status: JsonDict
    """Empty until the operator has written one."""
    problem: Problem | None = None
    """Why `spec` is None."""
    spec_json: bytes = b""
    """The submitted spec with its class's defaults, and sorted keys. Only for kinds that record an accepted spec,
    and for an invalid class."""
    submitted: CustomResource[SpecT_co] | None = None
    """Set if `spec` is the last accepted one: the resource with the rejected edit."""
    ignored_keys: tuple[str, ...] = ()
    """For legacy kinds: describes the keys of the spec that set no field."""
    corrections_deferred: bool = False
    """For legacy kinds: whether some fields take effect only with the next edit that restarts the pods."""
    class_name: str | None = None
    """The class that the user has named: "" for none, and None if nothing is said."""

    def __post_init__(self) -> None:
        if self.status == DEFAULT_STATUS:
            self.status = {}

    @property
    def hub(self) -> Any:
        """The resource converted to the hub version."""
        return self.kind.to_hub(self)

    @property
    def class_record(self) -> ClassRecord | None:
        """What the resource has taken from its class. `status` lacks it."""
        return self.metadata.record if isinstance(self.metadata, ClassedMeta) else None

    @property
    def own_fields(self) -> JsonDict:
        """The submitted spec without the defaults of a class."""
        meta = self.metadata
        fields = msgspec.json.decode((meta.own_spec_json if isinstance(meta, ClassedMeta) else self.spec_json) or b"{}")
        return fields if isinstance(fields, dict) else {}

    def condition(self, type_: str) -> JsonDict:
        """Return the condition of this type from the status, or an empty dict."""
        return next((c for c in self.status.get("conditions") or () if c.get("type") == type_), {})


def no_conversion(resource: CustomResource) -> CustomResource:
    """Return the resource unchanged."""
    return resource


@dataclass(frozen=True, eq=False)
class Kind[SpecT = Any]:
    """One version of a resource kind. Its CRD, decoding and conversion are derived from this declaration."""

    resource: Resource
    spec: type[SpecT]
    status: type | None
    """None for a status without a schema."""
    singular: str
    short_names: tuple[str, ...] = ()
    categories: tuple[str, ...] = ()
    columns: tuple[Column, ...] = ()
    scale: Scale | None = None
    served: bool = True
    storage: bool = True
    """Whether this is the storage version. Exactly one version of a kind is."""
    to_hub: Callable[[CustomResource], Any] = no_conversion
    spec_rules: tuple[ValidationRule, ...] = ()
    preserve_unknown: bool = False
    """Preserve unknown fields at every level of the spec, and allow null for optional fields.

    For kinds whose original CRD had no schema, or has more fields than this one.
    """
    family: str = "cluster"
    """Kinds of one family generate the same object names, so their resources cannot share a name."""
    doc: str = ""
    """The description that `kubectl explain` prints first."""
    revision: int = 1
    """Increase it when fields or validation change, so that an older operator does not revert the CRD."""
    accepted_spec: Literal["status", "annotation"] | None = None
    """Where the last accepted spec is stored. `status` needs the field `lastAcceptedSpec` in the status schema;
    `annotation` is for kinds whose CRD may belong to another project and prune that field."""
    live_status: tuple[str, ...] = ()
    """Status fields that describe the running application. They are removed while it cannot be observed."""
    one_shot: OneShot | None = None
    legacy: LegacyAPI | None = None
    readiness: Readiness | None = None
    container_resources: Mapping[str, str] = field(default_factory=dict)
    """By the kind of a workload, the fields that set the requests and limits of its containers."""
    descriptions: Mapping[str, str] = field(default_factory=dict)
    """By name, for the fields of the spec that have no description of their own."""
    auxiliary: bool = False
    """Whether a resource manages something inside the cluster of another, and has no pods of its own."""
    operations: Literal["spec", "annotations"] | None = None
    """Where maintenance windows, hibernation and rebalancing are set, if the kind has them."""
    optional: bool = False
    """Whether the operator also runs if the CRD of this kind, or the RBAC rules for it, are not installed."""
    metadata_keys: tuple[MetadataKey, ...] = ()
    """The application's own labels and annotations, which are checked along with triad's."""
    isolate_copy: Callable[[JsonDict, ObjectMeta], None] | None = None
    """For a kind that a restore can create: changes a valid spec, in place, into the one in effect for a copy."""
    recorded_fields: Callable[[ObjectMeta], JsonDict] | None = None
    """Returns the defaults that the operator has recorded on a resource, for top-level fields that its spec omits."""
    classes: ClassSupport | None = None
    """Set if a resource can have a class. It names that in `spec.className`, or where `operations` are annotations."""

    def __post_init__(self) -> None:
        if len(self.key) > MAX_LABEL_LENGTH:
            raise ValueError(f"{self.key} is too long to be a label value on owned objects")

    @property
    def is_cluster(self) -> bool:
        """Whether a resource of this kind runs an application."""
        return self.one_shot is None and not self.auxiliary and not self.is_class

    @property
    def is_class(self) -> bool:
        """Whether a resource of this kind holds defaults and limits for clusters."""
        return self.family == CLASS_FAMILY

    @property
    def key(self) -> str:
        """Kind and group, as `EtcdCluster.data.triad.dev`; also a label value."""
        return f"{self.resource.kind}.{self.resource.group}"


class Problem(msgspec.Struct, frozen=True):
    """Why a resource is invalid: a CamelCase reason, and a message that names the field and what is expected."""

    code: str
    message: str
    field: str = ""
    """Such as `spec.snapshots[0].schedule`; empty if it is not about one field."""


class InvalidResource(Exception):
    """The user must fix the resource. Retrying does not help."""

    def __init__(self, code: str, message: str, *, field: str = "") -> None:
        super().__init__(message)
        self.problem = Problem(code, message, field)
