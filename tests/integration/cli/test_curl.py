"""The files that `triad connect` generates are read by the real curl, against servers on loopback."""

import base64
import os
import subprocess
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread

import pytest

from common.cli.connection.client_files import client_files
from common.cli.connection.endpoint import Endpoint
from tests.support.certificates import ca, certificate
from tests.support.tls_server import tls_server

CA = ca("test")


def curl(endpoint, port, tmp_path, host=""):
    folder = tmp_path / 'a "quoted" folder'
    folder.mkdir(exist_ok=True)
    client = client_files(endpoint, port, str(folder))
    for path, content in client.files.items():
        Path(path).write_bytes(content)
    url = client.url.replace("127.0.0.1", host) if host else client.url
    environment = {"PATH": os.environ["PATH"], **client.variables}
    return subprocess.run(["curl", "-sS", url], env=environment, capture_output=True)


@pytest.mark.parametrize("name", ["localhost", "search.example", "*.search.example"])
@pytest.mark.parametrize("trusts_leaf", [False, True])
def test_curl_verifies_a_certificate_for_any_name(tmp_path, name, trusts_leaf):
    served = certificate("server", CA, names=[name])
    trusted = (served if trusts_leaf else CA).certificate
    endpoint = Endpoint(port=1, example="", tls=True, ca_bundle=trusted, server_certificate=served.certificate)
    with tls_server(served, "ok") as port:
        assert curl(endpoint, port, tmp_path).stdout == b'"ok"'
    with tls_server(certificate("server", ca("other"), names=[name]), "ok") as port:
        assert curl(endpoint, port, tmp_path).returncode == 60


class EchoAuthorization(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(base64.b64decode(self.headers.get("Authorization", "").removeprefix("Basic ")))

    def log_message(self, *_):
        """Log nothing."""


@pytest.mark.parametrize("password", [b"plain-1", b'a "b" \\c #d:e\n', "pässword machine x".encode()])
def test_the_password_reaches_only_the_forwarded_host(tmp_path, password):
    endpoint = Endpoint(port=1, example="", user="elastic", password=password)
    with HTTPServer(("127.0.0.1", 0), EchoAuthorization) as server:
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            sent = [curl(endpoint, server.server_port, tmp_path, host) for host in ("", "localhost")]
        finally:
            server.shutdown()
    assert [(done.returncode, done.stdout) for done in sent] == [(0, b"elastic:" + password), (0, b"")]
