"""`python -m prom_operator backups`: verifies, copies and downloads snapshots."""

from __future__ import annotations

from functools import partial

from common.snapshot.backups_program import BackupFormat, run_backups_program, verify_folder
from prom_operator.jobs.listing import read_snapshots

verify = partial(verify_folder, folder="shard-")
main = partial(run_backups_program, "prom-operator", BackupFormat(read_snapshots, verify))
