"""The command line that the three operators share: run, plan, why, crds."""

from __future__ import annotations

import argparse
import asyncio
import os
import signal
import sys
from collections.abc import Sequence

import yaml

from common.control.commands.job_commands import JobCommand
from common.control.operator import Operator
from common.version import VERSION

RECURSION_LIMIT = 12_000
"""The API server accepts resources that are nested 10,000 levels deep."""
_RECONCILING_COMMANDS = ("run", "plan", "why")


def main(operator: Operator, arguments: Sequence[str] | None = None, programs: Sequence[JobCommand] = ()) -> int:
    """Run one command and return its exit code."""
    parser = build_parser(operator, programs)
    options = parser.parse_args(arguments)
    if options.command in _RECONCILING_COMMANDS:
        try:
            options.settings = operator.flags.read(options)
        except ValueError as error:
            parser.error(str(error))
    if options.command == "run":
        raise_recursion_limit()
        from common.control.process.logs import configure_logging
        from common.control.process.manager import run

        configure_logging(options.log_format, options.log_level)
        return asyncio.run(run(operator, options))
    try:
        status = _run_print_command(operator, options)
        sys.stdout.flush()
    except BrokenPipeError:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())  # or the flush at exit fails too
        return 128 + signal.SIGPIPE
    return status


def _run_print_command(operator: Operator, options: argparse.Namespace) -> int:
    if options.command == "crds":
        from common.resources.crd import build_crds
        from common.workload.assigned_uids import configured_value
        from common.workload.job_defaults import publish

        skipped = {name.rpartition("/")[2] for name in options.skip}
        crds = [c for c in build_crds((*operator.kinds, *operator.dependents)) if c["metadata"]["name"] not in skipped]
        try:
            publish(crds, os.environ, assigned_uids=bool(configured_value(os.environ)))
        except ValueError as error:
            sys.exit(str(error))
        yaml.dump_all(crds, sys.stdout, yaml.CSafeDumper, sort_keys=False, width=120)
        return 0
    if options.command == "plan":
        from common.control.commands.plan_command import show_plan

        return asyncio.run(show_plan(operator, options.files, options.output, options.settings, options.recursive))
    raise_recursion_limit()
    from common.control.commands.why_command import show_why

    return asyncio.run(show_why(operator, options))


def raise_recursion_limit() -> None:
    """Raise Python's limit of 1,000 levels, at which a deeply nested resource could not be reconciled."""
    sys.setrecursionlimit(RECURSION_LIMIT)


def build_parser(operator: Operator, programs: Sequence[JobCommand] = ()) -> argparse.ArgumentParser:
    """Return the parser for all commands."""
    top = argparse.ArgumentParser(prog=operator.name, description=f"Run or inspect the triad {operator.name}.")
    top.add_argument("--version", action="version", version=f"%(prog)s {VERSION}")
    commands = top.add_subparsers(dest="command", required=True)

    def add(name: str, summary: str) -> argparse.ArgumentParser:
        return commands.add_parser(name, help=summary, description=f"{summary[0].upper()}{summary[1:]}.")

    _add_run(add("run", "run the operator: watch its resources and reconcile them"))
    _add_plan(add("plan", "print the plan for the resources in manifest files, without a cluster"))
    _add_why(add("why", "show the conditions, wait reasons and next steps of live resources"))
    for name in _RECONCILING_COMMANDS:
        operator.flags.add(commands.choices[name])
    add("crds", "print the CustomResourceDefinitions as YAML").add_argument(
        "--skip", nargs="*", default=[], metavar="CRD", help="omit these CRDs, named as by `kubectl get crd -o name`"
    )
    for program in programs:
        commands.add_parser(program.command, help=program.help, add_help=False)
    return top


def _add_run(run: argparse.ArgumentParser) -> None:
    _add_kubeconfig(run)
    where = run.add_mutually_exclusive_group()
    namespaces = "namespaces to watch (default: the operator's own)"
    where.add_argument("--namespace", type=_namespaces, metavar="NAME[,NAME]", help=namespaces)
    where.add_argument("--all-namespaces", action="store_true", help="watch all namespaces")
    run.add_argument("--leader-elect", action="store_true", help="elect a leader, so that only one replica reconciles")
    address = "address on which to serve /metrics, /healthz and /readyz"
    run.add_argument("--metrics-bind-address", default=":8080", metavar="HOST:PORT", help=address)
    log_format = "text" if sys.stderr.isatty() else "json"
    run.add_argument("--log-format", choices=("json", "text"), default=log_format, help="format of the log on stderr")
    levels = ("debug", "info", "warning", "error")
    run.add_argument("--log-level", choices=levels, default="info", help="lowest severity to log")


def _add_plan(plan: argparse.ArgumentParser) -> None:
    what = "files or directories with the resources and all objects to treat as existing; - reads stdin"
    plan.add_argument(
        "-f", "--file", dest="files", action="extend", nargs="+", required=True, metavar="FILE", help=what
    )
    plan.add_argument("-R", "--recursive", action="store_true", help="also read the subdirectories of a directory")
    plan.add_argument("-o", "--output", choices=("yaml", "json"), default="yaml", help="output format")


def _add_why(why: argparse.ArgumentParser) -> None:
    why.add_argument("names", nargs="*", metavar="NAME", help="names of the resources to show (default: all)")
    _add_kubeconfig(why)
    where = why.add_mutually_exclusive_group()
    where.add_argument("-n", "--namespace", metavar="NAME", help="namespace (default: that of the context or pod)")
    where.add_argument("-A", "--all-namespaces", action="store_true", help="show resources in all namespaces")
    why.add_argument("-o", "--output", choices=("text", "yaml", "json"), default="text", help="output format")


def _add_kubeconfig(command: argparse.ArgumentParser) -> None:
    file = "kubeconfig file (default: $KUBECONFIG, then the pod's service account, then ~/.kube/config)"
    command.add_argument("--kubeconfig", metavar="FILE", help=file)
    command.add_argument("--context", metavar="NAME", help="kubeconfig context (default: current-context)")


def _namespaces(text: str) -> list[str]:
    names = [name.strip() for name in text.split(",") if name.strip()]
    if not names:
        raise argparse.ArgumentTypeError("expected at least one namespace, such as default")
    return names
