"""`triad backups`."""

from __future__ import annotations

from typing import Any

import click

from common.cli.backup.flags import DestinationFlags, bucket_flags, destination_flags
from common.cli.session import Duration, Session, output_flag, with_session
from common.cli.suggestions import CLUSTER_NAME


@click.command()
@click.argument("name", type=CLUSTER_NAME)
@destination_flags()
@bucket_flags
@click.option("--timeout", type=Duration(), default=0, help="Time limit for reading the bucket. Default: 5m.")
@output_flag
@with_session
def backups(session: Session, name: str, destination: DestinationFlags, files: tuple[str, ...], **options: Any) -> None:
    """List the snapshots of a cluster, and the windows of its continuous backup.

    A short-lived Job in the namespace reads the bucket, so you need no access to it. The cluster need not exist.

    \b
      triad backups db
      triad backups etcd/db --destination s3://backups --secret s3-keys
    """
    from common.cli.backup.catalog import list_snapshots
    from common.cli.backup.subject import find_subject

    list_snapshots(session.api, find_subject(session.api, session.namespace, name, files), destination, **options)
