"""The first link of every chain: which servers select an object, or which label it or its namespace lacks."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence
from typing import Protocol

from common.sdk import CustomResource, Resource
from common.sdk.control import Diagnosis, Link
from common.sdk.kube import NAMESPACE_NAME_LABEL
from prom_operator.api.alertmanager import AlertmanagerSpec
from prom_operator.api.shared import LabelSelector
from prom_operator.config.errors import ResourceRef
from prom_operator.config.prometheus.kubernetes_sd import selector_text
from prom_operator.server.observation import ServerSpec
from prom_operator.server.selection.selectors import Labels, matches, matches_namespace, selectors_for

SELECTION = Link("Selection")
NOT_SELECTED = "NotSelected"
SELECTING_KINDS = {
    "ServiceMonitor": ("Prometheus", "PrometheusAgent"),
    "PodMonitor": ("Prometheus", "PrometheusAgent"),
    "Probe": ("Prometheus", "PrometheusAgent"),
    "ScrapeConfig": ("Prometheus", "PrometheusAgent"),
    "PrometheusRule": ("Prometheus", "ThanosRuler"),
    "AlertmanagerConfig": ("Alertmanager",),
}
_MAX_SERVERS_EXPLAINED = 3


class Selecting(Protocol):
    """A server that may select objects."""

    @property
    def ref(self) -> ResourceRef:
        """Its kind, namespace and name."""

    @property
    def spec(self) -> ServerSpec:
        """Its spec in effect."""


def diagnose_selection[Server: Selecting](
    found: CustomResource, servers: Sequence[Server], namespace_labels: Labels | None
) -> tuple[list[Server], list[Diagnosis]]:
    """Return the servers that select an object, and say so or what keeps the closest ones from it.

    `namespace_labels` are those of the object's namespace, or None if they are unknown.
    """
    kind = found.kind.resource.kind
    candidates = [server for server in servers if server.ref.kind in SELECTING_KINDS[kind]]
    if not candidates:
        message = f"There is no {' or '.join(SELECTING_KINDS[kind])}"
        return [], [SELECTION.note("NoServer", message, f"Create one, unless another system reads this {kind}.")]
    gaps = [(server, list(selection_gaps(found, server, namespace_labels))) for server in candidates]
    selecting = [server for server, missing in gaps if not missing]
    unknown = [missing[0] for _, missing in gaps if missing and not any(gap.is_problem for gap in missing)]
    if selecting or unknown:
        return selecting, [*(SELECTION.ok(f"{server.ref} selects it") for server in selecting), *unknown]
    fewest = min(len(missing) for _, missing in gaps)
    closest = [missing for _, missing in gaps if len(missing) == fewest]
    return [], [gap for missing in closest[:_MAX_SERVERS_EXPLAINED] for gap in missing]


def selection_gaps(found: CustomResource, server: Selecting, namespace_labels: Labels | None) -> Iterator[Diagnosis]:
    """Yield all that keeps a server from selecting an object."""
    if not is_base_configuration(found, server):
        yield from label_gaps(found, server)
        yield from namespace_gaps(found, server, namespace_labels)


def is_base_configuration(found: CustomResource, server: Selecting) -> bool:
    """Whether the object is the spec.alertmanagerConfiguration of the server, which no selector has to match."""
    base = server.spec.alertmanager_configuration if isinstance(server.spec, AlertmanagerSpec) else None
    return base is not None and (server.ref.namespace, base.name) == (found.metadata.namespace, found.metadata.name)


def label_gaps(
    found: CustomResource, server: Selecting, labeled: str = "", alternative: str = ""
) -> Iterator[Diagnosis]:
    """Yield why the object selector does not match.

    `labeled` is the object to label, if another one. `alternative` is a clause with another way to set the labels.
    """
    resource = found.kind.resource
    meta = found.metadata
    selector, _ = selectors_for(resource, server.spec)
    if selector is not None and matches(selector, meta.labels):
        return
    field = f"spec.{_selector_prefix(resource)}Selector"
    message = f"{server.ref} does not select {resource.kind} {meta.namespace}/{meta.name}"
    if selector is None:
        yield SELECTION.failed(NOT_SELECTED, message, f"Set its {field}; {{}} selects all.")
        return
    if edits := " ".join(label_edits(selector, meta.labels)):
        subject = labeled or f"{resource.plural} {meta.name}"
        remedy = f"Run `kubectl -n {meta.namespace} label {subject} {edits}`{alternative}."
    else:
        unmet = selector_text(unmet_part(selector, meta.labels))
        remedy = f"Its {field} requires {unmet}, which rules out a label of the {resource.kind}. Change either."
    yield SELECTION.failed(NOT_SELECTED, message, remedy, "metadata.labels")


def namespace_gaps(found: CustomResource, server: Selecting, labels: Labels | None) -> Iterator[Diagnosis]:
    """Yield why the namespace selector does not match. `labels` are those of the namespace, if they are known."""
    resource = found.kind.resource
    namespace = found.metadata.namespace
    _, selector = selectors_for(resource, server.spec)
    field = f"spec.{_selector_prefix(resource)}NamespaceSelector"
    remedy = f"Include the namespace in its {field}; {{}} selects all."
    if selector is None:
        if namespace == server.ref.namespace:
            return
    else:
        known = None if labels is None else {**labels, NAMESPACE_NAME_LABEL: namespace}
        is_selected = matches_namespace(selector, namespace, known)
        if is_selected is None:
            yield SELECTION.not_checked(f"The labels of Namespace {namespace} are unknown, and {server.ref} tests them")
        if is_selected is not False:
            return
        if known is not None and (edits := label_edits(selector, known)):
            remedy = f"Run `kubectl label namespace {namespace} {' '.join(edits)}`."
    message = f"{server.ref} selects no {resource.kind} in namespace {namespace}"
    yield SELECTION.failed("NamespaceNotSelected", message, remedy, "metadata.namespace")


def label_edits(selector: LabelSelector, labels: Labels) -> list[str]:
    """Return the arguments of `kubectl label` after which the selector matches.

    There are none if a label has to change or go, because something else may select by it.
    """
    added = dict(selector.match_labels)
    for item in selector.match_expressions:
        if item.operator in ("In", "Exists"):
            added.setdefault(item.key, item.values[0] if item.values else "true")
    if not matches(selector, {**added, **labels}):
        return []
    return [shlex.quote(f"{key}={text}") for key, text in added.items() if key not in labels]


def unmet_part(selector: LabelSelector, labels: Labels) -> LabelSelector:
    """Return the requirements of a selector that the labels do not satisfy."""
    return LabelSelector(
        match_labels={key: text for key, text in selector.match_labels.items() if labels.get(key) != text},
        match_expressions=tuple(
            item for item in selector.match_expressions if not matches(LabelSelector(match_expressions=(item,)), labels)
        ),
    )


def _selector_prefix(resource: Resource) -> str:
    return "rule" if resource.kind == "PrometheusRule" else resource.kind[0].lower() + resource.kind[1:]
