"""`python -m prom_operator run | plan | crds`, and what its Jobs run."""

from __future__ import annotations

from common.control.job_commands import JobCommand, run_job_command

PROGRAMS = (
    JobCommand("snapshot", "take one snapshot into S3 (what the Jobs run)", "prom_operator.jobs.backup"),
    JobCommand("restore", "put a snapshot onto an empty volume (what the Jobs run)", "prom_operator.jobs.restore"),
)

if __name__ == "__main__":
    code = run_job_command(PROGRAMS)
    if code is None:
        from common.control.cli import main
        from prom_operator.operator import OPERATOR

        code = main(OPERATOR, programs=PROGRAMS)
    raise SystemExit(code)
