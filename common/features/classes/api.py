"""The class kind of an operator."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from typing import Annotated, Any, ClassVar, cast

import msgspec
from msgspec import Meta, Struct, defstruct

from common.features.classes.backups.api import ClassBackups, ClassRetirement, KubernetesClusterId
from common.features.classes.backups.defaults import SCHEDULES, BackupSupport, backup_faults
from common.features.classes.rollout import HALTED, ROLLED_OUT, ClassStatus, Rollout
from common.features.classes.selector import LabelSelector
from common.features.classes.validation import check_class
from common.json_types import JsonDict
from common.kube.resource import Resource
from common.resources.class_record import Limits
from common.resources.fields import Embedded, doc
from common.resources.kind import AGE_COLUMN, CLASS_FAMILY, Column, Kind, Readiness

REVISION_LENGTH = 10
MAX_RETIRED = 1000


class ClassSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The defaults and limits of the clusters that use the class."""

    cluster_kinds: ClassVar[tuple[Kind, ...]] = ()
    """The kinds that can use the class. If there are several, `defaults` and `limits` have a section for each."""
    backup_support: ClassVar[BackupSupport] = BackupSupport()

    default: Annotated[bool, doc("Whether new clusters that name no class get this one.")] = False
    namespace_selector: Annotated[
        LabelSelector, doc("Namespaces whose clusters may use the class. If unset, all may.")
    ] = LabelSelector()
    defaults: Annotated[Embedded, doc("Any part of a cluster's spec. A value in the cluster's own spec wins.")] = {}
    limits: Limits = Limits()
    backups: ClassBackups | None = None
    backup_owner: Annotated[
        KubernetesClusterId | None,
        doc(
            "Hands the folders in backups over to the Kubernetes cluster with this ID, which is the UID of its "
            "namespace kube-system. If unset, a folder belongs to the first Kubernetes cluster that uses it."
        ),
    ] = None
    retired: Annotated[
        list[ClassRetirement],
        doc("Clusters and namespaces whose backups no later owner of their names gets. An entry can stay for good."),
        Meta(max_length=MAX_RETIRED),
    ] = []
    rollout: Rollout = Rollout()

    def __post_init__(self) -> None:
        if self.retired and self.backups is None:
            raise ValueError("retired: A retirement is recorded in the class's destination. Set backups, or remove it")
        for kind in self.cluster_kinds:
            section = (section_name(kind),) if len(self.cluster_kinds) > 1 else ()
            defaults = dict(self.defaults_for(kind))
            for fault in backup_faults(kind, defaults, self.backups, self.backup_support, ("defaults", *section)):
                raise ValueError(f"{fault.field}: {fault.message}")
            if kind in self.backup_support.separate_schedules:
                defaults.pop(SCHEDULES, None)
            check_class(kind, defaults, self.limits_for(kind), section)

    def defaults_for(self, kind: Kind) -> JsonDict:
        """Return the defaults of one kind as they are written: part of its spec, and perhaps `metadata`."""
        return self.defaults if len(self.cluster_kinds) == 1 else getattr(self.defaults, section_name(kind))

    def limits_for(self, kind: Kind) -> Limits:
        """Return the limits of one kind."""
        return self.limits if len(self.cluster_kinds) == 1 else getattr(self.limits, section_name(kind))


def section_name(kind: Kind) -> str:
    """Return the field of `defaults` and `limits` for one of several kinds, such as `thanosRuler`."""
    name = kind.resource.kind
    return name[0].lower() + name[1:]


def class_revision(spec: ClassSpec) -> str:
    """Return a digest of what a rollout carries to the clusters. The other fields apply at once."""
    content = msgspec.json.encode([spec.defaults, spec.backups], order="sorted")
    return hashlib.sha256(content).hexdigest()[:REVISION_LENGTH]


def class_kind(resource: Resource, *clusters: Kind, revision: int = 1, backups: BackupSupport | None = None) -> Kind:
    """Declare the cluster-scoped class kind of these cluster kinds."""
    names = ", ".join(kind.resource.kind for kind in clusters)
    return Kind(
        resource=resource,
        spec=_spec_type(clusters, backups or BackupSupport()),
        status=ClassStatus,
        singular=resource.kind.lower(),
        columns=(
            Column("Default", ".spec.default", "boolean"),
            Column("Revision", ".status.revision"),
            Column("Updated", ".status.rollout.progress"),
            Column("Wave", ".status.rollout.wave"),
            Column("Rollout", f'.status.conditions[?(@.type=="{ROLLED_OUT}")].reason'),
            Column("Status", '.status.conditions[?(@.type=="Ready")].reason'),
            AGE_COLUMN,
        ),
        family=CLASS_FAMILY,
        doc=f"Defaults and limits for resources of kind {names}.",
        revision=revision,
        readiness=Readiness(stalled=frozenset({HALTED}), conditions=(ROLLED_OUT,), follows="Accepted"),
        optional=True,
    )


def _spec_type(clusters: tuple[Kind, ...], backups: BackupSupport) -> type[ClassSpec]:
    fields = []
    if len(clusters) > 1:
        about = "Any part of the spec of a {}. Its triad.dev annotations go into metadata.annotations."
        defaults: dict[Kind, tuple[Any, JsonDict]] = {
            kind: (Annotated[Embedded, doc(about.format(kind.resource.kind))], {}) for kind in clusters
        }
        fields.append(_sections("defaults", "Defaults of each kind. A value in a resource itself wins.", defaults))
        fields.append(_sections("limits", "Limits of each kind.", dict.fromkeys(clusters, (Limits, Limits()))))
    namespace = {"__doc__": ClassSpec.__doc__, "cluster_kinds": clusters, "backup_support": backups}
    spec = defstruct(ClassSpec.__name__, fields, bases=(ClassSpec,), kw_only=True, namespace=namespace)
    return cast("type[ClassSpec]", spec)


def _sections(name: str, description: str, sections: Mapping[Kind, tuple[Any, Any]]) -> tuple[str, type, Any]:
    fields = [(section_name(kind), type_, default) for kind, (type_, default) in sections.items()]
    namespace = {"__doc__": description}
    struct = defstruct(f"Class{name.title()}", fields, frozen=True, omit_defaults=True, namespace=namespace)
    return name, struct, msgspec.field(default_factory=struct)
