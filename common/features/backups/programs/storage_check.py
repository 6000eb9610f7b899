"""The action `check` of the `backups` command: it confirms that a schedule's newest snapshot is still stored."""

import argparse
from collections.abc import Sequence

from common.features.backups.formats.listing import COMPLETE, PARTIAL, StoredSnapshot
from common.features.backups.formats.manifest import Owner
from common.features.backups.formats.report import CHECK_ACTION, SNAPSHOT_MISSING
from common.features.backups.formats.result import BaseResult
from common.features.backups.lineage.graph import MAX_CLOCK_SKEW_SECONDS, Lineage
from common.features.backups.lineage.store import read_inventory
from common.storage.failure import Failure
from common.storage.transfer.storage import Storage
from common.text import epoch, timestamp


def add_check_options(command: argparse.ArgumentParser) -> None:
    """Add the options that locations/jobs.py passes besides `--schedule`."""
    command.add_argument("--taken", type=epoch, default=0.0, metavar="TIME", help=f"the snapshot to {CHECK_ACTION}")
    command.add_argument("--shard", type=int, default=0, metavar="N", help="the shard of that snapshot")


def check_storage(storage: Storage, snapshots: Sequence[StoredSnapshot], options: argparse.Namespace) -> BaseResult:
    """Raise Failure unless the cluster has that snapshot, or a later one of its schedule."""
    lineage = Lineage(read_inventory(storage, options.prefix, snapshots))
    for one in snapshots:
        is_usable = one.state in (COMPLETE, PARTIAL) and not one.safety
        # Elasticsearch does not record the schedule in the snapshot itself, so it can be unknown.
        is_in_series = one.schedule in (options.schedule, "") and (one.shard or 0) == options.shard
        is_recent = one.taken >= options.taken - MAX_CLOCK_SKEW_SECONDS
        if is_usable and is_in_series and is_recent and lineage.is_same(Owner(uid=options.owner_uid), one.writer):
            return BaseResult()
    snapshot = f"the snapshot of schedule {options.schedule} from {timestamp(options.taken)}"
    raise Failure(SNAPSHOT_MISSING, f"{storage.name}/{options.prefix} no longer has {snapshot}")
