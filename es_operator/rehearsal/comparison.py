"""Compares the data of a copy before and after the edit."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import JsonDict, JsonMapping, format_names
from common.sdk.rehearsal import Comparison
from common.sdk.workload import json_digest
from es_operator.rehearsal.observation import CopyData

MAX_NAMED_INDICES = 200


def summarize(data: CopyData) -> JsonDict:
    """Return a fingerprint that fits in the status. The digest covers the indices that it does not name."""
    return {
        "indices": len(data.documents),
        "documents": sum(data.documents.values()),
        "named": dict(sorted(data.documents.items())[:MAX_NAMED_INDICES]),
        "digest": json_digest(data.documents),
        "searchError": data.search_error,
        "archivedSettings": list(data.archived_settings),
    }


def compare(before: JsonMapping, after: JsonMapping) -> Comparison:
    """Require the same indices with the same numbers of documents, a working search, and every persistent setting."""
    if differences := list(_differences(before, after)):
        return Comparison(False, ". ".join(differences))
    if not before["indices"]:
        return Comparison(None, "The backup has no indices to compare")
    message = f"The copy still has {_totals(after)}"
    if after["searchError"]:
        return Comparison(True, message, (f"A search failed before the edit too: {after['searchError']}",))
    return Comparison(True, f"{message}, and a search succeeds")


def _differences(before: JsonMapping, after: JsonMapping) -> Iterator[str]:
    if before["digest"] != after["digest"]:
        yield f"The copy has {_totals(after)}, and had {_totals(before)} before the edit"
    if changed := [name for name, count in before["named"].items() if after["named"].get(name) != count]:
        yield f"Missing, closed or changed: {format_names(changed)}"
    if after["searchError"] and not before["searchError"]:
        yield f"A search fails: {after['searchError']}"
    if archived := after["archivedSettings"]:
        yield (
            f"The nodes archived the persistent setting {format_names(archived)} as unknown or invalid. "
            "Reset it in the original first, with PUT _cluster/settings"
        )


def _totals(summary: JsonMapping) -> str:
    documents = "document" if summary["documents"] == 1 else "documents"
    indices = "index" if summary["indices"] == 1 else "indices"
    return f"{summary['documents']} {documents} in {summary['indices']} {indices}"
