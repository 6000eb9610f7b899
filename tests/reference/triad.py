"""The page of the `triad` command, from its click declarations."""

from collections.abc import Iterator
from inspect import cleandoc

import click

from common.cli.main import triad
from tests.reference.markdown import escape, table


def page() -> Iterator[str]:
    root = click.Context(triad, info_name="triad")
    shared = {parameter.name for parameter in triad.params}
    yield "# `triad` command reference"
    yield "[The `triad` command](../cli/README.md) explains the installation, names and exit codes."
    yield "## Connection flags"
    yield _options(root, [parameter for parameter in triad.params if parameter.name != "version"])
    for name, command in _commands(root):
        context = click.Context(command, root, name)
        yield f"## `{name}`"
        yield f"```text\n{' '.join([context.command_path, *command.collect_usage_pieces(context)])}\n```"
        for paragraph in cleandoc(command.help).split("\n\n"):
            verbatim = paragraph.startswith("\b")
            yield f"```sh\n{cleandoc(paragraph[1:])}\n```" if verbatim else escape(" ".join(paragraph.split()))
        yield _options(context, [parameter for parameter in command.params if parameter.name not in shared])


def _commands(root: click.Context) -> Iterator[tuple[str, click.Command]]:
    for name in triad.list_commands(root):
        command = triad.get_command(root, name)
        yield name, command
        yield from ((f"{name} {word}", inner) for word, inner in getattr(command, "commands", {}).items())


def _options(context: click.Context, parameters: list[click.Parameter]) -> str:
    records = (parameter.get_help_record(context) for parameter in parameters)
    rows = [(f"`{usage}`", escape(" ".join(text.split()))) for usage, text in filter(None, records)]
    return table(("Option", "Description"), rows) if rows else ""
