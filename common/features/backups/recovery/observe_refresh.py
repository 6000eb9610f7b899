"""Reads the restore of a clone's last refresh from the cache."""

from common.control.operator import World
from common.control.plan import Delete
from common.features.backups.lineage.model import decode_ancestry
from common.features.backups.recovery.refresh_restore import RefreshRestore, refresh_restore_name
from common.kube.objects import ObjectMeta
from common.resources.kind import Kind
from common.text import epoch


def observe_refresh_restore(kind: Kind, cluster: ObjectMeta, world: World) -> RefreshRestore | None:
    """Return the restore of a cluster's last refresh, if it has one."""
    found = world.custom[kind.key].get(cluster.namespace, refresh_restore_name(cluster))
    if found is None or (owner := found.metadata.controller) is None or owner.uid != cluster.uid:
        return None
    meta = found.metadata
    status = found.status
    phase = status.get("phase", "Pending")
    return RefreshRestore(
        title=f"{kind.resource.kind} {meta.name}",
        deletion=Delete(kind.resource.api_version, kind.resource.kind, meta.namespace, meta.name, meta.uid),
        phase=phase,
        message=status.get("message", "").removesuffix("."),
        ended=epoch(status.get("completionTime", "")),
        ancestry=decode_ancestry(status.get("ancestry", "")) if phase == "Succeeded" else None,
        has_omissions=bool(status.get("skipped") or status.get("leftOut")),
    )
