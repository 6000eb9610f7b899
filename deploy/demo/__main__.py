"""Demonstrate the three operators. If a step fails, print diagnostics and exit with status 1."""

from __future__ import annotations

import argparse
import os
import shlex
import sys
import time
from contextlib import ExitStack
from itertools import chain
from subprocess import CalledProcessError

from rich.console import Console
from rich.table import Table

from common.kube.kubeconfig import ConfigError
from deploy.demo.command import SCRIPTS, write_scripts
from deploy.demo.full import FullDemo
from deploy.demo.script import Demo, Step
from deploy.demo.short import ShortDemo
from deploy.demo.tour import TIMEOUT_SECONDS
from deploy.install import preflight
from deploy.install.cluster import Cluster
from deploy.install.kubeconfig import kubeconfig
from deploy.install.operators import operators
from deploy.local import settings
from deploy.local.kind import KindCluster
from deploy.local.shell import Trouble


def main() -> int:
    """Run the steps in order, then print a summary."""
    options = _parser().parse_args()
    console = Console()
    started = float(os.environ.get("DEMO_STARTED") or time.time())  # `make demo` includes its set-up
    cluster = Cluster(_start_cluster(console))
    rows = [("cluster", "up", time.time() - started)]
    write_scripts()
    background = ExitStack()
    demo: Demo
    if options.full or options.brief:
        demo = FullDemo(cluster, console, options.timeout, options.brief)
    else:
        demo = ShortDemo(cluster, console, options.timeout, started, background)
    install = Step("Install the three operators", "available", demo.install)
    with background:
        for number, step in enumerate(chain([install], demo.steps()), start=2):
            _print_heading(console, f"{number}. {step.title}")
            try:
                took = step.run()
            except AssertionError as problem:
                return _report_failure(demo, str(problem))
            rows += [(name, step.result, seconds) for name, seconds in took.items() if step.result]
    _print_summary(console, rows, time.time() - started)
    _print_hints(demo)
    return 0


def _start_cluster(console: Console) -> str:
    """Start the cluster that `make demo` has chosen, and return its kubeconfig path."""
    if os.environ.get(preflight.VARIABLE) != preflight.KIND:
        title = "Use the cluster in KUBECONFIG" if settings.given_kubeconfig() else "Start a local cluster"
        _print_heading(console, f"1. {title}")
        return kubeconfig(images=False)
    _print_heading(console, "1. Start a kind cluster, and load the operator image")
    kind = KindCluster.chosen()
    path = kind.up()
    console.print(_removal_hint(str(path)), highlight=False)
    if not os.environ.get("IMAGE"):
        os.environ["IMAGE"] = kind.load_operators()
    return str(path)


def _removal_hint(kubeconfig: str) -> str:
    """How to delete the cluster, or an empty string if it is the user's own."""
    if instance := settings.instance_of(kubeconfig):
        return f"To delete the cluster: make cluster-down CLUSTER={instance.name}"
    if kubeconfig == str(KindCluster.chosen().kubeconfig):
        return f"To delete the cluster: make cluster-down CLUSTER={settings.instance_name()}"
    return ""


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser("python -m deploy.demo", description=__doc__)
    parser.add_argument("--timeout", type=float, default=TIMEOUT_SECONDS, help="seconds to wait per step")
    parser.add_argument("--full", action="store_true", help="show legacy kinds, alerts, upgrades and disaster recovery")
    parser.add_argument("--brief", action="store_true", help="like --full, but skip the slow Elasticsearch steps")
    return parser


def _print_heading(console: Console, text: str) -> None:
    console.print(f"\n[bold]{text}[/]", highlight=False)


def _print_summary(console: Console, rows: list[tuple[str, str, float]], total: float) -> None:
    table = Table(title="Summary", title_justify="left", box=None, padding=(0, 2))
    table.add_column("component")
    table.add_column("result")
    table.add_column("seconds", justify="right")
    for name, done, seconds in rows:
        table.add_row(name, done, f"{seconds:.1f}")
    table.add_row("total", "", f"{total:.1f}")
    console.print()
    console.print(table)


def _exports(demo: Demo) -> str:
    """The command that makes kubectl and triad work with the demo's cluster."""
    instance = settings.instance_of(demo.cluster.kubeconfig)
    path = shlex.quote(f"{SCRIPTS}:{instance.kubectl.parent}" if instance else str(SCRIPTS))
    return f'export KUBECONFIG={shlex.quote(demo.cluster.kubeconfig)} PATH={path}:"$PATH"'


def _print_hints(demo: Demo) -> None:
    demo.say("\nEverything keeps running. Try these commands:")
    for line in (_exports(demo), *demo.hints()):
        demo.say(f"  {line}")
    if hint := _removal_hint(demo.cluster.kubeconfig):
        demo.say(hint)


def _report_failure(demo: Demo, problem: str) -> int:
    demo.say(f"\nFAILED: {problem}")
    for application in demo.applications:
        try:
            problems = application.trouble()
        except Exception as error:  # a failure here must not hide the original one
            problems = [f"cannot read its status: {error}"]
        for line in problems:
            demo.say(f"  {application.title}: {line}")
    demo.say("\nTo investigate, run:")
    demo.say(f"  {_exports(demo)}")
    for application in demo.applications:
        demo.say(f"  triad -n {application.namespace} why {application.typed_name}")
    for operator in operators():
        demo.say(f"  kubectl -n {operator.namespace} logs deployment/{operator.deployment}")
    return 1


if __name__ == "__main__":
    try:
        sys.exit(main())
    except CalledProcessError as failed:  # the build has printed its own error
        sys.exit(failed.returncode)
    except (ConfigError, Trouble) as error:
        sys.exit(str(error))
