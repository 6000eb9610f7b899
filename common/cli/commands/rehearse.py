"""`triad rehearse`."""

from __future__ import annotations

from typing import Any

import click

from common.cli.backup.flags import run_flags
from common.cli.commands.plan import input_flags
from common.cli.errors import CommandError
from common.cli.session import Duration, Session, output_flag, with_session
from common.cli.suggestions import CLUSTER_NAME


@click.command()
@click.argument("name", type=CLUSTER_NAME, required=False)
@input_flags
@click.option("--members", type=click.IntRange(min=1), metavar="N", help="Give the copy at most this many members.")
@click.option("--check", type=click.Path(dir_okay=False), help="Manifest of a Job that tests the copy after the edit.")
@click.option("--deadline", type=Duration(), help="Fail and remove the copy after this time. Default: 4h.")
@run_flags
@output_flag
@with_session
def rehearse(
    session: Session, name: str | None, members: int | None, check: str | None, deadline: float | None, **flags: Any
) -> None:
    """Try an edit on a disposable copy of a cluster, restored from its newest backup. The cluster is not changed.

    NAME is needed if the manifests edit several clusters. The cluster's spec.rehearsal supplies the defaults of
    --members, --check and --deadline. The exit code is 1 if the rehearsal fails.

    \b
      triad rehearse -f cluster.yaml
      triad rehearse search -k overlays/production --members 1 --check queries.yaml
    """
    from common.cli.backup.run import RunOptions
    from common.cli.preview.run import Request
    from common.cli.rehearsal.edit import find_edit
    from common.cli.rehearsal.options import flag_options
    from common.cli.rehearsal.run import run_rehearsal
    from common.manifests.document import InputError

    options = RunOptions(**{flag: flags.pop(flag) for flag in ("wait", "timeout", "dry_run", "output")})
    request = Request(**flags, offline=False, gates=[], allow_empty=False, allow_new=False)
    if bool(request.paths) == bool(request.kustomize):
        raise click.UsageError("Pass the manifests with either -f or -k.")
    try:
        overrides = flag_options(members, check, deadline)
        edit = find_edit(session, request, name)
    except InputError as error:
        raise CommandError(str(error)) from None
    run_rehearsal(session.api, edit, overrides, options)
