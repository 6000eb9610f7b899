"""`triad doctor` and `triad support-bundle`."""

from __future__ import annotations

import time
from pathlib import Path

import click

from common.cli.errors import FAILED
from common.cli.session import Session, all_namespaces_flag, output_flag, with_session
from common.cli.suggestions import CLUSTER_NAME
from common.cli.terminal import note, say, show, warn, write_data
from common.cli.units import format_size


@click.command()
@click.argument("name", required=False, default="", type=CLUSTER_NAME)
@click.option("--no-jobs", is_flag=True, help="Create nothing, and do not check bucket access.")
@all_namespaces_flag
@output_flag
@with_session
def doctor(session: Session, name: str, no_jobs: bool, output: str | None) -> int:
    """Check the health, monitoring, operators, RBAC, storage, images, Secrets and buckets of a namespace or cluster.

    Each result is ok, warning, failed, or not checked if your permissions do not allow the check. The exit code is 1 if
    a check failed. The only thing that doctor creates is a short-lived Job for each snapshot destination, which lists
    the bucket with the identity of the backup Jobs.

    \b
      triad doctor -n team-a
      triad doctor etcd/db --no-jobs -o json
    """
    from common.cli.doctor.findings import as_data, as_text
    from common.cli.doctor.run import run_checks
    from common.cli.doctor.survey import Survey

    findings = run_checks(Survey(session.api, session.scope, name), jobs=not no_jobs)
    if output:
        write_data(as_data(findings), output)
    else:
        show(as_text(findings, namespaces=session.scope is None))
    return FAILED if any(finding.result == "failed" for finding in findings) else 0


@click.command()
@click.argument("name", required=False, default="", type=CLUSTER_NAME)
@click.option("--file", type=click.Path(), help="Archive to create. Default: triad-support-<time>.tar.gz.")
@click.option("--no-logs", is_flag=True, help="Omit logs and termination messages.")
@all_namespaces_flag
@with_session
def support_bundle(session: Session, name: str, file: str | None, no_logs: bool) -> None:
    """Write a support archive for a namespace or one cluster: resources, events, logs and doctor's findings.

    Secrets and inline credentials are removed. Logs can still contain application data, such as keys and queries, so
    read them before you share the archive, or use --no-logs. Nothing is created in the cluster, and an existing file is
    never overwritten.

    \b
      triad support-bundle etcd/db
      triad support-bundle -A --no-logs --file support.tar.gz
    """
    if file in ("", "-"):
        raise click.BadParameter("must be the path of a new file, such as support.tar.gz", param_hint="--file")
    from common.cli.doctor.findings import join_first
    from common.cli.doctor.survey import Survey
    from common.cli.support_bundle.collect import Bundle

    path = Path(file or time.strftime("triad-support-%Y%m%d-%H%M%S.tar.gz", time.gmtime()))
    contents = Bundle(Survey(session.api, session.scope, name), with_logs=not no_logs)
    files = contents.write(path)
    for reason, items in contents.omitted.items():
        warn(f"Omitted {join_first(items, 3)}. {reason}.")
    say(f"Wrote {path} ({files} files, {format_size(path.stat().st_size)})")
    if contents.has_logs:
        note("Logs can contain application data. Read them before you share the archive, or use --no-logs.")
