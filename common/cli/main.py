"""The entry point of `triad` and `kubectl-triad`: the list of commands, and how errors end them."""

from __future__ import annotations

import atexit
import gc
import io
import os
import sys
from collections.abc import Sequence
from importlib import import_module

import click
from click.shell_completion import ShellComplete, shell_complete

from common.cli import errors
from common.cli.commands import completion
from common.cli.lazy_imports import defer_unused_imports
from common.cli.session import Session, connection_flags
from common.cli.terminal import Styled, note
from common.version import VERSION

COMMANDS = {
    "status": ("status", "Show all clusters, or one in detail."),
    "why": ("status", "Explain what blocks a cluster, and what to do."),
    "report": ("report", "Show what a loss would cost, and whether restores are proven."),
    "plan": ("plan", "Preview what applying manifests would change, restart and delete."),
    "rehearse": ("rehearse", "Try an edit on a disposable copy of a cluster and its data."),
    "backup": ("backups", "Take a snapshot and wait for it."),
    "backups": ("backups", "List, verify, copy, download or prune backups."),
    "history": ("history", "List the changes of etcd's keys from the continuous backup."),
    "restore": ("backups", "Restore a snapshot or selected keys, after showing what it replaces."),
    "delete-copy": ("copies", "Delete a restored copy with its volumes and Secrets."),
    "restart": ("edits", "Restart the pods of a cluster one at a time."),
    "maintain": ("edits", "Run the work that waits for a maintenance window now."),
    "hibernate": ("edits", "Stop all pods of a cluster, and keep its volumes."),
    "pause": ("edits", "Stop the operator from changing a cluster."),
    "resume": ("edits", "Resume a paused or hibernated cluster."),
    "connect": ("connect", "Forward a local port to a cluster, with credentials for its client."),
    "migrate": ("plan", "Print the resource that takes over an Elasticsearch cluster from ECK or Helm."),
    "doctor": ("doctor", "Check permissions, storage classes, images and bucket access."),
    "support-bundle": ("doctor", "Write a support archive without secrets."),
    "schemas": ("plan", "Write JSON Schemas for editors and kubeconform."),
    "completion": ("completion", "Print the completion script for a shell."),
}
"""The module in `commands` that has a function of the command's name, and its summary. Help needs no import."""
GC_THRESHOLD = 200_000
"""Imports and decoded objects are no garbage, so the default would waste a tenth of the time on them."""


class _Commands(click.Group):
    def list_commands(self, ctx: click.Context) -> list[str]:
        return list(COMMANDS)

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        if cmd_name not in COMMANDS:
            return None
        module, summary = COMMANDS[cmd_name]
        command: click.Command = getattr(import_module(f"common.cli.commands.{module}"), cmd_name.replace("-", "_"))
        command.short_help = summary
        return command

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        with formatter.section("Commands"):
            formatter.write_dl([(name, summary) for name, (_, summary) in COMMANDS.items()])


@click.group(cls=_Commands, context_settings={"help_option_names": ["-h", "--help"], "max_content_width": 120})
@connection_flags
@click.version_option(VERSION, message="triad %(version)s")
def triad() -> None:
    """Inspect and operate etcd, Elasticsearch and Prometheus clusters through the Kubernetes API server.

    A cluster is given as NAME or KIND/NAME, such as db or etcd/db.
    """


def main(arguments: Sequence[str] | None = None) -> int:
    """Run one command and return its exit code."""
    atexit.register(gc.freeze)  # or the interpreter first collects every imported module
    gc.set_threshold(GC_THRESHOLD)
    defer_unused_imports()
    program = "kubectl triad" if os.path.basename(sys.argv[0]).startswith("kubectl-") else "triad"
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(errors="backslashreplace")
    session = Session()
    try:
        if instruction := os.environ.get(completion.VARIABLE):
            return shell_complete(triad, {"obj": session}, "triad", completion.VARIABLE, instruction)
        with triad.make_context(
            program, list(sys.argv[1:] if arguments is None else arguments), obj=session
        ) as context:
            return int(triad.invoke(context) or 0)
    except click.exceptions.Exit as done:
        return done.exit_code
    except click.ClickException as error:
        error.show()
        return error.exit_code
    except KeyboardInterrupt:
        return errors.INTERRUPTED
    except BrokenPipeError:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())  # or the flush at exit fails too
        return errors.BROKEN_PIPE
    except Exception as error:
        return _report(error)
    finally:
        session.close()


def complete_for_kubectl() -> int:
    """The entry point of `kubectl_complete-triad`, which kubectl runs with the words after `kubectl triad`."""
    defer_unused_imports()
    *words, incomplete = sys.argv[1:] or [""]
    items = ShellComplete(triad, {"obj": Session()}, "kubectl triad", "").get_completions(words, incomplete)
    wants_files = any(item.type != "plain" for item in items)
    for item in () if wants_files else items:
        sys.stdout.write(f"{item.value}\t{item.help}\n" if item.help else f"{item.value}\n")
    sys.stdout.write(":0\n" if wants_files else ":4\n")  # Cobra's directives: default, and no file names
    return 0


def _report(error: Exception) -> int:
    """Print an expected error and return its exit code. Any other error is a bug, and keeps its traceback."""
    from common.kube.errors import ApiError, Unauthorized
    from common.kube.kubeconfig import ConfigError

    if isinstance(error, Unauthorized):
        message = "The API server rejected your credentials. Log in again, or select another --context."
    elif isinstance(error, ApiError):
        message = error.message
    elif isinstance(error, errors.CommandError | ConfigError | OSError):
        message = str(error)
    else:
        raise error
    note(Styled("error: ", "bold red"), message)
    return error.exit_code if isinstance(error, errors.CommandError) else errors.FAILED
