"""The API server for integration tests: that of KUBECONFIG, or a temporary one without nodes."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import AsyncIterator, Iterator
from pathlib import Path

import pytest

from tests.support import connections

ROOT = Path(__file__).parents[2]
CLUSTER = "triad-it"


@pytest.fixture(autouse=True)
async def connections_closed() -> AsyncIterator[None]:
    """Wait for a test's connections to close, so that they cannot disturb a later test."""
    yield
    await connections.closed()


@pytest.fixture(scope="session")
def kubeconfig() -> Iterator[str]:
    """The path of a kubeconfig. A cluster that was started for this run is stopped afterwards."""
    given = os.environ.get("KUBECONFIG")
    if given:
        yield given
        return
    environment = {**os.environ, "CLUSTER": CLUSTER, "PARTS": "control-plane"}
    was_there = not _local("kubeconfig", environment).returncode
    made = subprocess.run(
        ["make", "-s", "--no-print-directory", "cluster"], cwd=ROOT, env=environment, stdout=subprocess.PIPE, text=True
    )
    assert made.returncode == 0, "no API server: `make cluster PARTS=control-plane` failed; see its output above"
    yield made.stdout.strip().splitlines()[-1]
    if not was_there:
        _local("down", environment).check_returncode()


def _local(command: str, environment: dict[str, str]) -> subprocess.CompletedProcess[bytes]:
    return subprocess.run(
        [sys.executable, "-m", "deploy.local", command], cwd=ROOT, env=environment, capture_output=True
    )
