"""For all tests: how examples are sought by hypothesis, and what is written down of a run.

No time limit for examples, since a busy machine is not a failure. The same examples each time, so that no
change is held up by what another one brought; FUZZ=1 takes new ones."""

import os
import sys
from pathlib import Path

import pytest
from hypothesis import HealthCheck, settings

from deploy.local import declared
from deploy.local.debian import NODE_PACKAGES
from tests.stages import report

os.environ["AWS_EC2_METADATA_DISABLED"] = "true"
os.environ["TRIAD_STORAGE_RETRY_SECONDS"] = "0"  # a test that stops its storage need not wait for minutes

settings.register_profile(
    "triad",
    deadline=None,
    print_blob=True,
    suppress_health_check=[HealthCheck.too_slow],
    derandomize=not os.environ.get("FUZZ"),
)
settings.load_profile("triad")


def _refuse_node_programs(event: str, arguments: tuple) -> None:
    """These programs are installed only on a machine that has run a cluster with a node."""
    if event == "subprocess.Popen":
        for word in NODE_PACKAGES.keys() & map(str, arguments[1]):
            declared.check(word)


def pytest_configure(config: pytest.Config) -> None:
    """Enforce the declared programs, and record the outcomes for the stage runner."""
    if declared.VARIABLE in os.environ:
        sys.addaudithook(_refuse_node_programs)
    if file := os.environ.get(report.VARIABLE):
        config.pluginmanager.register(report.Recorder(Path(file)))
