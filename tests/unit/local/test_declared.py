"""`make integration` sets up its own programs, and a warm machine cannot hide one that it forgot."""

import os
import subprocess
import sys

import pytest

from deploy.local import builds, conda, declared, releases
from deploy.local.settings import TREE
from deploy.local.shell import Trouble
from deploy.local.tools import PACKAGES, tool
from tests.support.servers import program


@pytest.mark.parametrize(
    ("name", "get"),
    [
        ("etcd-3.7.3", lambda: program("etcd-3.7.3", "server")),
        ("debian-etcd-3.4.23", lambda: program("etcd-3.4.23", "server")),
        ("alertmanager", lambda: releases.binaries("alertmanager", builds.ALERTMANAGER_VERSION)),
        (PACKAGES["helm3"], lambda: tool("helm3")),
    ],
)
def test_cached_program_is_refused_unless_it_is_declared(monkeypatch, tmp_path, name, get):
    monkeypatch.setenv("TRIAD_CACHE", str(tmp_path))
    monkeypatch.setattr(builds, "go_version", lambda: "go1.0")
    conda.bin_folder([name]).mkdir(parents=True)
    if name in builds.BUILDS:
        builds.BUILDS[name].output.mkdir(parents=True)
    monkeypatch.setenv(declared.VARIABLE, f"other {name}")
    assert get().is_relative_to(tmp_path)
    monkeypatch.setenv(declared.VARIABLE, "other")
    with pytest.raises(Trouble, match=f"does not set up {name}"):
        get()


def test_program_that_only_a_node_installs_is_refused(tmp_path):
    (tmp_path / "test_a.py").write_text("import subprocess\ndef test_a(): subprocess.run(['busybox', 'true'])")
    environment = {"PATH": os.environ["PATH"], "PYTHONPATH": str(TREE), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    command = [sys.executable, "-m", "pytest", "-p", "tests.conftest"]
    done = subprocess.run(command, cwd=tmp_path, env=environment | {declared.VARIABLE: ""}, capture_output=True)
    assert b"Trouble: This test run does not set up busybox" in done.stdout


def planned_commands(target):
    return subprocess.check_output(["make", "--dry-run", "--no-print-directory", target], cwd=TREE, text=True)


def test_make_test_sets_up_no_program_and_may_use_none():
    planned = planned_commands("test")
    assert "tests.integration" not in planned
    assert f"env {declared.VARIABLE}= " in planned.splitlines()[-1]


def test_make_integration_checks_its_prerequisites_before_its_downloads():
    first, *others = planned_commands("integration").splitlines()
    assert "-m tests.integration.prerequisites" in first
    before_tests = "\n".join(others).partition("DECLARED_PROGRAMS=")[0]
    assert "-m tests.integration.programs" in before_tests
    assert sum(f"export {declared.VARIABLE};" in command for command in others) == 2, "for each half"
