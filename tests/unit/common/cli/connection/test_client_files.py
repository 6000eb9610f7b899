"""The variables for etcdctl. tests/integration/cli/test_curl.py has the files for curl."""

import pytest

from common.cli.connection.client_files import client_files
from common.cli.connection.endpoint import Endpoint
from common.cli.connection.forwarding import run_client
from tests.support.certificates import ca, certificate

CA = ca("test")


@pytest.mark.parametrize(("name", "verified"), [("localhost", True), ("db.example", False)])
def test_etcdctl_skips_verification_only_without_a_loopback_name(name, verified):
    served = certificate("server", CA, names=[name]).certificate
    endpoint = Endpoint(
        port=1, example="", client="etcdctl", tls=True, ca_bundle=CA.certificate, server_certificate=served
    )
    client = client_files(endpoint, 2379, "folder")
    assert client.verified == verified == ("ETCDCTL_INSECURE_SKIP_TLS_VERIFY" not in client.variables)
    assert client.url == f"https://{'localhost' if verified else '127.0.0.1'}:2379"


def test_etcdctl_gets_its_password_from_a_variable_that_is_never_printed(tmp_path):
    endpoint = Endpoint(port=1, example="", client="etcdctl", user="root", password=b"open: sesame")
    client = client_files(endpoint, 2379, str(tmp_path))
    assert "sesame" not in f"{client} {client.variables}"
    assert run_client(["sh", "-c", '[ "$ETCDCTL_USER $ETCDCTL_PASSWORD" = "root open: sesame" ]'], client) == 0
