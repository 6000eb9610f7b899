"""The command line that the three operators share: run, plan, why, crds."""

from __future__ import annotations

import argparse
import asyncio
import os
import resource
import signal
import sys
from collections.abc import Sequence

import yaml

from common.control.job_commands import JobCommand
from common.control.operator import Operator
from common.version import VERSION

RECURSION_LIMIT = 12_000
"""The API server takes resources that are nested 10,000 deep."""
_STACK_BYTES = 64 << 20  # bytes


def main(operator: Operator, arguments: Sequence[str] | None = None, programs: Sequence[JobCommand] = ()) -> int:
    """Run one command. Returns the exit code."""
    options = build_parser(operator, programs).parse_args(arguments)
    if options.command == "run":
        raise_recursion_limit()
        from common.control.logs import configure_logging
        from common.control.manager import run

        configure_logging(options.log_format, options.log_level)
        return asyncio.run(run(operator, options))
    try:
        status = _run_print_command(operator, options)
        sys.stdout.flush()
    except BrokenPipeError:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())  # or Python fails once more as it ends
        return 128 + signal.SIGPIPE
    return status


def _run_print_command(operator: Operator, options: argparse.Namespace) -> int:
    """The commands that print something and end."""
    if options.command == "crds":
        from common.resources.crd import build_crds

        yaml.dump_all(
            build_crds((*operator.kinds, *operator.dependents)),
            sys.stdout,
            yaml.CSafeDumper,
            sort_keys=False,
            width=120,
        )
        return 0
    if options.command == "plan":
        from common.control.plan_command import show_plan

        return asyncio.run(show_plan(operator, options.files, options.output))
    raise_recursion_limit()
    from common.control.why_command import show_why

    return asyncio.run(show_why(operator, options))


def raise_recursion_limit() -> None:
    """Python gives up at 1,000 levels: one such resource would keep all others from being listed, for ever."""
    present, most = resource.getrlimit(resource.RLIMIT_STACK)
    if present != resource.RLIM_INFINITY and present < _STACK_BYTES <= (
        most if most != resource.RLIM_INFINITY else _STACK_BYTES
    ):
        resource.setrlimit(resource.RLIMIT_STACK, (_STACK_BYTES, most))
    sys.setrecursionlimit(RECURSION_LIMIT)


def build_parser(operator: Operator, programs: Sequence[JobCommand] = ()) -> argparse.ArgumentParser:
    """The commands and their options."""
    top = argparse.ArgumentParser(prog=operator.name, description=f"The {operator.name} of triad.")
    top.add_argument("--version", action="version", version=f"%(prog)s {VERSION}")
    commands = top.add_subparsers(dest="command", required=True)
    _add_run(commands.add_parser("run", help="watch the resources and look after their clusters"), operator)
    plan = commands.add_parser("plan", help="show what would be done with the resources in some files, and why")
    plan.add_argument(
        "-f", "--file", dest="files", action="extend", nargs="+", required=True, metavar="FILE",
        help="manifests: the resources and whatever else exists; together they are the whole world; - reads stdin",
    )  # fmt: skip
    plan.add_argument("-o", "--output", choices=("yaml", "json"), default="yaml")
    _add_why(commands.add_parser("why", help="look at running clusters: what holds them, and what comes next"))
    commands.add_parser("crds", help="print the resource types as CustomResourceDefinitions")
    for program in programs:
        commands.add_parser(program.command, help=program.help, add_help=False)
    return top


def _add_run(run: argparse.ArgumentParser, operator: Operator) -> None:
    _add_kubeconfig(run)
    where = run.add_mutually_exclusive_group()
    where.add_argument(
        "--namespace", type=_namespaces, metavar="NAME[,NAME]",
        help="namespaces to serve (default: the operator's own)",
    )  # fmt: skip
    where.add_argument("--all-namespaces", action="store_true", help="serve the whole cluster")
    run.add_argument("--leader-elect", action="store_true", help="let a Lease decide which of several replicas acts")
    run.add_argument(
        "--metrics-bind-address", default=":8080", metavar="HOST:PORT", help="for /metrics, /healthz and /readyz"
    )
    run.add_argument("--log-format", choices=("json", "text"), default="text" if sys.stderr.isatty() else "json")
    run.add_argument("--log-level", choices=("debug", "info", "warning", "error"), default="info")


def _add_why(why: argparse.ArgumentParser) -> None:
    why.add_argument("names", nargs="*", metavar="NAME", help="default: all there are")
    _add_kubeconfig(why)
    where = why.add_mutually_exclusive_group()
    where.add_argument("-n", "--namespace", metavar="NAME", help="default: the kubeconfig's, or the pod's own")
    where.add_argument("-A", "--all-namespaces", action="store_true", help="in the whole cluster")
    why.add_argument("-o", "--output", choices=("text", "yaml", "json"), default="text")


def _add_kubeconfig(command: argparse.ArgumentParser) -> None:
    command.add_argument(
        "--kubeconfig", metavar="FILE", help="default: $KUBECONFIG, then the pod's service account, then ~/.kube/config"
    )
    command.add_argument("--context", metavar="NAME", help="the kubeconfig context to use (default: current-context)")


def _namespaces(text: str) -> list[str]:
    names = [name.strip() for name in text.split(",") if name.strip()]
    if not names:
        raise argparse.ArgumentTypeError("name at least one namespace")
    return names
