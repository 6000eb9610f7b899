"""An operator that was written for the SDK of 0.3.0 runs unchanged on a wheel of the working tree."""

import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from tests.support.cli import ROOT
from tests.support.cli.installed import installed, wheel
from tests.upgrade.release import extract

pytestmark = pytest.mark.timeout(1800)

RELEASE = "e8eea342"
TUTORIAL = "deploy/examples/postgres"
TUTORIAL_TESTS = ("tests/conformance/postgres", "tests/unit/examples/test_postgres.py")
FIND_MISSING = """
import json, sys
from annotationlib import Format, get_annotations
from common import sdk

def has_member(cls, name):
    return hasattr(cls, name) or any(name in get_annotations(base, format=Format.STRING) for base in cls.__mro__)

for name, members in json.load(sys.stdin).items():
    if not hasattr(sdk, name):
        print(name)
        continue
    for member in members:
        if not has_member(getattr(sdk, name), member):
            print(f"{name}.{member}")
"""


@pytest.fixture(scope="module")
def release(tmp_path_factory):
    return extract(RELEASE, tmp_path_factory.mktemp("release"))


@pytest.fixture(scope="module")
def project(release, tmp_path_factory):
    """The tutorial's operator and its tests, with nothing else of the release."""
    folder = shutil.copytree(release / TUTORIAL, tmp_path_factory.mktemp("project") / "postgres")
    for path in TUTORIAL_TESTS:
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (release / path).copy(folder / path)
    return folder


@pytest.fixture(scope="module")
def python(project, tmp_path_factory):
    """Return a function that runs Python in the project, with only installed packages and the project on its path."""
    folder = tmp_path_factory.mktemp("environment")
    with installed(folder, wheel(folder), project, "pytest", "pytest-xdist") as scripts:

        def run(*arguments, stdin=""):
            environment = {name: value for name, value in os.environ.items() if not name.startswith("PYTHON")}
            command = [scripts / "python", *arguments]
            done = subprocess.run(command, cwd=project, env=environment, input=stdin, capture_output=True, text=True)
            assert done.returncode == 0, done.stdout + done.stderr
            return done.stdout

        yield run


def documented_names(reference):
    """Return each name on the reference page, with its members."""
    names = {}
    members = None
    for line in reference.splitlines():
        if line.startswith("## "):
            members = None
        elif heading := re.fullmatch(r"### (\w+)", line):
            members = names[heading[1]] = []
        elif line.startswith("Values: "):
            members += re.findall(r"`(\w+)`", line)
        elif row := re.match(r"\| `(?:async )?(\w+)", line):
            if members is None:
                names[row[1]] = []
            else:
                members.append(row[1])
    return names


def test_the_core_comes_from_the_wheel(python):
    core, *path = python("-c", "import common, sys; print(common.__file__, *sys.path, sep='\\n')").splitlines()
    assert "site-packages" in Path(core).parts
    assert not [entry for entry in path if Path(entry).is_relative_to(ROOT)]


def test_every_name_of_the_reference_exists(release, python):
    names = documented_names((release / "docs/reference/sdk.md").read_text())
    exported = re.findall(r"^from \S+ import (\w+)", (release / "common/sdk/__init__.pyi").read_text(), re.MULTILINE)
    assert sorted(names) == sorted(exported)
    assert "requeue_after" in names["Plan"]
    assert python("-c", FIND_MISSING, stdin=json.dumps(names)).split() == []


@pytest.mark.parametrize("tests", TUTORIAL_TESTS)
def test_the_operator_of_the_tutorial_passes_its_tests(python, tests):
    summary = python("-m", "pytest", "-q", "-n", "auto", "--dist", "worksteal", tests).splitlines()[-1]
    print(summary)
    assert re.match(r"\d+ passed\b", summary)
