"""Entry point of `python -m etcd_operator`: the operator's commands and the Job commands."""

from __future__ import annotations

from common.sdk import JobCommand
from common.sdk.control import run_package

PROGRAMS = (
    JobCommand("snapshot", "take a snapshot and upload it (run by Jobs)", "etcd_operator.backup.jobs.backup"),
    JobCommand(
        "stream",
        "stream every revision to the destination (run by a Deployment)",
        "etcd_operator.stream.jobs.streamer.program",
    ),
    JobCommand(
        "standby", "follow a continuous backup (run by the pods of a standby)", "etcd_operator.standby.jobs.program"
    ),
    JobCommand(
        "restore", "run a step of a restore (run by Jobs and init containers)", "etcd_operator.restore.jobs.restore"
    ),
    JobCommand("restore-keys", "restore keys into a running cluster (run by Jobs)", "etcd_operator.keys.jobs.restore"),
    JobCommand("history", "send the history of keys to triad (run by Jobs)", "etcd_operator.keys.jobs.history"),
    JobCommand("list-snapshots", "list the stored snapshots (run by Jobs)", "etcd_operator.backup.jobs.listing"),
    JobCommand("backups", "verify, copy or download backups (run by Jobs)", "etcd_operator.backup.jobs.backups"),
)

if __name__ == "__main__":
    raise SystemExit(run_package("etcd_operator", PROGRAMS))
