"""Checks that come before any change: valid names, a paused resource, a terminating namespace, unread references."""

from __future__ import annotations

import re
from typing import Any

from common.control.plan import Condition, Plan, Reason, Refused, Step
from common.workload.names import MAX_NAME_LENGTH
from common.workload.version import Version
from prom_operator.server.observation.calls import ReadReferences
from prom_operator.server.observation.workload import Workload
from prom_operator.server.rules.status import available_condition

_NAME = re.compile(r"[a-z0-9]([-a-z0-9]*[a-z0-9])?")
REQUEUE_NOW_SECONDS = (
    0.02  # seconds; not 0, for a cache that is behind its object must not make a loop that keeps a core busy
)


def refuse_name(observed: Workload, longest: str) -> None:
    """Raises Refused where pods cannot carry the name of their StatefulSet, and a revision with it, in a label.

    `longest` is the name of the StatefulSet with the longest one.
    """
    if len(longest) > MAX_NAME_LENGTH:
        room = MAX_NAME_LENGTH - (len(longest) - len(observed.name))
        raise Refused(
            "NameTooLong",
            f"metadata.name has {len(observed.name)} characters, and its pods leave room for {room}: "
            "create it anew with a shorter name",
        )
    if not _NAME.fullmatch(observed.name):
        raise Refused(
            "NameNotUsable",
            f"metadata.name {observed.name!r} cannot be part of pods' names: create it anew with lower-case letters, "
            "digits and '-'",
        )


def refuse_headers(web: Any, version: Version, first: Version) -> None:
    """Raises Refused where an older release would not start, for a word of its web configuration that is news to it."""
    if web is not None and web.http_config is not None and web.http_config.headers and version < first:
        raise Refused("UnsupportedVersion", f"spec.web.httpConfig.headers: {version} sets none; ask for {first}")


def namespace_terminating(observed: Workload) -> Plan | None:
    """Its namespace goes, and takes everything along: what is missing was just deleted, and cannot be made again."""
    return Plan(conditions=observed.reported, provisional=True) if observed.namespace_ends else None


def paused(observed: Workload) -> Plan | None:
    """A person works on it: change nothing, go on reporting."""
    if not observed.spec.paused:
        return None
    message = "spec.paused is set; nothing is changed"
    return Plan(
        conditions=(available_condition(observed), Condition("Reconciled", "Unknown", "Paused", message)),
        reasons=(Reason("Paused", message),),
    )


def read_references(observed: Workload) -> Plan | None:
    """Read what is not known yet, first: a configuration without it would take live targets away for a moment.

    Nothing else of everybody's Secrets is ever read (prometheus-operator #5410: 500 MiB of cached Secrets).
    """
    if not observed.unread:
        return None
    objects = sorted({f"{r.source} {r.namespace}/{r.name}" for r in observed.unread})
    why = f"read {', '.join(objects[:3])}{' and more' if len(objects) > 3 else ''}"
    return Plan(
        steps=(Step(ReadReferences(observed.unread), why, quiet=True),),
        conditions=observed.reported,
        requeue_after=REQUEUE_NOW_SECONDS,
        provisional=True,
    )
