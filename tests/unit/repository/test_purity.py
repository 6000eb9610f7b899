"""Rules, object builders, observations and API types do no I/O and read no clock, directly or through an import."""

from pathlib import Path

import pytest

from tests.support.purity import must_be_pure, read_modules, violations

MODULES = read_modules(Path(__file__).parents[3])
ALLOWED = {
    ("common.kube.objects", "sys"),  # these two intern strings
    ("common.kube.shared_labels", "sys"),
    ("common.workload.templates", "importlib.resources"),  # loads the templates that ship with the code
    ("common.replicated.application", "pathlib"),  # only as a type
    ("prom_operator.config.strict.decode", "importlib.resources"),  # and the lists of fields
    ("common.manifests.parse", "codecs"),  # uses only the byte order marks
    ("common.limits.metrics", "prometheus_client.parser"),  # these two parse text in memory
    ("common.limits.metrics", "prometheus_client.samples"),
    ("prom_operator.config.errors", "traceback"),  # names the source line of an unexpected error
    ("prom_operator.config.errors", "pathlib"),
    ("prom_operator.config.alertmanager.mounts", "pathlib"),  # these two use only PurePosixPath
    ("prom_operator.config.alertmanager.template_files", "pathlib"),
    ("prom_operator.config.certificates", "ssl"),  # these three parse PEM text in memory
    ("prom_operator.config.certificates", "cryptography"),
    ("prom_operator.config.certificates", "cryptography.hazmat.primitives.serialization"),
}
RULES = (
    "etcd_operator.membership.scaling",
    "es_operator.membership.drain",
    "prom_operator.prometheus.rules",
    "prom_operator.alertmanager.rules",
    "prom_operator.thanos_ruler.rules",
    "prom_operator.backup.analyze",
    "prom_operator.config.alertmanager.routes",
    "common.control.plan",
    "common.replicated.volumes",
)
IMPURITIES = {
    "from etcd_operator.client.cluster import Session": "imports aetcd",
    "from datetime import datetime\ndef rule(): return datetime.now()": "reads the clock",
    "def rule():\n    import time": "imports time",
    "from common.kube import client": "awaits",
    "from common.sdk import Client": "awaits",
    "import httpx": "imports httpx",
    "import random": "imports random",
    "def rule(): return open('/etc/hostname').read()": "calls open()",
}


def check(changes):
    return violations({**MODULES, **changes}, ALLOWED)


def test_the_pure_modules_are_pure():
    assert check({}) == []


def test_every_allowance_is_needed():
    found = violations(MODULES)
    assert {(line.split(":")[0].split()[-1], line.split()[-1]) for line in found} == ALLOWED


@pytest.mark.parametrize("module", RULES)
def test_every_workload_and_the_core_are_checked(module):
    found = check({module: MODULES[module] + "\ndef rule(): return datetime.now()"})
    assert [line for line in found if f"{module}:" in line and line.endswith("reads the clock")]


@pytest.mark.parametrize(("code", "problem"), IMPURITIES.items())
def test_an_impure_rule_is_found(code, problem):
    assert [line for line in check({"etcd_operator.tls.new": code}) if problem in line]


def test_only_the_effectful_phases_are_exempt():
    assert must_be_pure("prom_operator.new_workload.rules")
    assert must_be_pure("etcd_operator.tls.observation")
    assert must_be_pure("etcd_operator.tls.actions")
    assert must_be_pure("etcd_operator.auth.watches")
    assert must_be_pure("es_operator.new_folder.anything")
    assert not must_be_pure("prom_operator.alertmanager.observe")
    assert not must_be_pure("es_operator.membership.act")
