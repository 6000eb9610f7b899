"""Run the stages of CI, the release gate or slices of the release check, each on a fresh local cluster."""

import argparse
import os
import signal
import sys
from collections.abc import Sequence

from deploy.local.builds import BUILDS, EVERYDAY, build_all
from deploy.local.down import down
from deploy.local.machine import check_supported
from deploy.local.settings import TREE, find
from deploy.local.shell import Trouble
from tests.stages.catalog import CI, GATE, RELEASE
from tests.stages.history import History, clean_commit
from tests.stages.runner import Stage
from tests.stages.suite import run_ci, run_slices

CLUSTER = "triad-check"
CLUSTERS = (CLUSTER, "triad-it", "triad-apps", "triad-parity", "triad-fresh")
"""The others are those that the Makefile starts."""
IGNORED_VARIABLES = {
    *("MAKEFLAGS", "MAKELEVEL", "ARGS", "PYTEST_ADDOPTS", "SHORT", "E2E", "TESTS", "GITOPS"),
    *("KUBECONFIG", "PROFILE", "KUBERNETES", "PARTS", "IMAGE", "IMAGES", "TRIAD_IMAGE", "OPERATORS"),
    *("SEED", "STEPS", "DURATION", "FUZZ", "ANY_FIELD", "FAULT_SEED", "FAULT_SEEDS", "FAULT_ALONE"),
    *("TRIAD_TIMINGS", "HISTORIES", "REPLAY", "DECLARED_PROGRAMS", "WRITE_PICTURE"),
}
"""They change which tests run, or against what."""
TIMEOUTS = {"PATIENCE": "3", "PYTEST_TIMEOUT": "360"}
"""Longer timeouts for busy machines. They cost nothing in a run that passes."""


def main() -> int:
    slices = {stage.name: stage for stage in RELEASE}
    parser = argparse.ArgumentParser("python -m tests.stages", description=__doc__)
    parser.add_argument("suite", choices=("ci", "gate", "release", "status"))
    parser.add_argument("slices", nargs="*", help=f"for `release`; default: all of {', '.join(slices)}")
    parser.add_argument("--again", action="store_true", help="also run the slices that have passed at this commit")
    options = parser.parse_args()
    if options.suite != "release" and options.slices:
        parser.error("only `release` takes the names of slices")
    if unknown := [name for name in options.slices if name not in slices]:
        parser.error(f"no slice named {', '.join(unknown)}; choose from {', '.join(slices)}")
    if options.suite == "status":
        _print_history()
        return 0

    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
    names = GATE if options.suite == "gate" else options.slices or slices
    stages = CI if options.suite == "ci" else [slices[name] for name in names]
    try:
        return 0 if _run(stages, resume=not options.again and not options.slices) else 1
    except Trouble as error:
        print(error, file=sys.stderr)
        return 1


def _print_history() -> None:
    history = History(TREE)
    commit = clean_commit(TREE)
    for stage in RELEASE:
        print(history.summary(stage.name, commit))


def _run(stages: Sequence[Stage], resume: bool) -> bool:
    inherited = {name: value for name, value in os.environ.items() if name not in IGNORED_VARIABLES}
    environment = TIMEOUTS | inherited | {"CLUSTER": CLUSTER, "AWS_EC2_METADATA_DISABLED": "true", "NO_COLOR": "1"}
    check_supported(node=True, java=True)
    try:
        if stages is CI:
            return run_ci(stages, TREE, environment, _prepare)
        return run_slices(stages, TREE, environment, _prepare, resume=resume)
    finally:
        _remove_clusters()


def _prepare(stage: Stage) -> None:
    _remove_clusters()
    if stage not in CI:  # CI runs its commands as a new user does, with nothing prepared
        build_all([*EVERYDAY, *(BUILDS[name] for name in stage.builds)])


def _remove_clusters() -> None:
    for name in filter(find, CLUSTERS):
        down(name)


if __name__ == "__main__":
    sys.exit(main())
