"""The commands that check or write manifests: `plan`, `schemas` and `migrate`."""

from __future__ import annotations

import json
import sys
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from common.cli.applications import applications
from common.cli.errors import FAILED, CommandError
from common.cli.session import Session, output_flag, with_session
from common.cli.terminal import Styled, note, say, show, warn, write_data

if TYPE_CHECKING:
    from common.cli.preview.result import Report

GATE_NAMES = ("restart", "certain-restart", "data-loss", "volume-deletion", "blocked", "unrendered", "unchecked")


def _gates(context: click.Context, parameter: click.Parameter, values: tuple[str, ...]) -> list[str]:
    names = [name.strip() for value in values for name in value.split(",")]
    for name in names:
        if name not in GATE_NAMES:
            raise click.BadParameter(f"{name!r} is not one of {', '.join(GATE_NAMES)}")
    return list(dict.fromkeys(names))


def input_flags[F: Callable[..., object]](command: F) -> F:
    """Add the flags that say where the manifests are, and how to read them."""
    flags = (
        click.option(
            "-f",
            "--filename",
            "paths",
            multiple=True,
            type=click.Path(allow_dash=True),
            help="File or directory with manifests, or - for standard input. Can be repeated.",
        ),
        click.option(
            "-k", "--kustomize", metavar="DIR", help="Directory with a kustomization. Needs kustomize or kubectl."
        ),
        click.option("--enable-helm", is_flag=True, help="Let -k run helm, which may download charts."),
        click.option("--skip-remote", is_flag=True, help="Build -k without its remote bases and files."),
        click.option("-R", "--recursive", is_flag=True, help="Also read subdirectories."),
        click.option(
            "--assume-unchanged", is_flag=True, help="Trust that variables and encrypted fields keep their live values."
        ),
    )
    for flag in reversed(flags):
        command = flag(command)
    return command


@click.command()
@input_flags
@click.option(
    "--base",
    metavar="REVISION",
    help="Git revision, or file with the earlier manifests. Objects that only it has are previewed as deleted.",
)
@click.option("--offline", is_flag=True, help="Validate the manifests and show what they create, without a cluster.")
@click.option(
    "--fail-on",
    "gates",
    multiple=True,
    metavar="EFFECTS",
    callback=_gates,
    help=f"Exit with 3 if one of these is found or cannot be ruled out: {', '.join(GATE_NAMES)}.",
)
@click.option("--allow-empty", is_flag=True, help="Let --fail-on pass input that concerns none of the operators.")
@click.option("--allow-new", is_flag=True, help="Trust the namespace, although no cluster of the input exists in it.")
@click.option(
    "-o",
    "--output",
    type=click.Choice(("json", "yaml", "markdown", "github")),
    help="Print data, a pull request comment, or annotations for GitHub Actions instead of text.",
)
@with_session
def plan(session: Session, output: str | None, **flags: Any) -> int:
    """Preview what applying manifests would change, restart and delete. Nothing is written.

    The exit code is 1 if a manifest is invalid or part of it would not take effect, and 3 if --fail-on matches.

    \b
    triad plan -f cluster.yaml
    triad plan -k overlays/production --base origin/main --fail-on restart,data-loss
    """
    from common.cli.preview import result, run
    from common.control.plan import Refused
    from common.manifests.document import InputError

    request = run.Request(**flags)
    if request.offline and request.gates_effects:
        raise click.UsageError("--fail-on needs the live cluster to tell what an edit does. Remove --offline.")
    if bool(request.paths) == bool(request.kustomize):
        raise click.UsageError("Pass the manifests with either -f or -k.")
    try:
        report = run.run(session, request)
    except InputError as invalid:
        report = result.Report(findings=[invalid.finding])
    except (CommandError, Refused) as error:
        report = result.Report(error=str(error))
    for finding in report.findings:
        note(Styled("error: ", "bold red") if finding.error else Styled("Warning: ", "yellow"), str(finding))
    for warning in dict.fromkeys(session.api.warnings if report.previews and not request.offline else ()):
        warn(warning)
    _print(report, output)
    if report.failure:
        raise CommandError(report.failure, report.exit_code)
    return report.exit_code


def _print(report: Report, output: str | None) -> None:
    from common.cli.preview import render, result, review

    if output == "markdown":
        sys.stdout.write(review.markdown(report))
    elif output == "github":
        show([line] for line in review.workflow_commands(report))
    elif output and not report.error:
        write_data(result.as_data(report), output)
    elif report.previews or report.exit_code != FAILED:
        show(render.plan_lines(report))
    elif not output:
        show(render.unchecked_lines(report))


@click.command()
@click.argument("directory", type=click.Path(file_okay=False, path_type=Path))
def schemas(directory: Path) -> None:
    """Write a JSON Schema for each kind, as DIRECTORY/GROUP/KIND_VERSION.json. No cluster is needed.

    \b
    triad schemas .schemas
    """
    from common.resources.json_schema import file_name, json_schema

    kinds = [kind for a in applications() for kind in (*a.operator().kinds, *a.operator().dependents) if kind.served]
    for kind in kinds:
        path = directory / file_name(kind)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(json.dumps(json_schema(kind), indent=2) + "\n", encoding="utf-8")
    say(f"Wrote {len(kinds)} schemas to {directory}.")


@click.command()
@click.argument("name")
@output_flag
@with_session
def migrate(session: Session, name: str, output: str | None) -> int:
    """Print the ElasticsearchCluster that takes over a running cluster, and list what it cannot carry over.

    NAME is that of ECK's Elasticsearch resource, of a Helm release with Elastic's or Bitnami's chart, or of one of
    their StatefulSets. Nothing is changed. The manifest goes to standard output. The exit code is 1 if something must
    be resolved before it can be applied.

    \b
      triad migrate search > search.yaml
      triad plan -f search.yaml
    """
    from common.cli.migration import find_migration, render

    migration = find_migration(session.api, session.namespace, name)
    render(migration, output)
    return int(bool(migration.blockers))
