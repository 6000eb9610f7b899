"""`triad delete-copy`."""

from __future__ import annotations

import click

from common.cli.session import Session, with_session
from common.cli.suggestions import CLUSTER_NAME


@click.command("delete-copy")
@click.argument("name", type=CLUSTER_NAME)
@click.option("-y", "--yes", is_flag=True, help="Do not ask for confirmation.")
@click.option("--dry-run", is_flag=True, help="Only show what would be deleted.")
@with_session
def delete_copy(session: Session, name: str, yes: bool, dry_run: bool) -> None:
    """Delete a copy from `triad restore --into`, with its restore resource, PVCs and Secrets.

    It also deletes what a copy has left that was deleted with kubectl. It refuses any cluster that is not a copy. If
    you interrupt it, run it again.

    \b
      triad delete-copy db-copy
    """
    from common.cli.backup import copy_removal

    copy_removal.delete_copy(session.api, session.namespace, name, yes=yes, dry_run=dry_run)
