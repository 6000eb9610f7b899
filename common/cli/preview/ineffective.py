"""Warns of valid monitors, rules and routes that would have no effect."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from typing import TYPE_CHECKING

from common.cli.applications import applications
from common.cli.preview.result import Preview, with_warnings
from common.control.plan import SpecFinding
from common.manifests.document import Document

if TYPE_CHECKING:
    from common.cli.api import Api


def with_ineffective(
    previews: Sequence[Preview], documents: Sequence[Document], namespace: str, api: Api | None
) -> list[Preview]:
    """Add the warnings to the previews that have no error. `api` is None offline."""
    about: dict[object, list[SpecFinding]] = defaultdict(list)
    for application in applications():
        kinds = {kind.resource.kind for kind in application.diagnosed}
        if any(preview.kind in kinds for preview in previews):
            for finding in application.feature("why.manifests").check_effects(documents, namespace, api):
                about[finding.subject].append(finding)
    return [preview if preview.failed else with_warnings(preview, about[preview.subject]) for preview in previews]
