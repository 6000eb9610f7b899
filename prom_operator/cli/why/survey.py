"""The check of `triad doctor` that lists the monitors, rules and routes without effect."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from msgspec.structs import replace

from common.sdk.doctor import Check, Finding, Survey, Unreadable, join_first
from prom_operator.cli import APPLICATION
from prom_operator.cli.why.chain import KINDS, diagnose_object
from prom_operator.cli.why.inspection import Inspection

if TYPE_CHECKING:
    from common.sdk.cli import Object

EFFECT = Check("Monitors and rules")


def check_effects(survey: Survey) -> Iterator[Finding]:
    """Follow the chain of every object in scope. Nothing fails, because the databases do not depend on it."""
    if survey.reference and not any(cluster.application is APPLICATION for cluster in survey.clusters):
        return
    inspection = Inspection(survey, survey.scope, is_survey=True)
    objects: dict[str, list[Object]] = {}
    for kind in KINDS.values():
        try:
            listed = survey.by_namespace(kind.resource, survey.scope) if survey.serves(kind.resource) else {}
        except Unreadable as error:
            yield replace(EFFECT.not_checked(str(error)), namespace=survey.scope or "")
            continue
        for namespace, items in listed.items():
            objects.setdefault(namespace, []).extend(items)
    for namespace, items in sorted(objects.items()):
        yield from (replace(finding, namespace=namespace) for finding in _check_objects(inspection, items))


def _check_objects(inspection: Inspection, objects: list[Object]) -> Iterator[Finding]:
    """Objects that could not be checked for the same reason share one finding."""
    unchecked: dict[tuple[str, str], list[str]] = {}
    in_order = 0
    for stored in objects:
        name = f"{stored['kind'].lower()}/{stored['metadata']['name']}"
        links = list(dict.fromkeys(diagnose_object(inspection, stored)))
        problems = [link for link in links if link.is_problem]
        yield from (EFFECT.warning(f"{name}: {link.message}", link.remedy) for link in problems)
        gaps = [link for link in links if link.result == "not checked"]
        for gap in gaps:
            unchecked.setdefault((gap.message, gap.remedy), []).append(name)
        in_order += not problems and not gaps
    for (message, remedy), names in unchecked.items():
        yield EFFECT.not_checked(f"{join_first(names)}: {message}", *filter(None, [remedy]))
    if in_order:
        yield EFFECT.ok(f"{in_order} of {len(objects)} have no finding")
