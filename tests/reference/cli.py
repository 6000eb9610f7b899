"""The command-line page, from the argparse parsers. Tables do not depend on the terminal or the Python version."""

import argparse
from collections.abc import Iterator
from unittest.mock import patch

from tests.reference.markdown import codes, escape, link, table
from tests.reference.operators import OPERATORS, run

INTRODUCTION = """\
Each operator is a Python package with the same commands. `--help` describes any command, and `--version` before the
command prints the release.

```text
{usage}
```"""
EXIT_CODES = (
    ("`run`", "0", "The operator stopped after a signal."),
    ("`run`", "1", "The operator could not start, lost the leader Lease, or had an internal failure."),
    ("`plan`", "0", "Every spec is accepted. The plan may still wait for something; see its `reasons`."),
    ("`plan`", "1", "A spec is rejected, a file is unreadable or invalid, or no resource belongs to this operator."),
    ("`why`", "0", "The resources were found, whether or not they are healthy."),
    ("`why`", "1", "A resource was not found, or the API server could not be read."),
    ("`crds`", "0", "The CRDs were printed."),
    ("`crd-diff`", "0", "The CRDs have only expected differences."),
    ("`crd-diff`", "1", "The CRDs have unexpected differences."),
    ("`crd-diff`", "2", "A file is unreadable or invalid."),
    ("`plan`, `why`, `crds`", "141", "Standard output was closed early, for example by `head`."),
    ("Job commands", "0", "The command succeeded."),
    ("Job commands", "1", "The command failed, and a retry may succeed."),
    ("Job commands", "2", "The command failed, and manual action is required. The Job does not retry."),
    ("All commands", "2", "The arguments are invalid."),
)
JOBS = """\
The operators run these commands in Jobs and init containers, so you normally see them only in a pod spec. To take or
restore a snapshot, create a snapshot or restore resource instead. Each command writes its result as JSON to the
termination log. [Conditions and events](conditions.md) explains the failure reasons."""
OTHER_COMMANDS = (("prom_operator", "crd-diff"),)
"""Commands with a parser of their own that no Job runs."""
ENVIRONMENT_DEFAULTS = {"--log-format": "`text` on a terminal, otherwise `json`", "--run": "from the pod name"}


class _Parsing(BaseException):
    """Carries a parser out of the command before the command does anything."""


def page() -> Iterator[str]:
    commands = {package: _commands(_parser(package)) for package in OPERATORS.values()}
    # The main parser only names the Job commands. Each has a parser of its own.
    shared, *others = (
        [block for name, (help_, parser) in found.items() if parser._actions for block in _section(name, help_, parser)]
        for found in commands.values()
    )
    assert all(other == shared for other in others), "The operators' commands differ; document them separately"
    yield "# Command-line reference"
    yield INTRODUCTION.format(usage="\n".join(f"python -m {package} COMMAND [OPTIONS]" for package in commands))
    yield f"The operators also have {link('Job commands', 'Job commands')} for snapshots and restores."
    yield "## Commands"
    yield from shared
    for package, found in commands.items():
        for group in _own_groups(found["run"][1]):
            yield f"## Flags of `{package}`"
            yield f"These apply to `run`, `plan` and `why`. {escape(group.description)}"
            yield table(("Option", "Default", "Description"), map(_row, group._group_actions))
    for package, name in OTHER_COMMANDS:
        yield f"## Commands of `{package}`"
        yield from _section(name, commands[package].pop(name)[0], _parser(package, name))
    yield "## Exit codes"
    yield table(("Command", "Code", "Meaning"), EXIT_CODES)
    yield "## Job commands"
    yield JOBS
    for package, found in commands.items():
        for name, (help_, parser) in found.items():
            if not parser._actions:
                yield from _section(f"{package} {name}", help_, _parser(package, name))


def _parser(package: str, *arguments: str) -> argparse.ArgumentParser:
    def intercept(parser: argparse.ArgumentParser, *_: object) -> None:
        raise _Parsing(parser)

    with patch.object(argparse.ArgumentParser, "parse_args", intercept):
        try:
            run(package, *arguments)
        except _Parsing as parsing:
            return parsing.args[0]
    raise AssertionError(f"{package} {arguments} parsed no arguments")


def _commands(parser: argparse.ArgumentParser) -> dict[str, tuple[str, argparse.ArgumentParser]]:
    return {
        choice.dest: (choice.help or "", action.choices[choice.dest])
        for action in parser._actions
        if isinstance(action, argparse._SubParsersAction)
        for choice in action._choices_actions
    }


def _section(name: str, help_: str, parser: argparse.ArgumentParser) -> Iterator[str]:
    yield f"### `{name}`"
    yield _sentence(help_)
    own = [action for group in _own_groups(parser) for action in group._group_actions]
    shared = (action for action in parser._actions if action not in own)
    options = [a for a in shared if not isinstance(a, argparse._HelpAction | argparse._SubParsersAction)]
    yield table(("Option", "Default", "Description"), map(_row, options))
    for group in parser._mutually_exclusive_groups:
        yield f"Use at most one of {codes(action.option_strings[-1] for action in group._group_actions)}."
    for command, (text, child) in _commands(parser).items():
        yield from _section(f"{name} {command}", text, child)


def _own_groups(parser: argparse.ArgumentParser) -> list[argparse._ArgumentGroup]:
    """The flags that only one operator has."""
    return [group for group in parser._action_groups if group.description]


def _row(action: argparse.Action) -> tuple[str, str, str]:
    value = "|".join(action.choices or ()) or str(action.metavar or "VALUE")
    value = {0: "", "*": f"[{value} ...]", "+": f"{value} ..."}.get(action.nargs, value)
    default = "" if action.default in (None, "", []) or action.nargs == 0 else codes([action.default])
    default = ENVIRONMENT_DEFAULTS.get("".join(action.option_strings[-1:]), default)
    required = action.required and action.nargs != "*"
    description = _sentence((action.help or "") % vars(action))
    if isinstance(action, argparse._AppendAction):
        description = f"{description.replace(' (repeatable)', '')} Can be repeated.".strip()
    usage = f"{', '.join(action.option_strings)} {value}".strip()
    return f"`{usage}`", "required" if required else default, description


def _sentence(text: str) -> str:
    if not text.startswith("etcd"):
        text = text[:1].upper() + text[1:]
    return text and escape(text.rstrip(".") + ".")
