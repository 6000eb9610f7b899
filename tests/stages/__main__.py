"""Run the stages of CI, or slices of the release check, each on a fresh local cluster."""

import argparse
import os
import signal
import sys
from collections.abc import Sequence
from contextlib import ExitStack

from deploy.local.builds import BUILDS, EVERYDAY, build_all
from deploy.local.down import down
from deploy.local.machine import check_supported
from deploy.local.settings import TREE, find
from deploy.local.shell import Trouble
from tests.stages.catalog import CI, RELEASE
from tests.stages.runner import Result, Stage, run, started

CLUSTER = "triad-check"
CLUSTERS = (CLUSTER, "triad-it", "triad-parity", "triad-fresh")
"""The others are those that the Makefile starts."""
IGNORED_VARIABLES = {
    *("MAKEFLAGS", "MAKELEVEL", "ARGS", "PYTEST_ADDOPTS", "SHORT", "E2E", "TESTS", "GITOPS"),
    *("KUBECONFIG", "PROFILE", "KUBERNETES", "PARTS", "IMAGE", "IMAGES", "TRIAD_IMAGE", "OPERATORS"),
    *("SEED", "STEPS", "DURATION", "FUZZ", "ANY_FIELD", "FAULT_SEED", "FAULT_SEEDS", "FAULT_ALONE"),
}
"""They change which tests run, or against what."""
TIMEOUTS = {"PATIENCE": "3", "PYTEST_TIMEOUT": "360"}
"""Longer timeouts for busy machines. They cost nothing in a run that passes."""


def main() -> int:
    slices = {stage.name: stage for stage in RELEASE}
    parser = argparse.ArgumentParser("python -m tests.stages", description=__doc__)
    parser.add_argument("suite", choices=("ci", "release"))
    parser.add_argument("slices", nargs="*", help=f"default: all of {', '.join(slices)}")
    options = parser.parse_args()
    if options.suite == "ci" and options.slices:
        parser.error("CI always runs all of its stages")
    if unknown := [name for name in options.slices if name not in slices]:
        parser.error(f"no slice named {', '.join(unknown)}; choose from {', '.join(slices)}")
    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
    try:
        return _run_all(CI if options.suite == "ci" else [slices[name] for name in options.slices or slices])
    except Trouble as error:
        print(error, file=sys.stderr)
        return 1


def _run_all(stages: Sequence[Stage]) -> int:
    """A failed stage does not stop the later ones."""
    inherited = {name: value for name, value in os.environ.items() if name not in IGNORED_VARIABLES}
    environment = TIMEOUTS | inherited | {"CLUSTER": CLUSTER, "AWS_EC2_METADATA_DISABLED": "true", "NO_COLOR": "1"}
    results = {stage.name: Result(["did not run to its end"]) for stage in stages}
    check_supported(node=True, java=True)
    background = ExitStack()
    try:
        running = {s.name: background.enter_context(started(s, TREE, environment)) for s in stages if s.background}
        for stage in stages:
            _remove_clusters()
            if stage not in CI:  # CI runs its commands as a new user does, with nothing prepared
                build_all([*EVERYDAY, *(BUILDS[name] for name in stage.builds)])
            print(f"\n=== {stage.name}: {stage.command} ===", flush=True)
            results[stage.name] = running[stage.name]() if stage.background else run(stage, TREE, environment)
    finally:
        background.close()
        _remove_clusters()
        print("\n=== summary ===", *(result.summary(name) for name, result in results.items()), sep="\n", flush=True)
    return int(any(result.problems for result in results.values()))


def _remove_clusters() -> None:
    for name in filter(find, CLUSTERS):
        down(name)


if __name__ == "__main__":
    sys.exit(main())
