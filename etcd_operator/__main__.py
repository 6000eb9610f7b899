"""Entry point of `python -m etcd_operator`: the operator's commands and the Job commands."""

from __future__ import annotations

from common.control.job_commands import JobCommand, run_job_command

PROGRAMS = (
    JobCommand("snapshot", "take a snapshot and upload it to S3 (run by Jobs)", "etcd_operator.jobs.backup"),
    JobCommand("stream", "stream every revision to S3 (run by a Deployment)", "etcd_operator.jobs.streamer.program"),
    JobCommand("restore", "run a step of a restore (run by Jobs and init containers)", "etcd_operator.jobs.restore"),
    JobCommand("list-snapshots", "list the snapshots in S3 (run by Jobs)", "etcd_operator.jobs.listing"),
)

if __name__ == "__main__":
    code = run_job_command(PROGRAMS)
    if code is None:
        from common.control.cli import main
        from etcd_operator.operator import OPERATOR

        code = main(OPERATOR, programs=PROGRAMS)
    raise SystemExit(code)
