"""A snapshot Job's result names a failed TLS handshake."""

from __future__ import annotations

import pytest

from common.storage.failure import Failure
from prom_operator.client.replica import PrometheusClient
from tests.support.certificates import ca, certificate
from tests.support.tls_server import tls_server


@pytest.mark.parametrize(
    ("served", "expected"),
    [
        (certificate("web"), r"it rejected the client certificate \(certificate required\).*tlsConfig.clientAuthType"),
        (None, r".*The port does not serve TLS"),
    ],
)
def test_failure_names_the_replica_the_error_and_the_remedy(served, expected):
    with tls_server(served, client_ca=ca("clients")) as port:
        url = f"https://127.0.0.1:{port}"
        with pytest.raises(Failure, match=f"TLS handshake with {url} failed: {expected}"):
            PrometheusClient(url).version()
