"""The steps that create and delete automatic rehearsals, and that record a cluster's release. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

import msgspec

from common.control.admission import OperationType
from common.control.plan import Call, Manifest, Plan, Step
from common.features.rehearsal.api import SUCCEEDED
from common.features.rehearsal.upgrade.api import is_required
from common.features.rehearsal.upgrade.decision import Upgrade, is_automatic
from common.features.rehearsal.upgrade.policy import VERSION, Release
from common.features.rehearsal.upgrade.releases import Releases
from common.keys import core_keys
from common.resources.kind import CustomResource

_ROLLOUTS = (OperationType.UPGRADE, OperationType.RESTART)


class CreateRehearsal(Call, frozen=True):
    """Create the rehearsal of an upgrade."""

    manifest: Manifest


class DeleteRehearsal(Call, frozen=True):
    """Delete an automatic rehearsal, and with it its copy."""

    name: str
    uid: str


class RecordRelease(Call, frozen=True):
    """Record on a PVC which release uses it. None removes the record."""

    claim: str
    uid: str
    release: str | None


def delete_obsolete(
    cluster: CustomResource, rehearsals: Sequence[CustomResource], upgrade: Upgrade | None
) -> Iterator[Step]:
    """Keep one automatic rehearsal at most: that of the requested upgrade, or the report of the last pass."""
    for rehearsal in rehearsals:
        meta = rehearsal.metadata
        if not is_automatic(rehearsal, cluster) or meta.deletion_timestamp is not None:
            continue
        if upgrade is None:
            is_kept = rehearsal.status.get("phase") == SUCCEEDED
        elif upgrade.rehearsal is None:
            is_kept = meta.name == upgrade.rehearsal_name  # a policy has changed it, and would change its successor
        else:
            is_kept = meta.uid == upgrade.rehearsal.metadata.uid
        if not is_kept:
            yield Step(DeleteRehearsal(meta.name, meta.uid), f"Deleting the obsolete rehearsal {meta.name}")


def record_on_pvcs(releases: Releases) -> Iterator[Step]:
    """Only the PVCs can tell a recreated resource that its spec is an upgrade."""
    record = None
    if is_required(releases.resource):
        if not releases.current_spec or VERSION not in releases.current:
            return
        record = _encoded(releases.current if releases.needs_rehearsal else releases.desired)
    for pvc in (found.metadata for found in releases.pvcs):
        if pvc.annotations.get(core_keys.DATA_RELEASE) != record:
            yield Step(RecordRelease(pvc.name, pvc.uid, record), "Recording the version on the PVCs", quiet=True)


def settled_annotation(releases: Releases, plan: Plan) -> dict[str, str | None]:
    """Record the release to which a failed upgrade may return, until the upgrade has succeeded."""
    name = core_keys.SETTLED_RELEASE
    if not is_required(releases.resource):
        return {name: None} if name in releases.resource.metadata.annotations else {}
    is_available = any((c.type, c.status) == ("Available", "True") for c in plan.conditions)
    is_rolling = any(operation.type in _ROLLOUTS for operation in plan.operations)
    is_settled = is_available and not is_rolling and releases.is_rolled_out
    is_first = releases.settled is None and releases.needs_rehearsal
    return {name: _encoded(releases.current)} if is_settled or is_first else {}


def _encoded(release: Release) -> str:
    return msgspec.json.encode(release).decode()
