"""The code that calls triad's dependencies works with their newest and their lowest allowed versions."""

import os
import re
import subprocess

import pytest

from tests.stages import report
from tests.support.cli import ROOT
from tests.support.cli.installed import installed, lowest_dependencies, wheel

pytestmark = pytest.mark.timeout(1800)

TESTS = (
    "tests/unit/common",
    "tests/unit/es_operator/auth/test_act.py",
    "tests/unit/es_operator/auth/test_act_kibana.py",
    "tests/unit/es_operator/cluster/test_act.py",
    "tests/unit/es_operator/cluster/test_act_preconditions.py",
    "tests/unit/es_operator/config/test_act.py",
    "tests/unit/es_operator/keystore/test_act.py",
    "tests/unit/es_operator/rehearsal/test_act.py",
    "tests/unit/es_operator/takeover/test_act_eck_records.py",
    "tests/unit/es_operator/users/test_act.py",
    "tests/unit/es_operator/client",
    "tests/unit/test_crds_only_grow.py",
    "tests/unit/test_released_workloads.py",
    "tests/integration/snapshot/test_contract.py",
    "tests/integration/snapshot/test_encryption.py",
)
IMPORT_ALL = """
from importlib import import_module
from pkgutil import walk_packages
for package in ("common", "etcd_operator", "es_operator", "prom_operator"):
    for module in walk_packages(import_module(package).__path__, f"{package}."):
        if not module.name.endswith("__main__"):
            print(import_module(module.name).__name__)
"""
CREATE_CA = """
import time
from common.features.certificates.generate import generate_ca
from common.features.certificates.parse import parse_certificate
print(parse_certificate(generate_ca("db", time.time()).certificate).common_name)
"""


@pytest.fixture(scope="module", params=[[], lowest_dependencies()], ids=["newest", "lowest"])
def python(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp("dependencies")
    with installed(folder, f"{wheel(folder)}[dev]", *request.param) as scripts:
        yield scripts / "python"


def test_every_installed_module_can_be_imported(python, tmp_path):
    done = subprocess.run([python, "-I", "-c", IMPORT_ALL], cwd=tmp_path, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    assert "etcd_operator.stream.jobs.streamer.program" in done.stdout.splitlines()


def test_the_installed_package_creates_a_ca(python, tmp_path):
    done = subprocess.run([python, "-I", "-c", CREATE_CA], cwd=tmp_path, capture_output=True, text=True)
    assert done.stdout == "db\n", done.stderr


def test_the_tests_of_the_code_that_uses_the_dependencies_pass(python):
    environment = {name: value for name, value in os.environ.items() if name != report.VARIABLE}
    command = [python, "-m", "pytest", "-q", "-n", "auto", "--dist", "worksteal", *TESTS]
    done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    summary = done.stdout.splitlines()[-1]
    assert re.match(r"\d+ passed in ", summary), done.stdout
    print(summary)
