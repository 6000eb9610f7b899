"""Decides which class a cluster has, and which record it should keep. Pure."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct
from msgspec.structs import replace

from common.control.plan import Reason, Refused
from common.control.spec import accepted_spec
from common.features.classes.admission import admits, for_new_clusters
from common.features.classes.api import ClassSpec, class_revision
from common.features.classes.backups.api import location_of
from common.features.classes.resolve import resolve
from common.features.classes.selector import NAMESPACE_NOT_SELECTED, selects_by_label
from common.json_types import JsonMapping
from common.kube.resource import NAMESPACE_NAME_LABEL
from common.resources.class_merge import SCHEDULES
from common.resources.class_meta import AWAITING_CLASS, Origin
from common.resources.class_record import MAX_ENCODED_BYTES, ClassRecord, encode_record
from common.resources.kind import CustomResource, Kind
from common.workload.label_selector import selects
from common.workload.manifests import to_unstructured
from common.workload.pod_template import as_mapping, as_mappings

CLASS_NOT_FOUND = "ClassNotFound"
CLASS_UNREADABLE = "ClassUnreadable"
CLASS_WAIT_SECONDS = 60
"""How long a new cluster waits for a default class that is expected."""


class ClassObservation(Struct, frozen=True, kw_only=True):
    """A cluster, and what decides its class."""

    cluster: CustomResource
    class_kind: Kind
    classes: Mapping[str, CustomResource[ClassSpec]] | None
    """By name; None if they may not be read."""
    namespace_labels: Mapping[str, str] | None = None
    """None if they may not be read, or if no class needs them."""
    origin: Origin | None = None
    """What an earlier resource has left, for a cluster without a record."""
    has_data: bool = False
    """Whether it runs or has run, perhaps as an earlier resource or under another operator."""
    histories: Mapping[str, str] | None = None
    """For each class of `unselecting_defaults`, why its folder may hold this cluster's backups; empty if it has none.

    None outside the operator, which alone has the credentials.
    """
    expects_class: bool = False
    """Whether the classes are being installed, and this new cluster may have arrived just before its own."""


class Choice(Struct, frozen=True, kw_only=True):
    """The outcome for one cluster."""

    name: str = ""
    """The class that it has or waits for."""
    record: ClassRecord | None = None
    """What to store. If there is an obstacle, that is the present record."""
    obstacle: Reason | None = None
    pending_revision: str = ""
    """The current revision of the class, if the cluster may not take it yet."""

    @property
    def is_waiting(self) -> bool:
        """Whether the cluster has nothing of its class yet."""
        return bool(self.name) and (self.record is None or self.record.name != self.name)


def choose(observed: ClassObservation) -> Choice:
    """Return the class of a cluster. One that names none keeps the class that it has."""
    cluster = observed.cluster
    record = cluster.class_record
    if cluster.class_name == "":
        has_left = cluster.problem is None and accepted_spec.accepted_json(cluster) == cluster.spec_json
        return Choice(record=None if has_left else record)  # until then, a revert finds the same revision
    earlier = record or observed.origin
    name = cluster.class_name or (earlier.name if earlier else "")
    try:
        name = name or _default_class(observed)
        return _follow(observed, _usable_class(observed, name)) if name else Choice()
    except Refused as refused:
        return Choice(name=name or "(default)", record=record, obstacle=refused.reason)


def is_default(cluster_class: CustomResource[ClassSpec]) -> bool:
    """Whether a class is a default one. New clusters wait for an invalid one, which they could not get later."""
    return cluster_class.own_fields.get("default") is True if cluster_class.problem else cluster_class.spec.default


def needs_labels(cluster_class: CustomResource[ClassSpec]) -> bool:
    """Whether the name of a namespace is not enough to tell if a class selects it."""
    return selects_by_label(_selector(cluster_class))


def protects_by_default(cluster_class: CustomResource[ClassSpec], kind: Kind) -> bool:
    """Whether a class is a valid default one, and has schedules for a kind."""
    spec = cluster_class.spec
    return cluster_class.problem is None and spec.default and bool(spec.defaults_for(kind).get(SCHEDULES))


def relies_on_class(cluster: CustomResource) -> bool:
    """Whether a cluster can have backups, and its manifest does not say where they are."""
    schedules = cluster.own_fields.get(SCHEDULES)
    has_own = schedules == [] or any(schedule.get("destination") for schedule in as_mappings(schedules))
    return cluster.kind.isolate_copy is not None and not has_own


def unselecting_defaults(observed: ClassObservation) -> list[CustomResource[ClassSpec]]:
    """Return the default classes that would back up a new cluster if its namespace had other labels.

    A namespace that is recreated without its labels would otherwise start empty beside its backups.
    """
    cluster = observed.cluster
    if observed.has_data or not relies_on_class(cluster):
        return []
    classes = [one for one in _default_classes(observed) if protects_by_default(one, cluster.kind) and one.spec.backups]
    chosen = next((one for one in _default_classes(observed) if _is_known_to_select(observed, one)), None)
    searched = _location(chosen) if chosen in classes else None
    return [one for one in classes if not _is_known_to_select(observed, one) and _location(one) != searched]


def missed_default(observed: ClassObservation) -> CustomResource[ClassSpec] | None:
    """Return the class with schedules that a cluster would get if it were new."""
    chosen = next((one for one in _default_classes(observed) if _is_known_to_select(observed, one)), None)
    return chosen if chosen is not None and protects_by_default(chosen, observed.cluster.kind) else None


def _location(cluster_class: CustomResource[ClassSpec] | None) -> object:
    backups = None if cluster_class is None else cluster_class.spec.backups
    return None if backups is None else location_of(backups.destination)


def _selector(cluster_class: CustomResource[ClassSpec]) -> JsonMapping:
    if cluster_class.problem is not None:
        return as_mapping(cluster_class.own_fields.get("namespaceSelector"))
    return as_mapping(to_unstructured(cluster_class.spec.namespace_selector))


def _default_classes(observed: ClassObservation) -> list[CustomResource[ClassSpec]]:
    """As with StorageClasses, the newest of several wins, so it comes first."""
    classes = filter(is_default, (observed.classes or {}).values())
    return sorted(classes, key=lambda one: one.metadata.creation_timestamp, reverse=True)


def _default_class(observed: ClassObservation) -> str:
    if observed.has_data:
        return ""
    chosen = next((one for one in _default_classes(observed) if _selects_namespace(observed, one)), None)
    for other in unselecting_defaults(observed):
        _refuse_to_leave_history(observed, other)
    if chosen is None and observed.expects_class:
        cause = f"the Secrets for a class are new, but no default {observed.class_kind.resource.kind} has backups"
        message = f"Waiting up to {CLASS_WAIT_SECONDS} seconds for a default class, because {cause}"
        raise Refused(AWAITING_CLASS, f'{message}. To start without one, set this field to ""')
    return "" if chosen is None else chosen.metadata.name


def _refuse_to_leave_history(observed: ClassObservation, cluster_class: CustomResource[ClassSpec]) -> None:
    cluster = observed.cluster
    name = cluster_class.metadata.name
    if observed.histories is not None:
        history = observed.histories.get(name, "")
    elif cluster.condition("Accepted").get("reason") == NAMESPACE_NOT_SELECTED:
        history = "the operator has not ruled out that it has backups of this cluster"
    else:
        history = ""
    if history:
        problem = f"{cluster_class.kind.resource.kind} {name} does not select namespace {cluster.metadata.namespace}"
        raise Refused(
            NAMESPACE_NOT_SELECTED,
            f"{problem}, but {history}. To restore the cluster, give the namespace the labels of the class's "
            'namespaceSelector. To start without those backups, name another class, or "" for none',
        )


def _usable_class(observed: ClassObservation, name: str) -> CustomResource[ClassSpec]:
    resource = observed.class_kind.resource
    subject = f"{resource.kind} {name}"
    if observed.classes is None:
        remedy = f"Install the CRD and the cluster-wide RBAC rules for {resource.plural}"
        raise Refused(CLASS_UNREADABLE, f"{subject} cannot be read. {remedy}")
    if (found := observed.classes.get(name)) is None:
        raise Refused(CLASS_NOT_FOUND, f"{subject} does not exist. Choose one from `kubectl get {resource.plural}`")
    if found.problem is not None:
        raise Refused("ClassInvalid", f"{subject} is invalid. Ask its owner to correct {found.problem.message}")
    if not _selects_namespace(observed, found):
        namespace = observed.cluster.metadata.namespace
        remedy = "Choose another class, or ask its owner to change its namespaceSelector"
        raise Refused(NAMESPACE_NOT_SELECTED, f"{subject} does not select namespace {namespace}. {remedy}")
    return found


def _selects_namespace(observed: ClassObservation, cluster_class: CustomResource[ClassSpec]) -> bool:
    namespace = observed.cluster.metadata.namespace
    if observed.namespace_labels is None and needs_labels(cluster_class):
        subject = f"{cluster_class.kind.resource.kind} {cluster_class.metadata.name}"
        problem = f"{subject} selects namespaces by label, and namespace {namespace} cannot be read"
        raise Refused(CLASS_UNREADABLE, f"{problem}. Grant get on namespaces")
    labels = {**(observed.namespace_labels or {}), NAMESPACE_NAME_LABEL: namespace}
    return selects(_selector(cluster_class), labels)


def _is_known_to_select(observed: ClassObservation, cluster_class: CustomResource[ClassSpec]) -> bool:
    is_known = observed.namespace_labels is not None or not needs_labels(cluster_class)
    return is_known and _selects_namespace(observed, cluster_class)


def _follow(observed: ClassObservation, cluster_class: CustomResource[ClassSpec]) -> Choice:
    cluster = observed.cluster
    name = cluster_class.metadata.name
    record = cluster.class_record
    if record is None or record.name != name:
        first = _next_record(for_new_clusters(cluster_class), cluster)
        return Choice(name=name, record=_with_version_of_data(observed, first))
    revision = class_revision(cluster_class.spec)
    is_due = record.revision != revision and _can_change(cluster, record)
    if is_due and (admits(cluster_class, cluster) or _can_start_with(observed, cluster_class)):
        return Choice(name=name, record=_next_record(cluster_class, cluster))
    limited = replace(record, limits=cluster_class.spec.limits_for(cluster.kind))
    return Choice(name=name, record=limited, pending_revision="" if record.revision == revision else revision)


def _can_start_with(observed: ClassObservation, cluster_class: CustomResource[ClassSpec]) -> bool:
    """A cluster that has never run needs no turn for a revision that new clusters get."""
    return not observed.has_data and for_new_clusters(cluster_class) is cluster_class


def _can_change(cluster: CustomResource, record: ClassRecord) -> bool:
    """A recreated cluster first starts on the version of its data, so that the upgrade gets all its checks."""
    has_started = cluster.condition("Available").get("status") == "True"
    is_rejected = cluster.condition("Accepted").get("status") == "False" and accepted_spec.is_rejected(cluster, None)
    return not accepted_spec.is_paused(cluster) and bool(record.revision or has_started or is_rejected)


def _next_record(cluster_class: CustomResource[ClassSpec], cluster: CustomResource) -> ClassRecord:
    previous = cluster.class_record
    record = replace(resolve(cluster_class, cluster), sequence=1 if previous is None else previous.sequence + 1)
    if len(encode_record(record)) > MAX_ENCODED_BYTES:
        subject = f"{cluster_class.kind.resource.kind} {record.name}"
        raise Refused("ClassInvalid", f"The defaults of {subject} are too large. Ask its owner to shorten them")
    return record


def _with_version_of_data(observed: ClassObservation, record: ClassRecord) -> ClassRecord:
    """The class may have moved on by more than one upgrade, or to a version whose rollout has halted."""
    origin = observed.origin
    if origin is None or not origin.version or not observed.has_data:
        return record
    if record.defaults.get("version") in (None, origin.version):
        return record
    return replace(record, revision="", defaults={**record.defaults, "version": origin.version})
