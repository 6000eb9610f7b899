"""Checks the labels and annotations of documents, also of those that an operator rejects or does not reconcile."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from common.cli.preview.result import Preview
from common.control.annotations.check import check_metadata
from common.control.plan import SpecFinding
from common.kube.objects import ObjectMeta
from common.resources.kind import Kind


def annotation_findings(previews: Sequence[Preview], kinds: Iterable[Kind]) -> Iterator[SpecFinding]:
    """Yield the findings that the condition AnnotationsValid has, or would have."""
    served = {(kind.resource.api_version, kind.resource.kind): kind for kind in kinds}
    for preview in previews:
        kind = served.get((preview.api_version, preview.kind))
        if kind is not None and preview.document is not None:
            labels = preview.document.texts("metadata", "labels")
            annotations = preview.document.texts("metadata", "annotations")
            meta = ObjectMeta(name=preview.name, labels=labels, annotations=annotations)
            yield from (replace(finding, subject=preview.subject) for finding in check_metadata(kind, meta))
