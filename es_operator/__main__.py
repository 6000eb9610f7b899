"""The entry point for `python -m es_operator`: the operator's commands and those that its Jobs run."""

from __future__ import annotations

from common.sdk import JobCommand
from common.sdk.control import run_package

PROGRAMS = (
    JobCommand("snapshot", "take one snapshot (run by Jobs)", "es_operator.backup.jobs.backup"),
    JobCommand("restore", "restore indices from a snapshot (run by Jobs)", "es_operator.restore.jobs.restore"),
    JobCommand("list-snapshots", "list the stored snapshots (run by Jobs)", "es_operator.backup.jobs.listing"),
    JobCommand("backups", "verify, copy or download backups (run by Jobs)", "es_operator.backup.jobs.backups"),
)

if __name__ == "__main__":
    raise SystemExit(run_package("es_operator", PROGRAMS))
