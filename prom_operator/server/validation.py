"""Checks that come before any change: valid names and versions, and unread references."""

from __future__ import annotations

import re

from common.sdk import Plan, Refused, Step, Version
from common.sdk.control import not_a_version
from common.sdk.workload import MAX_NAME_LENGTH
from prom_operator.server.calls import ReadReferences
from prom_operator.server.observation import WebSpec, Workload

_NAME = re.compile(r"[a-z0-9]([-a-z0-9]*[a-z0-9])?")
REQUEUE_NOW_SECONDS = 0.02  # not 0, so that a stale cache cannot cause a busy loop


def refuse_name(observed: Workload, longest: str) -> None:
    """Raise Refused if the longest StatefulSet name is not valid in pod names and the revision label."""
    if len(longest) > MAX_NAME_LENGTH:
        room = MAX_NAME_LENGTH - (len(longest) - len(observed.name))
        problem = f"metadata.name has {len(observed.name)} characters, but pod labels allow at most {room}"
        raise Refused("NameTooLong", f"{problem}; recreate the resource with a shorter name", field="metadata.name")
    if not _NAME.fullmatch(observed.name):
        advice = "recreate the resource with a name of lowercase letters, digits and '-'"
        raise Refused(
            "NameNotUsable",
            f"metadata.name {observed.name!r} is not valid in pod names; {advice}",
            field="metadata.name",
        )


def parsed_version(observed: Workload, example: str) -> Version:
    """Return the desired version, or raise Refused if spec.version is not one."""
    if observed.version is None:
        raise not_a_version(observed.spec.version, example)
    return observed.version


def refuse_headers(web: WebSpec | None, version: Version, first: Version) -> None:
    """Raise Refused if HTTP headers are set for a version before `first`, which would fail to start."""
    if web is not None and web.http_config is not None and web.http_config.headers and version < first:
        raise Refused.at(
            "UnsupportedVersion", "spec.web.httpConfig.headers", f"requires {first} or later, not {version}"
        )


def read_references(observed: Workload) -> Plan | None:
    """Read uncached references first, because a configuration without them would briefly drop live targets.

    No other Secret data is ever read (prometheus-operator #5410: 500 MiB of cached Secrets).
    """
    if not observed.unread:
        return None
    objects = sorted({f"{r.source} {r.namespace}/{r.name}" for r in observed.unread})
    why = f"Reading {', '.join(objects[:3])}{' and more' if len(objects) > 3 else ''}"
    return Plan(
        steps=(Step(ReadReferences(observed.unread), why, quiet=True),),
        requeue_after=REQUEUE_NOW_SECONDS,
        provisional=True,
    )
