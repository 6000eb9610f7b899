"""What `status` and `why` show of rehearsals, and of the copies of rehearsals and restores."""

from __future__ import annotations

from collections.abc import Iterable

import msgspec

from common.cli.features.cluster import Cluster
from common.cli.features.status import known_facts
from common.cli.features.values import value
from common.json_types import JsonDict
from common.kube.objects import ObjectMeta
from common.workload.copies import COPY_OF
from common.workload.rehearsal_copy import REHEARSAL_UID, is_rehearsal_copy


def copy_data(cluster: Cluster) -> JsonDict:
    """Return the field that marks a copy and names its rehearsal or original, or nothing for any other cluster."""
    metadata = cluster.object["metadata"]
    uid = value(metadata, str, "annotations", REHEARSAL_UID)
    if not uid or not is_rehearsal_copy(msgspec.convert(metadata, ObjectMeta)):
        return known_facts({"copyOf": value(metadata, str, "annotations", COPY_OF)})
    owners = (owner["name"] for owner in metadata.get("ownerReferences", ()) if owner["uid"] == uid)
    return {"copy": {"rehearsal": next(owners, "")}}


def copy_note(data: JsonDict) -> str:
    """Describe that field, if the data has it."""
    if "copyOf" in data:
        return f"Copy of {data['copyOf']}; to make it a replacement, remove the annotation {COPY_OF}"
    if "copy" not in data:
        return ""
    name = data["copy"]["rehearsal"]
    return f"Disposable copy for rehearsal/{name}" if name else "Copy that has lost its rehearsal; delete it"


def current_rehearsals(rehearsals: Iterable[JsonDict]) -> list[JsonDict]:
    """Summarize the unfinished rehearsals of a cluster, and its newest one."""
    ordered = sorted(rehearsals, key=lambda run: run["metadata"]["creationTimestamp"])
    return [_summary(run) for run in ordered if is_unfinished(run) or run is ordered[-1]]


def is_unfinished(run: JsonDict) -> bool:
    """Whether a rehearsal or restore has no final phase."""
    return value(run, str, "status", "phase") not in ("Succeeded", "Failed")


def _summary(run: JsonDict) -> JsonDict:
    fields = {name: value(run, str, "status", name) for name in ("phase", "message")}
    return known_facts({"name": run["metadata"]["name"], **fields})
