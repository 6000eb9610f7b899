"""A server exports when its own certificates expire."""

import time
from types import SimpleNamespace

import msgspec
import pytest

from common.workload.mounts import NOT_READ
from prom_operator.api.alertmanager import AlertmanagerSpec
from prom_operator.config.references import Reference
from prom_operator.server.workload.certificates import certificate_metrics
from tests.support.certificates import certificate

TLS = {"cert": {"secret": {"name": "tls", "key": "tls.crt"}}}
WEB = {"web": {"tlsConfig": TLS}}


def metrics(spec, value):
    fake_workload = SimpleNamespace(
        spec=msgspec.convert(spec, AlertmanagerSpec),
        meta=SimpleNamespace(namespace="ns"),
        values={Reference("Secret", "ns", "tls", "tls.crt"): value},
    )
    return certificate_metrics(fake_workload)


@pytest.mark.parametrize("spec", [WEB, {"clusterTLS": {"server": {}, "client": TLS}}])
def test_a_short_lived_certificate_warns_in_the_last_sixth_of_its_lifetime(spec):
    found = metrics(spec, certificate("web", valid=(0, 6 * 3600)).certificate.decode())
    expiry = found["certificate_expiry_timestamp_seconds"]
    assert expiry > time.time()
    assert expiry - found["certificate_warning_timestamp_seconds"] == pytest.approx(3600, abs=1)


@pytest.mark.parametrize("value", [None, NOT_READ])
def test_an_unreadable_certificate_has_no_gauge(value):
    assert metrics(WEB, value) == {}
