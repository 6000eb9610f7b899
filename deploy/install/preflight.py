"""Name everything that `make install` or `make demo` lacks in one message, before anything is downloaded.

This runs before the virtual environment exists, so it imports only the standard library. It also runs on Python 3.9.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Sequence
from typing import NoReturn

from deploy.local import builds, machine, settings
from deploy.local.kind import KindCluster
from deploy.local.machine import Problem
from deploy.local.shell import Trouble

VARIABLE = "DEMO_ON"
LOCAL = "local"
KIND = "kind"
OWN = ""
"""The user's own cluster, in KUBECONFIG."""

PUSH_IMAGE = """\
Push one to a registry that the cluster can pull from, then pass it (docs/installation.md):
    make push IMAGE=registry.example.com/triad:dev
    make {target} IMAGE=registry.example.com/triad:dev
  To use a local cluster instead, unset KUBECONFIG."""


def check(target: str, arguments: Sequence[str] = ()) -> str:
    """Return where the target runs: LOCAL, KIND or OWN. Exits with all problems if it cannot run."""
    requested = os.environ.get(VARIABLE, "") if target == "demo" else ""
    if requested not in ("", LOCAL, KIND):
        sys.exit(f"{VARIABLE}={requested}: use {LOCAL} or {KIND}")
    kubeconfig = settings.given_kubeconfig()
    kind = KindCluster.chosen()
    note = ""
    if requested == KIND or (target == "demo" and not requested and kubeconfig == str(kind.kubeconfig)):
        place = KIND
        problems = kind.problems()
    elif kubeconfig and not settings.instance_of(kubeconfig):
        place = OWN
        problems = _own_cluster_problems(target, kubeconfig, requested)
    else:
        place = LOCAL
        problems = _local_problems(is_short_demo=target == "demo" and {"--full", "--brief"}.isdisjoint(arguments))
        if problems and target == "demo" and not requested and not kubeconfig:
            place, problems, note = _fall_back(problems, kind.problems())
    problems = [*machine.python_problems(), *problems]
    if problems:
        refuse(target, problems, note)
    if note:
        print(note, file=sys.stderr)
    return place


def refuse(target: str, problems: Sequence[Problem], note: str = "") -> NoReturn:
    """Exit with the one message."""
    heading = f"`make {target}` cannot run, and has downloaded nothing:"
    sys.exit(f"{heading}\n{machine.describe(problems)}\n{note}".rstrip())


def _fall_back(local_problems: list[Problem], kind_problems: list[Problem]) -> tuple[str, list[Problem], str]:
    """Choose between kind and a local cluster that lacks something. Returns the choice, its problems and a note."""
    if not kind_problems or machine.system() != "debian":
        return KIND, kind_problems, f"{local_problems[0].message} The demo uses Docker and kind instead."
    note = f"Alternatively, the demo uses kind once you have fixed this:\n{machine.describe(kind_problems)}"
    return LOCAL, local_problems, note


def _own_cluster_problems(target: str, kubeconfig: str, requested: str) -> list[Problem]:
    if requested == LOCAL:
        return [Problem(f"{VARIABLE}={LOCAL} is set, but KUBECONFIG names another cluster.", "Unset one of them.")]
    problems = []
    if not os.environ.get("IMAGE"):
        message = "KUBECONFIG names your own cluster, but IMAGE is not set, and no triad image is published yet."
        problems.append(Problem(message, PUSH_IMAGE.format(target=target)))
    if not any(os.path.exists(os.path.expanduser(name)) for name in kubeconfig.split(os.pathsep)):
        message = f"KUBECONFIG={kubeconfig} names no existing file."
        problems.append(Problem(message, "Correct it, or unset it for a local cluster."))
    return problems


def _local_problems(*, is_short_demo: bool) -> list[Problem]:
    """apt provides the node's packages, Maven and the JDK, so they are never missing on Debian."""
    if problems := machine.system_problems(needs_debian=True):
        return problems
    needed = _builds(is_short_demo=is_short_demo)
    return [
        *machine.root_problems(),
        *machine.download_problems(needed, ["python"]),
        *machine.disk_problems(building=not all(build.built() for build in needed)),
    ]


def _builds(*, is_short_demo: bool) -> list[builds.Build]:
    _, release = settings.chosen(settings.instance_name())
    kubernetes = builds.kubernetes_build(release)
    if not machine.has_supported_python():  # it cannot import the recipes
        return [kubernetes, builds.BUILDS["pause"]]
    from deploy.local.images import catalogue

    images = [*catalogue.DEMO_LATER, "minio"] if is_short_demo else ["default"]
    return [kubernetes, *catalogue.builds(catalogue.named([*catalogue.NODE, *images]))]


if __name__ == "__main__":
    try:
        if chosen := check(sys.argv[1], sys.argv[2:]):
            print(chosen)
    except Trouble as error:
        sys.exit(str(error))
