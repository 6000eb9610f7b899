"""For all tests: how examples are sought by hypothesis, and what is written down of a run.

No time limit for examples, since a busy machine is not a failure. The same examples each time, so that no
change is held up by what another one brought; FUZZ=1 takes new ones."""

import gc
import os
import sys
from pathlib import Path

import pytest
from hypothesis import HealthCheck, settings

from deploy.local import declared, packaged
from deploy.local.debian import NODE_PACKAGES
from tests.stages import report
from tests.stages.catalog import COMPILED_TESTS

RECORDER = "recorder"
OLDER_BUILDS = (packaged.ETCD, packaged.PROMETHEUS, packaged.ALERTMANAGER)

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


def _refuse_unrepeated_tests(event: str, arguments: tuple) -> None:
    """Debian's older builds must not be the only ones that a test ever runs with."""
    if event != "subprocess.Popen":
        return
    file = os.environ.get("PYTEST_CURRENT_TEST", "").partition("::")[0]
    is_older = any(programs.name in str(word) for programs in OLDER_BUILDS for word in arguments[1])
    if is_older and file not in COMPILED_TESTS:
        pytest.fail(f"{file} runs Debian's older build. Add it to COMPILED_TESTS in tests/stages/catalog.py.")


def pytest_configure(config: pytest.Config) -> None:
    """Enforce the declared programs, and record the outcomes for the stage runner."""
    config.addinivalue_line("markers", "compiled: needs a program that `make integration` does not compile")
    if declared.VARIABLE in os.environ:
        sys.addaudithook(_refuse_node_programs)
        sys.addaudithook(_refuse_unrepeated_tests)
    if file := os.environ.get(report.VARIABLE):
        config.pluginmanager.register(report.Recorder(Path(file)), RECORDER)


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """In `make integration`, leave the tests marked `compiled` to the release slice of that name."""
    if declared.VARIABLE not in os.environ:
        return
    deferred = [item for item in items if item.get_closest_marker("compiled")]
    items[:] = [item for item in items if not item.get_closest_marker("compiled")]
    config.hook.pytest_deselected(items=deferred)
    if recorder := config.pluginmanager.get_plugin(RECORDER):
        for item in deferred:
            recorder.defer(item)


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_auto_num_workers() -> int:
    """One more than there are cores, because some tests wait for a timer or a subprocess."""
    return os.process_cpu_count() + 1


def pytest_collection_finish() -> None:
    """Every full garbage collection would otherwise traverse all modules and collected tests again."""
    gc.collect()
    gc.freeze()
