"""triad, installed outside the checkout."""

import shutil
import subprocess
import sys

import pytest

from tests.support.cli import ROOT


def run(*command):
    subprocess.run(list(map(str, command)), check=True)


def wheel(folder):
    run(sys.executable, "-m", "pip", "wheel", "--quiet", "--no-deps", "--wheel-dir", folder / "dist", ROOT)
    (built,) = (folder / "dist").glob("*.whl")
    return built


def git_url(_):
    return f"git+{ROOT.as_uri()}"


@pytest.fixture(scope="module", params=[wheel, git_url])
def scripts(request, tmp_path_factory):
    """The scripts of a new virtual environment, with the newest dependencies instead of the locked ones."""
    folder = tmp_path_factory.mktemp("installed")
    run(sys.executable, "-m", "venv", folder / "venv")
    run(folder / "venv/bin/pip", "install", "--quiet", "--disable-pip-version-check", request.param(folder))
    yield folder / "venv/bin"
    shutil.rmtree(folder)
