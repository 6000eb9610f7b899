"""The actions of the `backups` command that record a retirement, and delete its backups once they have expired."""

import argparse
import time
from collections.abc import Sequence

import msgspec
from msgspec.structs import replace

from common.features.backups.formats.listing import COMPLETE, StoredSnapshot
from common.features.backups.formats.report import EXPIRE_RETIRED_ACTION, RETIRE_ACTION, LocationsResult
from common.features.backups.formats.result import BaseResult, shorten
from common.features.backups.lineage.graph import Lineage
from common.features.backups.lineage.model import Inventory
from common.features.backups.lineage.store import OWNER_MARKER, read_owner
from common.features.backups.programs.entrypoint import MAX_MESSAGE_LENGTH
from common.features.backups.programs.pruning import PruneFormat, SurveyedDestination
from common.features.backups.pruning.rules import PruneRequest, Usage, plan_pruning
from common.features.backups.pruning.survey import backup_id, owners_digest
from common.features.backups.retirement.records import changed_records, in_effect
from common.features.backups.retirement.selection import retired_clusters
from common.features.backups.retirement.store import read_retirements, write_retirement
from common.storage.transfer.storage import Storage
from common.workload.retirement import Retirement

RETIREMENT_ACTIONS = (RETIRE_ACTION, EXPIRE_RETIRED_ACTION)


def add_retirement_options(command: argparse.ArgumentParser) -> None:
    """Add the options of the RETIREMENT_ACTIONS."""
    add = command.add_argument
    decode = msgspec.json.Decoder(Retirement).decode
    add("--retirement", type=decode, metavar="JSON", help="what to record or to expire; without it, retire withdraws")
    add("--retired-cluster", default="", metavar="NAMESPACE/NAME", help="record nothing in the prefix of another")
    add("--whole-prefix", action="store_true", help="the retirement is that of the namespace, and names all clusters")


def record_retirement(storage: Storage, options: argparse.Namespace) -> BaseResult:
    """Store what the annotation of a cluster declares, and withdraw what it has declared before. Raises Failure."""
    stored = read_retirements(storage, options.prefix)
    is_taken = _has_other_owner(storage, options.prefix, options.retired_cluster)
    declared = [] if is_taken or options.retirement is None else [options.retirement]
    for record in changed_records(stored, declared, "", options.owner_uid):
        write_retirement(storage, options.prefix, record)
    return BaseResult()


def _has_other_owner(storage: Storage, prefix: str, cluster: str) -> bool:
    """A record names all that existed at its time, so it would also retire a cluster that has taken the prefix over."""
    folders = (f"{prefix}/".lstrip("/"), *(storage.folders(f"{prefix}/") if prefix else ()))
    keys = (key for folder in folders if storage.size(key := folder + OWNER_MARKER) is not None)
    owners = {str(owner) for key in keys if (owner := read_owner(storage, key)).name}
    return bool(owners) and cluster not in owners


def expire_retired(
    pruning: PruneFormat, storage: Storage, snapshots: Sequence[StoredSnapshot], options: argparse.Namespace
) -> LocationsResult:
    """Prune the clusters that a retirement names, and no others. `--owner-uid` has their name now. Raises Failure."""
    retirement: Retirement = options.retirement
    uid = options.owner_uid
    inventory = pruning.inventory(storage, options.prefix, snapshots)
    destination = SurveyedDestination(pruning, storage, options.prefix, inventory, uid, time.time)
    survey = destination.survey()
    if options.whole_prefix:
        ids = {id_ for item in survey.items for id_ in item.owner_ids}
    else:
        ids = _pin_retired(storage, options.prefix, inventory, retirement.utc_time)
    request = PruneRequest(
        uid=uid,
        is_scheduled=bool(uid),
        abandoned=tuple(sorted(ids)),
        quiet_since=time.time() - (retirement.expiry_seconds or 0),
    )
    plan = plan_pruning(survey, Usage(living={uid: "The present cluster"} if uid else {}), request)
    verdicts = [verdict for verdict in plan.verdicts if options.whole_prefix or verdict.item.owner_ids & ids]
    items = [verdict.item for verdict in verdicts if verdict.delete]
    kept = [verdict.reason for verdict in verdicts if not verdict.delete]
    warning = ""
    if items or not kept:  # an interrupted run may have left only shared files
        needed = [backup_id(backup) for backup in plan.needed if backup.state == COMPLETE]
        deletion = destination.delete([item.digest for item in items], owners_digest(survey.items, items), needed)
        kept += deletion.refused.values()
        if deletion.unused_bytes:
            warning = deletion.warning or "Files that the snapshots shared are not deleted yet"
    return LocationsResult(remaining=len(kept), warning=shorten(next(iter(kept), warning), MAX_MESSAGE_LENGTH))


def _pin_retired(storage: Storage, prefix: str, inventory: Inventory, retired_at: str) -> set[str]:
    """Return the IDs that a retirement names, and store them, because the backups that show it go first."""
    records = in_effect(read_retirements(storage, prefix))
    record = next((record for record in records if record.time == retired_at), None)
    if record is None:
        return set()
    lineage = Lineage(inventory)
    clusters = [cluster for cluster, named_by in retired_clusters(lineage, records).items() if named_by == record]
    uids = {backup.owner_uid for cluster in clusters for backup in lineage.backups_of(cluster)} - {""}
    if not uids.issubset(record.uids):
        write_retirement(storage, prefix, replace(record, uids=tuple(sorted({*record.uids, *uids}))))
    partly_deleted = (uid for uid in record.uids if not lineage.backups_of(lineage.cluster(uid)))
    return {*partly_deleted}.union(*clusters)
