"""A tour of the three operators. Exits with 1 and says where to look if a step fails."""

from __future__ import annotations

import argparse
import shlex
import sys
import time
from itertools import chain
from subprocess import CalledProcessError

from rich.console import Console
from rich.table import Table

from common.kube.kubeconfig import ConfigError
from deploy.demo.script import Part, Script
from deploy.demo.short import ShortDemo
from deploy.demo.story import Story
from deploy.demo.tour import TIMEOUT_SECONDS
from deploy.install.cluster import Cluster
from deploy.install.kubeconfig import kubeconfig
from deploy.local import settings


def main() -> int:
    """Run the parts in order, then print a summary."""
    options = _parser().parse_args()
    console = Console()
    _heading(console, "1. A Kubernetes cluster" + (" (from KUBECONFIG)" if settings.given_kubeconfig() else ""))
    began = time.monotonic()
    cluster = Cluster(kubeconfig(images=False))
    rows = [("cluster", "up", time.monotonic() - began)]
    script: Script
    if options.full or options.brief:
        script = Story(cluster, console, options.timeout, options.brief)
    else:
        script = ShortDemo(cluster, console, options.timeout)
    install = Part("Three operators, one manifest each", "available", script.install)
    for number, part in enumerate(chain([install], script.parts()), start=2):
        _heading(console, f"{number}. {part.title}")
        try:
            took = part.run()
        except AssertionError as problem:
            return _explain(script, str(problem))
        rows += [(name, part.result, seconds) for name, seconds in took.items() if part.result]
    _summary(console, rows, time.monotonic() - began)
    _afterwards(script)
    return 0


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser("python -m deploy.demo", description=__doc__)
    parser.add_argument("--timeout", "--patience", type=float, default=TIMEOUT_SECONDS, help="seconds for each step")
    parser.add_argument("--full", action="store_true", help="show legacy kinds, alerts, upgrades and disaster recovery")
    parser.add_argument("--brief", action="store_true", help="--full without the slow Elasticsearch steps")
    return parser


def _heading(console: Console, text: str) -> None:
    console.print(f"\n[bold]{text}[/]", highlight=False)


def _summary(console: Console, rows: list[tuple[str, str, float]], total: float) -> None:
    table = Table(title="Summary", title_justify="left", box=None, padding=(0, 2))
    table.add_column("what")
    table.add_column("")
    table.add_column("seconds", justify="right")
    for name, done, seconds in rows:
        table.add_row(name, done, f"{seconds:.1f}")
    table.add_row("all of it", "", f"{total:.1f}")
    console.print()
    console.print(table)


def _exports(script: Script) -> str:
    """The command that makes kubectl work with the demo's cluster."""
    instance = settings.instance_of(script.cluster.kubeconfig)
    path = f' PATH={shlex.quote(str(instance.kubectl.parent))}:"$PATH"' if instance else ""
    return f"export KUBECONFIG={shlex.quote(script.cluster.kubeconfig)}{path}"


def _afterwards(script: Script) -> None:
    script.say("\nEverything keeps running. Look around:")
    for line in (_exports(script), *script.hints()):
        script.say(f"  {line}")
    if instance := settings.instance_of(script.cluster.kubeconfig):
        script.say(f"Take it down: make cluster-down CLUSTER={instance.name}")


def _explain(script: Script, problem: str) -> int:
    script.say(f"\nFAILED: {problem}")
    for application in script.applications:
        try:
            trouble = application.trouble()
        except Exception as error:  # the explanation must not hide what it explains
            trouble = [f"cannot be looked at: {error}"]
        for line in trouble:
            script.say(f"  {application.title}: {line}")
    script.say("\nWhat to look at:")
    script.say(f"  {_exports(script)}")
    for application in script.applications:
        script.say(f"  kubectl -n {application.namespace} describe {application.typed_name}")
    for operator in ("etcd-operator", "es-operator", "prom-operator"):
        script.say(f"  kubectl logs deployment/{operator}")
    return 1


if __name__ == "__main__":
    try:
        sys.exit(main())
    except CalledProcessError as failed:  # the build has printed its own error
        sys.exit(failed.returncode)
    except ConfigError as error:
        sys.exit(str(error))
