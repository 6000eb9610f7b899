"""For all tests: how examples are sought by hypothesis, and what is written down of a run.

No time limit for examples, since a busy machine is not a failure. The same examples each time, so that no
change is held up by what another one brought; FUZZ=1 takes new ones."""

import os
from pathlib import Path

import pytest
from hypothesis import HealthCheck, settings

from tests.stages import report

os.environ["AWS_EC2_METADATA_DISABLED"] = "true"

settings.register_profile(
    "triad",
    deadline=None,
    print_blob=True,
    suppress_health_check=[HealthCheck.too_slow],
    derandomize=not os.environ.get("FUZZ"),
)
settings.load_profile("triad")


def pytest_configure(config: pytest.Config) -> None:
    """Record the outcomes for the stage runner."""
    if file := os.environ.get(report.VARIABLE):
        config.pluginmanager.register(report.Recorder(Path(file)))
