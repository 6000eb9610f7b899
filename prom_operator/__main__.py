"""`python -m prom_operator run | plan | why | crds | crd-diff`, and the Job commands."""

from __future__ import annotations

from common.sdk import JobCommand
from common.sdk.control import run_package

PROGRAMS = (
    JobCommand(
        "crd-diff", "compare prometheus-operator's CRDs with the types of this release", "prom_operator.crd_diff"
    ),
    JobCommand("snapshot", "take a snapshot and upload it (run by Jobs)", "prom_operator.backup.jobs.backup"),
    JobCommand("restore", "restore a snapshot to an empty volume (run by Jobs)", "prom_operator.restore.jobs.restore"),
    JobCommand("backfill", "add samples to a running server (run by Jobs)", "prom_operator.restore.jobs.backfill"),
    JobCommand("drill", "query a restored snapshot (run by Jobs)", "prom_operator.restore.jobs.drill"),
    JobCommand("copy-volume", "copy a volume to an empty one (run by Jobs)", "prom_operator.server.volumes.jobs"),
    JobCommand("check-room", "check the free space of a volume (run by Jobs)", "prom_operator.server.full_disks.jobs"),
    JobCommand("list-snapshots", "list the stored snapshots (run by Jobs)", "prom_operator.backup.jobs.listing"),
    JobCommand("backups", "verify, copy or download backups (run by Jobs)", "prom_operator.backup.jobs.backups"),
)

if __name__ == "__main__":
    raise SystemExit(run_package("prom_operator", PROGRAMS))
