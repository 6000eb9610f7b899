"""A snapshot Job's result names a failed TLS handshake."""

from __future__ import annotations

import pytest

from common.storage.failure import Failure
from etcd_operator.backup.jobs.source import UNREACHABLE, SnapshotClient, select_member
from tests.support.certificates import ca, certificate, secret_data, write_secret
from tests.support.tls_server import tls_server

ROOT = ca("root")
OTHER = ca("other")


@pytest.mark.parametrize(
    ("signer", "trusted", "expected"),
    [(ROOT, OTHER, "its certificate was not accepted"), (OTHER, ROOT, "it rejected the client certificate")],
)
def test_failure_names_the_endpoint_and_the_error(tmp_path, signer, trusted, expected):
    write_secret(tmp_path, secret_data(certificate("operator", signer), trusted))
    with tls_server(certificate("etcd", ROOT, names=["db"]), client_ca=ROOT) as port, pytest.raises(Failure) as raised:
        select_member(SnapshotClient([f"https://127.0.0.1:{port}"], str(tmp_path), "db").candidates())
    assert raised.value.reason == UNREACHABLE
    assert f"TLS handshake with https://127.0.0.1:{port} failed: {expected}" in str(raised.value)
