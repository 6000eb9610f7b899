"""The data of a cluster that its successors did not get. Pure."""

from collections.abc import Sequence

from common.features.backups.coverage import Part, never_received
from common.features.backups.formats.listing import COMPLETE, PARTIAL, StoredSnapshot, newest_first
from common.features.backups.lineage.graph import Cluster, Lineage
from common.features.backups.pruning.recoveries import with_uncertain_parts


def last_copies(
    lineage: Lineage, cluster: Cluster, backups: Sequence[StoredSnapshot]
) -> dict[StoredSnapshot, tuple[Part, ...]]:
    """Return those of a cluster's backups that have parts which no successor is known to have received."""
    by_cluster: dict[Cluster, list[StoredSnapshot]] = {}
    for backup in (one for one in backups if not one.safety):
        by_cluster.setdefault(lineage.cluster_of(backup.writer), []).append(backup)
    heirs = (other for other in by_cluster if _got_everything(lineage, other, cluster))
    later = [backup for heir in heirs for backup in by_cluster[heir] if backup.state == COMPLETE]
    own = by_cluster.get(cluster, [])
    complete = [backup for backup in own if backup.state == COMPLETE]
    found = {piece.backup: piece.parts for piece in never_received(newest_first(complete), later)}
    for partial in (backup for backup in own if backup.state == PARTIAL):
        assumed = with_uncertain_parts(partial)
        for piece in never_received(newest_first([*complete, assumed]), later):
            if piece.backup is assumed:
                found[partial] = piece.parts
    return found


def _got_everything(lineage: Lineage, heir: Cluster, cluster: Cluster) -> bool:
    """After a restore of selected parts, clients can create another part with the name of one that was skipped."""
    line = {one for one in (heir, *lineage.ancestors(heir)) if cluster in lineage.ancestors(one)}
    selective = (lineage.cluster_of(branch.owner) for branch in lineage.branches if branch.ancestry.partial)
    return heir in line and line.isdisjoint(selective)
