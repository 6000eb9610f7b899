"""Tells a mistyped apiVersion or kind of ours from a document that belongs to something else."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from difflib import SequenceMatcher
from functools import lru_cache

from common.kube.resource import Resource
from common.manifests.document import Document, Finding
from common.resources.typos import corrected

_OWN_GROUP = "data.triad.dev"
_FOREIGN_GROUPS = frozenset({"azmonitoring.coreos.com"})
"""Real groups that look like a typo of a served one."""
_MIN_SIMILARITY = 0.82
_MAX_COMPARED_LENGTH = 100


def near_miss(
    document: Document,
    served: Sequence[Resource],
    *,
    complete: bool,
    fits: Callable[[Resource], bool] = lambda resource: True,
) -> Finding | None:
    """Return a finding for a document of no served kind, if it was probably meant to be of one.

    A kind is suggested only if the spec `fits` it.
    """
    written = {key.lower(): value for key, value in document.object.items() if isinstance(value, str)}
    api_version, kind = (written.get(key, "")[:_MAX_COMPARED_LENGTH] for key in ("apiversion", "kind"))
    if api_version == "v1" and (finding := _mistyped_input(document)):
        return finding
    group = api_version.rpartition("/")[0] or api_version
    if group in _FOREIGN_GROUPS or not (api_version or {"metadata", "spec"} & document.object.keys()):
        return None
    related = [resource for resource in served if _resembles_group(group, resource.group)]
    same_kind = [resource for resource in served if resource.kind.lower() == kind.lower()]
    if related:
        candidates = same_kind or [resource for resource in related if _resembles_kind(kind, resource)]
    else:
        # A group without a dot is built in or made up. Any other may have a kind of the same name, such as Cluster.
        candidates = [] if "." in group else same_kind
    if evident := [resource for resource in candidates if _names_kind(kind, resource) and fits(resource)]:
        meant = max(evident, key=lambda r: (_similarity(kind, r.kind), _similarity(api_version, r.api_version)))
        field, value = ("kind", meant.kind) if document.kind != meant.kind else ("apiVersion", meant.api_version)
        problem = "Not served" if field in document.object else "Required, but missing"
        also = f" with apiVersion {meant.api_version}" if field == "kind" and api_version != meant.api_version else ""
        return _finding(document, field, f"{problem}. Did you mean {value}{also}?")
    kinds = sorted({resource.kind for resource in served if resource.group == group})
    if kinds and not kind:
        return _finding(document, "kind", f"Required, but missing. Set it to a kind such as {kinds[0]}")
    if candidates:
        nearby = related or candidates
        version = max((resource.api_version for resource in nearby), key=lambda known: _similarity(api_version, known))
        names = ", ".join(sorted(resource.kind for resource in served if resource.api_version == version))
        return _finding(document, "kind", f"Not served with this apiVersion. The kinds of {version} are {names}")
    if kinds and complete:
        message = f"Not served, so the document is skipped. The kinds of {group} are {', '.join(kinds)}"
        return _finding(document, "kind", message, error=group == _OWN_GROUP)
    return None


def _mistyped_input(document: Document) -> Finding | None:
    """Only a Secret or a ConfigMap has data in the core group. If it were skipped, its content would go unchecked."""
    if document.kind in ("Secret", "ConfigMap") or not {"data", "stringData"} & document.object.keys():
        return None
    return _finding(document, "kind", "Expected Secret or ConfigMap")


def _finding(document: Document, field: str, message: str, *, error: bool = True) -> Finding:
    return document.finding(field, field, message, error=error)


def _resembles_group(written: str, group: str) -> bool:
    return _similarity(written, group) >= _MIN_SIMILARITY or (group == _OWN_GROUP and "triad." in written.lower())


def _names_kind(written: str, resource: Resource) -> bool:
    is_abbreviated = bool(written) and resource.kind.lower().startswith(written.lower())
    return is_abbreviated or written.lower() == resource.plural or corrected(written, [resource.kind]) is not None


def _resembles_kind(written: str, resource: Resource) -> bool:
    return _names_kind(written, resource) or _similarity(written, resource.kind) >= _MIN_SIMILARITY


@lru_cache(maxsize=4096)
def _similarity(one: str, other: str) -> float:
    return SequenceMatcher(None, one.lower(), other.lower()).ratio()
