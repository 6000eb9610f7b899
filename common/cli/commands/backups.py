"""`triad backup`, `triad restore`, and `triad backups` with its subcommands."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from common.cli.backup.flags import (
    DestinationFlags,
    bucket_flags,
    comma_separated,
    destination_flags,
    indices_flag,
    key_flag,
    key_flags,
    run_flags,
    target_flags,
)
from common.cli.errors import CommandError
from common.cli.session import Duration, Session, all_namespaces_flag, output_flag, with_session
from common.cli.suggestions import CLUSTER_NAME

if TYPE_CHECKING:
    from common.cli.backup.transfers import Transfer


def _transfer_flags(command: Callable[..., object]) -> Callable[..., object]:
    timeout = click.option("--timeout", type=Duration(), default=0, help="Time limit of the Job. Default: 6h.")
    return destination_flags()(bucket_flags(timeout(output_flag(with_session(command)))))


def _transfer(
    session: Session, name: str, destination: DestinationFlags, files: tuple[str, ...], **options: Any
) -> Transfer:
    from common.cli.backup.subject import find_subject
    from common.cli.backup.transfers import Transfer

    return Transfer(session.api, find_subject(session.api, session.namespace, name, files), destination, **options)


@click.command()
@click.argument("name", type=CLUSTER_NAME)
@click.option("--from", "snapshot", default="", metavar="SNAPSHOT", help="Only this snapshot, or latest.")
@_transfer_flags
def verify(session: Session, snapshot: str, **options: Any) -> int:
    """Check the checksums of a cluster's backups, and that its continuous backup has no gap.

    A Job reads and decrypts everything, and restores nothing. The exit code is 1 if a check fails.

    \b
      triad backups verify db
      triad backups verify db --from latest
    """
    from common.cli.backup.transfers import verify_backups

    return verify_backups(_transfer(session, **options), snapshot)


@click.command()
@click.argument("name", type=CLUSTER_NAME)
@target_flags
@_transfer_flags
def copy(session: Session, target: dict[str, object], **options: Any) -> int:
    """Copy a cluster's backups to another destination, and verify the copy.

    Run it again to resume, or to add newer backups. It deletes nothing.

    \b
      triad backups copy db --to azure://myaccount/backups --to-secret azure-keys
    """
    from common.cli.backup.transfers import copy_backups

    return copy_backups(_transfer(session, **options), target)


@click.command()
@click.argument("name", type=CLUSTER_NAME)
@click.argument("file", type=click.Path(dir_okay=False, path_type=Path))
@click.option("--from", "snapshot", default="", metavar="SNAPSHOT", help="Only this snapshot, or the latest.")
@_transfer_flags
def download(session: Session, file: Path, snapshot: str, **options: Any) -> int:
    """Save the most recent data, or a snapshot, as a decrypted file that the application's own tools read.

    \b
      triad backups download db snapshot.db
    """
    from common.cli.backup.transfers import download_backup

    return download_backup(_transfer(session, **options), snapshot, file)


@click.command()
@click.argument("name", type=CLUSTER_NAME)
@click.option("--delete", is_flag=True, help="Delete what the preview shows, after asking.")
@click.option("-y", "--yes", is_flag=True, help="With --delete, do not ask for confirmation.")
@click.option(
    "--abandon",
    multiple=True,
    callback=comma_separated,
    metavar="BRANCH,...",
    help="State that this cluster of the preview runs nowhere, and that nobody will recover it.",
)
@click.option(
    "--min-age",
    type=Duration(),
    default="7d",
    help="Keep all backups of a cluster that has stored one within this time. Default: 7d.",
)
@_transfer_flags
def prune(session: Session, **options: Any) -> int:
    """Preview or delete the backups of a cluster's predecessors, or those of a deleted cluster.

    It works on one destination, and keeps whatever an existing cluster, its recovery or a restore needs. To know that,
    it must list the clusters, snapshots, restores, rehearsals and Jobs of all namespaces.

    \b
      triad backups prune db
      triad backups prune db --delete
      triad backups prune etcd/old --destination s3://backups --secret s3-keys --abandon BRANCH --delete
    """
    from common.cli.backup.prune import PruneOptions, prune_backups

    own = PruneOptions(**{flag: options.pop(flag) for flag in ("delete", "yes", "abandon", "min_age")})
    return prune_backups(_transfer(session, **options), own)


class _ListOrSubcommand(click.Command):
    """Arguments that are valid for the listing select it, so a cluster may have the name of a subcommand."""

    commands = {"verify": verify, "copy": copy, "download": download, "prune": prune}  # noqa: RUF012

    def make_context(
        self, info_name: str | None, args: list[str], parent: click.Context | None = None, **extra: Any
    ) -> click.Context:
        context = click.Context(self, parent)
        takes_value = {n for p in self.params if isinstance(p, click.Option) and not p.is_flag for n in p.opts}
        words = (
            at
            for at, word in enumerate(args)
            if not word.startswith("-") and (not at or args[at - 1] not in takes_value)
        )
        at = next(words, None)
        if at is None or args[at] not in self.commands:
            return super().make_context(info_name, args, parent, **extra)
        with suppress(click.UsageError):
            _, rest, _ = self.make_parser(context).parse_args(list(args))
            if not (rest or {*args} & {*context.help_option_names} or extra.get("resilient_parsing")):
                return super().make_context(info_name, args, parent, **extra)
        return self.commands[args[at]].make_context(
            f"{info_name} {args[at]}", args[:at] + args[at + 1 :], parent, **extra
        )


@click.command(cls=_ListOrSubcommand)
@click.argument("name", type=CLUSTER_NAME, required=False)
@all_namespaces_flag
@destination_flags()
@bucket_flags
@click.option("--timeout", type=Duration(), default=0, help="Time limit for reading the bucket. Default: 5m.")
@output_flag
@with_session
def backups(
    session: Session, name: str | None, destination: DestinationFlags, files: tuple[str, ...], **options: Any
) -> int:
    """List the snapshots of a cluster and the windows of its continuous backup, or with -A those of all clusters.

    A short-lived Job in the namespace reads the bucket, so you need no access to it. The cluster need not exist. The
    subcommands verify, copy, download and prune have their own help.

    \b
      triad backups db
      triad backups -A
      triad backups etcd/db --destination s3://backups --secret s3-keys
      triad backups verify db
    """
    from common.cli.backup.catalog import list_snapshots
    from common.cli.backup.overview import list_all_backups
    from common.cli.backup.subject import find_subject

    if session.flags.get("all_namespaces"):
        if name or files or destination != DestinationFlags():
            raise click.UsageError("-A only lists all clusters, so it takes no name, subcommand, destination or -f.")
        return list_all_backups(session.api, **options)
    if name is None:
        raise click.UsageError("Give the name of a cluster, or -A for all.")
    try:
        subject = find_subject(session.api, session.namespace, name, files)
    except CommandError as error:
        if name not in _ListOrSubcommand.commands:
            raise
        raise CommandError(f"{error} For the subcommand, name a cluster: triad backups {name} NAME") from None
    list_snapshots(session.api, subject, destination, **options)
    return 0


@click.command()
@click.argument("name", type=CLUSTER_NAME)
@destination_flags("--to")
@indices_flag
@run_flags
@output_flag
@with_session
def backup(session: Session, name: str, destination: DestinationFlags, indices: list[str], **options: Any) -> None:
    """Take a snapshot of a cluster, and wait for it.

    It goes to the destination of the flags, of the cluster's schedule, or of its latest snapshot. If you interrupt the
    command, the snapshot continues.

    \b
      triad backup db
      triad backup db --to s3://backups/production/db --secret s3-keys
    """
    from common.cli.backup.run import RunOptions
    from common.cli.backup.take import take_snapshot

    take_snapshot(session.api, session.namespace, name, destination, indices, RunOptions(**options))


@click.command()
@click.argument("name", type=CLUSTER_NAME)
@click.option(
    "--from",
    "snapshot",
    metavar="SNAPSHOT",
    help="Only this snapshot: a name from `triad backups` or of a snapshot resource, or latest.",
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
@key_flags
@click.option("--all-keys", is_flag=True, help="etcd: restore any key, and keep the cluster running.")
@click.option("--overwrite", is_flag=True, help="etcd: also replace the selected keys that have another value now.")
@click.option("--delete-newer", is_flag=True, help="etcd: also delete the selected keys that the backup lacks.")
@click.option("--include-expired", is_flag=True, help="etcd: also restore keys whose lease has ended, without a lease.")
@key_flag("--into-prefix", metavar="PREFIX", help="etcd: put this before each restored key, to inspect the data.")
@click.option("--undo", metavar="RESTORE", help="etcd: revert the restore of keys that has this name.")
@click.option("--skip-safety-snapshot", is_flag=True, help="Do not first save what is overwritten.")
@run_flags
@output_flag
@with_session
def restore(session: Session, name: str, files: tuple[str, ...], rename: tuple[str, str] | None, **flags: Any) -> None:
    """Restore the most recent data, a snapshot or a point in time, in place or into a new cluster.

    By default, it reads all of the cluster's destinations, including a continuous backup. It shows what it restores
    and replaces, and asks before it changes anything. If you interrupt it afterwards, the restore continues.

    With --prefix, --key or --all-keys, it only recreates those etcd keys that are missing, and stops no member.
    --dry-run then lists each key.

    \b
      triad restore db
      triad restore db --from 20261123T070000Z-48102-hourly.db --into db-copy
      triad restore db --to 2026-11-23T07:41:30Z
      triad restore db --to 48210 --prefix /orders/
      triad restore db -f db.yaml    # after db was deleted
    """
    from common.cli.backup.restore import RestoreFlags, restore_keys, restore_snapshot
    from common.cli.backup.run import RunOptions
    from common.cli.backup.subject import find_subject
    from common.features.backups.workloads.arguments import without_empty

    options = RunOptions(**{flag: flags.pop(flag) for flag in ("wait", "timeout", "dry_run", "output")})
    fields = {
        "indices": flags.pop("indices"),
        "rename": rename and {"pattern": rename[0], "replacement": rename[1]},
        "includeGlobalState": flags.pop("include_global_state"),
        "featureStates": flags.pop("feature_states"),
        "skipSafetySnapshot": flags.pop("skip_safety_snapshot"),
    }
    keys = {
        "prefixes": list(flags.pop("prefixes")),
        "names": list(flags.pop("keys")),
        "allKeys": flags.pop("all_keys"),
        "overwrite": flags.pop("overwrite"),
        "deleteNewer": flags.pop("delete_newer"),
        "includeExpired": flags.pop("include_expired"),
        "intoPrefix": flags.pop("into_prefix"),
    }
    subject = find_subject(session.api, session.namespace, name, files)
    requested = RestoreFlags(fields=without_empty(fields), keys=without_empty(keys), **flags)
    if requested.keys or requested.undo is not None:
        restore_keys(session.api, subject, requested, options)
    else:
        restore_snapshot(session.api, subject, requested, options)
