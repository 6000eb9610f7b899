"""triad, installed outside the checkout."""

import shutil
import subprocess
import sys
import tomllib
from contextlib import contextmanager

import pytest
from packaging.requirements import Requirement

from tests.support.cli import ROOT


def run(*command):
    subprocess.run(list(map(str, command)), check=True)


def wheel(folder):
    run(sys.executable, "-m", "pip", "wheel", "--quiet", "--no-deps", "--wheel-dir", folder / "dist", ROOT)
    (built,) = (folder / "dist").glob("*.whl")
    return built


def git_url(_):
    return f"git+{ROOT.as_uri()}"


def lowest_dependencies():
    """Pin each dependency in pyproject.toml to its lower bound."""
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
    pins = []
    for requirement in map(Requirement, project["dependencies"]):
        bounds = [specifier.version for specifier in requirement.specifier if specifier.operator == ">="]
        assert bounds, f"Give {requirement.name} a lower bound in pyproject.toml"
        pins.append(f"{requirement.name}=={bounds[0]}")
    return pins


@contextmanager
def installed(folder, *requirements):
    """Yield the scripts of a new virtual environment, for which pip resolves the requirements without the lock."""
    environment = folder / "venv"
    run(sys.executable, "-m", "venv", environment)
    run(environment / "bin/pip", "install", "--quiet", "--disable-pip-version-check", *requirements)
    frozen = subprocess.check_output([environment / "bin/pip", "freeze"], text=True)
    print("Installed:", *frozen.splitlines())
    yield environment / "bin"
    shutil.rmtree(environment)


@pytest.fixture(scope="module", params=[wheel, git_url])
def scripts(request, tmp_path_factory):
    """The scripts of triad with the newest dependencies."""
    folder = tmp_path_factory.mktemp("installed")
    with installed(folder, request.param(folder)) as scripts:
        yield scripts
