"""`triad restore`."""

from __future__ import annotations

from typing import Any

import click

from common.cli.backup.flags import bucket_flags, comma_separated, destination_flags, indices_flag, run_flags
from common.cli.session import Session, output_flag, with_session
from common.cli.suggestions import CLUSTER_NAME


@click.command()
@click.argument("name", type=CLUSTER_NAME)
@click.option(
    "--from",
    "snapshot",
    default="latest",
    metavar="SNAPSHOT",
    help="A name from `triad backups`, or of a snapshot resource. Default: latest.",
)
@click.option(
    "--to",
    metavar="REVISION|TIME|latest",
    help="etcd: replay the continuous backup up to a revision, an RFC 3339 time, or an age such as -10m.",
)
@click.option("--timeline", metavar="ID", help="etcd: the timeline for --to, if several contain that point.")
@click.option("--into", metavar="NAME", help="Create a new cluster, and leave the original unchanged.")
@click.option("-y", "--yes", is_flag=True, help="Do not ask for confirmation.")
@destination_flags()
@bucket_flags
@indices_flag
@click.option("--rename", nargs=2, metavar="PATTERN NEW", help="Elasticsearch: rename indices, as in '(.+)' 'old-$1'.")
@click.option("--include-global-state", is_flag=True, help="Elasticsearch: also restore templates and settings.")
@click.option(
    "--feature-states",
    multiple=True,
    callback=comma_separated,
    metavar="NAME,...",
    help="Elasticsearch: replace the system indices of these features.",
)
@click.option("--skip-safety-snapshot", is_flag=True, help="Elasticsearch: do not first save what is overwritten.")
@run_flags
@output_flag
@with_session
def restore(session: Session, name: str, files: tuple[str, ...], rename: tuple[str, str] | None, **flags: Any) -> None:
    """Restore a snapshot or a point in time, in place or into a new cluster.

    The command shows the snapshot and what it replaces, and asks before it changes anything. If you interrupt it
    afterwards, the restore continues.

    \b
      triad restore db
      triad restore db --from 20261123T070000Z-48102-hourly.db --into db-copy
      triad restore db --to 2026-11-23T07:41:30Z
      triad restore db -f db.yaml    # after db was deleted
    """
    from common.cli.backup.restore import RestoreFlags, restore_snapshot
    from common.cli.backup.run import RunOptions
    from common.cli.backup.subject import find_subject

    options = RunOptions(**{flag: flags.pop(flag) for flag in ("wait", "timeout", "dry_run", "output")})
    fields = {
        "indices": flags.pop("indices"),
        "rename": rename and {"pattern": rename[0], "replacement": rename[1]},
        "includeGlobalState": flags.pop("include_global_state"),
        "featureStates": flags.pop("feature_states"),
        "skipSafetySnapshot": flags.pop("skip_safety_snapshot"),
    }
    subject = find_subject(session.api, session.namespace, name, files)
    requested = RestoreFlags(fields={field: value for field, value in fields.items() if value}, **flags)
    restore_snapshot(session.api, subject, requested, options)
