"""`make integration` runs Debian's builds, and every other run the releases that the tests name."""

import os
import subprocess
import sys

import pytest

from deploy.local import builds, declared, packaged, releases
from deploy.local.settings import TREE
from tests.integration.programs import COMPILED
from tests.support.versions import etcd_releases

RELEASES = ("etcd-3.4.23", "etcd-3.6.16", "etcd-3.7.3")
PRINT_DEFAULTS = "from tests.support.versions import *; print(ETCD_VERSION, PROMETHEUS_VERSION, ALERTMANAGER_VERSION)"


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({declared.VARIABLE: " ".join(COMPILED)}, ["3.5.16", "2.53.3", "0.28.1"]),
        ({}, ["3.6.16", builds.PROMETHEUS_VERSION, builds.ALERTMANAGER_VERSION]),
    ],
    ids=["make integration", "release slice"],
)
def test_default_versions(variables, expected):
    environment = {name: value for name, value in os.environ.items() if name != declared.VARIABLE} | variables
    output = subprocess.check_output([sys.executable, "-c", PRINT_DEFAULTS], cwd=TREE, env=environment, text=True)
    assert output.split() == expected


def test_debians_etcd_replaces_the_compiled_releases_only_in_make_test(monkeypatch):
    monkeypatch.setenv(declared.VARIABLE, " ".join(COMPILED))
    assert etcd_releases(*RELEASES) == ("etcd-3.4.23", "etcd-3.5.16")
    monkeypatch.delenv(declared.VARIABLE)
    assert etcd_releases(*RELEASES) == RELEASES


def test_upstream_prometheus_is_preferred_to_debians_build_of_the_same_release(monkeypatch, tmp_path):
    monkeypatch.setenv("TRIAD_CACHE", str(tmp_path))
    monkeypatch.setattr(builds, "go_version", lambda: "go1.0")
    version = packaged.PROMETHEUS.version
    upstream = builds.BUILDS[f"prometheus-{version}"].output
    upstream.mkdir(parents=True)
    packaged.PROMETHEUS.folder.mkdir(parents=True)
    monkeypatch.setenv(declared.VARIABLE, packaged.PROMETHEUS.name)
    assert releases.binaries("prometheus", version) == packaged.PROMETHEUS.folder
    monkeypatch.delenv(declared.VARIABLE)
    assert releases.binaries("prometheus", version) == upstream


def test_api_server_storage_is_not_compiled():
    assert builds.BUILDS[builds.STORE].output == packaged.ETCD.folder
