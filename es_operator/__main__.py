"""`python -m es_operator run | plan | crds`, and what its Jobs run."""

from __future__ import annotations

from common.control.job_commands import JobCommand, run_job_command

PROGRAMS = (
    JobCommand("snapshot", "take one snapshot into S3 (what the Jobs run)", "es_operator.jobs.backup"),
    JobCommand("restore", "put indices back from a snapshot (what the Jobs run)", "es_operator.jobs.restore"),
)

if __name__ == "__main__":
    code = run_job_command(PROGRAMS)
    if code is None:
        from common.control.cli import main
        from es_operator.operator import OPERATOR

        code = main(OPERATOR, programs=PROGRAMS)
    raise SystemExit(code)
