"""The CLI of the local cluster."""

from __future__ import annotations

import argparse
import errno
import os
import sys
from collections.abc import Sequence

from . import kubectl, processes, settings, workers
from .builds import EVERYDAY, build_all
from .check import check
from .down import down
from .images import catalogue
from .kind import KindCluster
from .progress import say
from .settings import Host, Instance
from .shell import Trouble
from .tools import PACKAGES, tool
from .up import chosen_nodes, chosen_parts, make_images, up

DESCRIPTION = """\
Run a Kubernetes cluster on this machine, in its own Linux namespaces.
CLUSTER selects a cluster by name (default: triad). PARTS=control-plane omits the node.
NODES=3 starts three workers and a control plane node."""

ENVIRONMENT_ERRORS = {errno.EACCES, errno.EPERM, errno.ENOSPC, errno.EROFS}
NODE_ACTIONS = {
    "power-off": workers.power_off,
    "power-on": workers.power_on,
    "partition": workers.partition,
    "reconnect": workers.reconnect,
    "remove": workers.remove,
}
PASSTHROUGH_COMMANDS = {
    "kubectl": "run kubectl against the cluster",
    "enter": "run a command in the cluster's Linux namespaces (default: bash)",
}


def main(arguments: Sequence[str]) -> int:
    """Run a command and return its exit status. Only results go to standard output, so that scripts can read it."""
    os.umask(0o022)  # non-root pods must be able to read the generated files
    networks = (
        f"{settings.VETH_NETWORKS},{settings.POD_NETWORKS},{settings.SERVICE_NETWORKS},{settings.WORKER_NETWORKS}"
    )
    os.environ["NO_PROXY"] = ",".join(filter(None, (os.environ.get("NO_PROXY"), networks)))
    try:
        # argparse would try to parse the options of the other command.
        command, *rest = arguments or [""]
        if command in PASSTHROUGH_COMMANDS:
            return _exec(command, rest)
        return _run(_parser().parse_args(arguments))
    except Trouble as error:
        print(f"local cluster: {error}", file=sys.stderr)
        return 1
    except OSError as error:
        if error.errno not in ENVIRONMENT_ERRORS:
            raise
        print(
            f"local cluster: {error.strerror}: {error.filename} (check that you are root and have disk space)",
            file=sys.stderr,
        )
        return 1
    except KeyboardInterrupt:
        print("local cluster: interrupted; run `make cluster-down` to clean up", file=sys.stderr)
        return 130


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        "python3 -m deploy.local", description=DESCRIPTION, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("up", help="start the cluster or its stopped components, and print the kubeconfig path")
    commands.add_parser("down", help="stop the cluster and delete its state").add_argument("--all", action="store_true")
    commands.add_parser("status", help="list the components of all clusters and their logs")
    commands.add_parser("check", help="test a temporary cluster and verify that teardown leaves nothing behind")
    build = commands.add_parser("build", help="build the binaries for clusters and tests that are not cached yet")
    build.add_argument("names", nargs="*", metavar="IMAGE", help="build only the programs of these images")
    images = commands.add_parser("images", help="build images and load them into the cluster if it is running")
    images.add_argument(
        "names",
        nargs="*",
        metavar="NAME",
        help=f"any of {', '.join(catalogue.RECIPES)} (default: $IMAGES or the default set)",
    )
    node = commands.add_parser("node", help="disrupt or repair a worker of a multi-node cluster")
    node.add_argument("action", choices=NODE_ACTIONS)
    node.add_argument("name", help="the worker, such as worker-1")
    commands.add_parser("kubeconfig", help="print the kubeconfig path")
    commands.add_parser("tool", help="print the path of a pinned tool").add_argument("name", choices=PACKAGES)
    for name, text in PASSTHROUGH_COMMANDS.items():
        commands.add_parser(name, help=text).add_argument("arguments", nargs="*", metavar="ARG")
    return parser


def _run(options: argparse.Namespace) -> int:
    name = settings.instance_name()
    match options.command:
        case "up":
            print(_user_kubeconfig() or up(chosen_parts(), chosen_nodes()))
        case "down":
            for each in [instance.name for instance in settings.every()] if options.all else [name]:
                _down(each)
        case "status":
            return _status()
        case "check":
            check()
        case "build":
            build_all(catalogue.builds(catalogue.named(options.names)) if options.names else EVERYDAY)
        case "images":
            print("\n".join(make_images(options.names or catalogue.chosen())))
        case "node":
            with settings.locked(name):
                NODE_ACTIONS[options.action](workers.named(_existing_instance(name), options.name))
        case "tool":
            print(tool(options.name))
        case "kubeconfig":
            print(_user_kubeconfig() or _existing_instance(name).kubeconfig)
    return 0


def _down(name: str) -> None:
    """Delete the local cluster of this name, and the kind cluster that the demo created in its place."""
    kind = KindCluster.of(name)
    if not kind.is_owned():
        down(name)
        return
    kind.down()
    if settings.find(name):
        down(name)


def _exec(command: str, argv: Sequence[str]) -> int:
    """Replace this process with kubectl or with a command in the cluster's namespaces."""
    instance = _existing_instance(settings.instance_name())
    match command:
        case "kubectl":
            argv = kubectl.words(instance, *argv)
        case _:
            argv = [*processes.nsenter_command(instance), *(argv or ["bash"])]
    os.execvp(argv[0], list(argv))


def _user_kubeconfig() -> str | None:
    """Return $KUBECONFIG if the user has set it, in which case no cluster is started."""
    if path := settings.given_kubeconfig():
        say("Using the cluster in KUBECONFIG instead of starting a local one")
    return path


def _existing_instance(name: str) -> Instance:
    if instance := settings.find(name):
        return instance
    raise Trouble(f"the cluster {name} is not running; start it with `make cluster`")


def _status() -> int:
    """Print the state of each component. Returns 1 if any has exited."""
    broken = False
    for instance in settings.every():
        print(f"{instance.name}: {instance.server} kubeconfig {instance.kubeconfig}")
        hosts: list[Host] = [instance, *settings.workers(instance)]
        for host in hosts:
            for component in processes.started(host):
                pid = processes.running(host, component)
                broken = broken or not pid
                label = component if host is instance else f"{host.name}/{component}"
                print(f"  {label:<24} {f'pid {pid}' if pid else 'exited'}  {host.logs / component}.log")
    return int(broken)
