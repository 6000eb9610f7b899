"""`triad history`."""

from __future__ import annotations

from typing import Any

import click

from common.cli.backup.flags import DestinationFlags, bucket_flags, destination_flags, key_flags
from common.cli.session import Duration, Session, output_flag, with_session
from common.cli.suggestions import CLUSTER_NAME

_POINT = "REVISION|TIME"


@click.command()
@click.argument("name", type=CLUSTER_NAME)
@key_flags
@click.option("--since", metavar=_POINT, help="Start after this revision, RFC 3339 time or age. Default: -24h.")
@click.option("--until", metavar=_POINT, help="End with this revision, time or age. Default: the end of the backup.")
@click.option("--at", metavar=_POINT, help="List the keys as they were at this point, instead of their changes.")
@click.option("--diff", is_flag=True, help="List the keys that differ between --since and --until.")
@click.option("--timeline", metavar="ID", help="Read only this timeline.")
@click.option("--values", is_flag=True, help="Also print the values.")
@click.option("--limit", type=click.IntRange(0, 10**9), help="Number of rows; 0 for all. Default: 50, or 0 with -o.")
@destination_flags()
@bucket_flags
@click.option("--timeout", type=Duration(), default=0, help="Time limit of the Job. Default: 6h.")
@output_flag
@with_session
def history(session: Session, name: str, destination: DestinationFlags, files: tuple[str, ...], **flags: Any) -> None:
    """List the changes of etcd's keys, with the large deletions summarized, or show the keys at a point in time.

    A Job reads the continuous backup, so the cluster may be down or gone. You need permission to restore it.

    \b
      triad history db --since -2h
      triad history db --prefix /orders/ --diff --since 48210
      triad history db --key /config/flags --at 2026-11-23T07:41:30Z --values
    """
    from common.cli.backup.history import history_flags, require_permission
    from common.cli.backup.subject import find_subject
    from common.cli.backup.transfers import Transfer

    job_options = {flag: flags.pop(flag) for flag in ("image", "timeout", "output")}
    requested = history_flags(session.api.now, job_options["output"], **flags)
    subject = find_subject(session.api, session.namespace, name, files)
    require_permission(session.api, subject)
    transfer = Transfer(session.api, subject, destination, **job_options)
    subject.application.feature("history").show_history(transfer, requested)
