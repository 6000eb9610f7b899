"""Finds the labels and annotations of a resource that are meant for triad but have no effect. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from functools import cache, lru_cache
from itertools import islice

from common.control.annotations.values import value_problem
from common.control.plan import SpecFinding
from common.keys import DECLARED, PREFIX
from common.keys.declaration import MetadataKey, On
from common.kube.objects import ObjectMeta
from common.resources.kind import Kind
from common.resources.spelling import has_field
from common.resources.typos import corrected
from common.resources.validate import format_path

REASON = "InvalidAnnotation"
MAX_FINDINGS = 20
_DOMAIN = PREFIX.removesuffix("/")
_MONITORING_GROUP = "monitoring.coreos.com"
_MISSING_SLASH = re.compile(r"^triad\.dev[-_.]")
_OTHER_DOMAIN = re.compile(r"(data\.)?triad(\.[a-z]+)?|.+\.triad\.dev", re.IGNORECASE)


def check_metadata(kind: Kind, meta: ObjectMeta) -> list[SpecFinding]:
    """Return the findings about a resource's labels and annotations. Those of other tools have none."""
    return list(islice((finding for _, finding in faulty_keys(kind, meta)), MAX_FINDINGS))


def faulty_keys(kind: Kind, meta: ObjectMeta) -> Iterator[tuple[str, SpecFinding]]:
    """Yield each finding with the key that was meant, or else with the one that was written."""
    for section, entries in (("annotations", meta.annotations), ("labels", meta.labels)):
        for key in sorted(entries):
            meant = _meant(kind, key)
            if meant is None and key.startswith(PREFIX):
                yield key, _finding(section, key, _unknown(kind, section), error=_is_built_in(kind))
            elif meant is not None and (problem := _problem(kind, meta, section, key, meant)):
                yield meant.key, _finding(section, key, problem, error=_is_error(kind, key, meant))


def invalid_value(key: str, annotations: Mapping[str, str]) -> SpecFinding | None:
    """Return the finding about the value of one of triad's annotations, if there is one."""
    problem = value_problem(DECLARED[key].value, annotations[key]) if key in annotations else ""
    return _finding("annotations", key, problem) if problem else None


def _finding(section: str, key: str, problem: str, *, error: bool = True) -> SpecFinding:
    field = format_path(("metadata", section, key))
    return SpecFinding(REASON, f"{field}: {problem}", field, error)


@cache
def _declared(kind: Kind) -> dict[str, MetadataKey]:
    return {**DECLARED, **{own.key: own for own in kind.metadata_keys}}


@cache
def _settings(kind: Kind) -> dict[str, dict[str, MetadataKey]]:
    """Return the keys that users set, by prefix and name."""
    found: dict[str, dict[str, MetadataKey]] = {}
    for setting in _declared(kind).values():
        if setting.set_by_user:
            prefix, _, name = setting.key.rpartition("/")
            found.setdefault(prefix, {})[name] = setting
    return found


@lru_cache(maxsize=1024)
def _meant(kind: Kind, key: str) -> MetadataKey | None:
    """Return the declaration of a key, or that of the setting whose name or prefix it misspells."""
    if key in _declared(kind):
        return _declared(kind)[key]
    settings = _settings(kind)
    prefix, _, name = _MISSING_SLASH.sub(PREFIX, key).rpartition("/")
    if not prefix:  # a single word, such as kubectl's label `run`, may be anyone's
        return settings[_DOMAIN].get(name) if "-" in name else None
    known_prefix = corrected(prefix, settings) or (_DOMAIN if _OTHER_DOMAIN.fullmatch(prefix) else "")
    names = settings.get(known_prefix, {})
    return names.get(corrected(name, names) or "")


def _problem(kind: Kind, meta: ObjectMeta, section: str, key: str, meant: MetadataKey) -> str:
    right_section = "labels" if meant.is_label else "annotations"
    if not meant.set_by_user:
        return _reserved(kind, meant, is_misplaced=section != right_section)
    if meant.is_removed:
        return meant.doc.removesuffix(".")
    if not _applies(meant, kind):
        return _without_effect(kind, meant)
    text = getattr(meta, section)[key]
    invalid = value_problem(meant.value, text)
    if (section, key) == (right_section, meant.key):
        return invalid
    if meant.key in getattr(meta, right_section):
        return f"Has no effect, and metadata.{right_section} already has {meant.key}. Remove it"
    if section != right_section:
        remedy = f"Has no effect here. Set {meant.key} in metadata.{right_section} instead"
    elif invalid:
        remedy = f"Unknown {section.removesuffix('s')}. Rename it to {meant.key}"
    else:
        return f"Unknown {section.removesuffix('s')}. Did you mean {meant.key}?"
    return f"{remedy}, and correct its value: {invalid}" if invalid else remedy


def _reserved(kind: Kind, meant: MetadataKey, *, is_misplaced: bool) -> str:
    """A resource that triad generates can have any of its labels."""
    if not is_misplaced and (meant.is_label or _applies(meant, kind)):
        return ""
    noun = "a label" if meant.is_label else "an annotation"
    return f"Has no effect here. It is {noun} that the operator sets ({', '.join(meant.on)}). Remove it"


def _without_effect(kind: Kind, meant: MetadataKey) -> str:
    field = next((field for field in meant.fields if has_field(kind.spec, field)), None)
    remedy = f"Set spec.{field} instead" if field else f"It applies to {', '.join(meant.on)}. Remove it"
    return f"Has no effect on this {kind.resource.kind}. {remedy}"


def _unknown(kind: Kind, section: str) -> str:
    settings = (found for found in DECLARED.values() if found.set_by_user and _applies(found, kind))
    names = ", ".join(sorted(found.key.removeprefix(PREFIX) for found in settings if not found.is_removed))
    known = f", or use one of this kind's annotations: {names}" if names else ""
    return f"Unknown {section.removesuffix('s')}. Remove it{known}"


def _is_error(kind: Kind, key: str, meant: MetadataKey) -> bool:
    if meant.is_removed or (not meant.set_by_user and not _is_built_in(kind)):
        return False
    # kustomize's commonAnnotations give the settings of a cluster to its monitors and snapshots too.
    return key != meant.key or _applies(meant, kind) or _runs_pods(kind)


def _is_built_in(kind: Kind) -> bool:
    """An SDK application may read a key under triad's prefix without declaring it."""
    return kind.legacy is not None or kind.resource.group in ("data.triad.dev", _MONITORING_GROUP)


def _runs_pods(kind: Kind) -> bool:
    """Monitors and rules are neither runs nor auxiliary, but no operator reconciles them."""
    return kind.is_cluster and (kind.operations is not None or kind.resource.group != _MONITORING_GROUP)


def _applies(declared: MetadataKey, kind: Kind) -> bool:
    groups = {kind.resource.kind, On.RESOURCES, On.GENERATED}
    if kind.family == "user":
        groups.add(On.USERS)
    if kind.one_shot is not None:
        groups.add(On.SNAPSHOTS if kind.one_shot.overwrites is None else On.RESTORES)
    if _runs_pods(kind):
        groups.add(On.SERVERS if kind.operations == "annotations" else On.CLUSTERS)
    if kind.operations is not None:
        groups.add(On.WITH_WINDOWS)
    return not groups.isdisjoint(declared.on)
