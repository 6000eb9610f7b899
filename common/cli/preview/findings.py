"""Places the findings of the operators in the files. Pure."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence

from msgspec.structs import replace

from common.cli.preview.result import Preview
from common.control.plan import SpecFinding
from common.manifests.document import Document, Finding


def located(finding: SpecFinding, document: Document | None) -> Finding:
    """Return a finding with its file and line, if the resource comes from a file."""
    if document is None:
        return Finding("", 0, "", finding.message, finding.error, finding.reason)
    return document.locate(finding.message, finding.field, error=finding.error, reason=finding.reason)


def with_findings(previews: Sequence[Preview], more: Iterable[SpecFinding] = ()) -> list[Preview]:
    """Give each preview the findings about it, including those of the servers that select it.

    What is wrong with an unchanged object is only a warning, so that it does not block the edits of others.
    """
    about: dict[tuple[str, str, str], list[SpecFinding]] = defaultdict(list)
    for finding in (*(f for preview in previews for f in preview.forecast.findings), *more):
        if finding.subject is not None:
            about[finding.subject].append(finding)
    results = []
    for preview in previews:
        own = [finding for finding in preview.forecast.findings if finding.subject is None]
        found = (*own, *(about.get(preview.subject, ()) if preview.document else ()))
        changed = preview.action != "unchanged"
        placed = (located(replace(f, error=f.error and changed), preview.document) for f in found)
        results.append(replace(preview, findings=tuple(dict.fromkeys(placed))))
    return results
