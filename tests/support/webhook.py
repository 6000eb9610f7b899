"""An admission webhook that a real API server calls for the writes in one namespace."""

import base64
import json
import socket
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from ipaddress import IPv4Address
from threading import Thread
from urllib.parse import urlsplit

from kubernetes.client import ApiException

from tests.support.certificates import SERVER, ca, certificate
from tests.support.tls_server import server_context
from tests.support.waiting import eventually

API_VERSION = "admissionregistration.k8s.io/v1"
KIND = "MutatingWebhookConfiguration"
PROBE = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "webhook-probe"}}


class Outage(Exception):
    """Raised by a review function, it makes the webhook answer 500."""


def deny(message):
    return {"allowed": False, "status": {"code": 403, "message": message}}


def mutate(*operations):
    return {
        "allowed": True,
        "patchType": "JSONPatch",
        "patch": base64.b64encode(json.dumps(operations).encode()).decode(),
    }


@contextmanager
def webhook(cluster, namespace, review):
    """Call `review` with each AdmissionRequest. It returns `deny(...)`, `mutate(...)`, or None to allow it."""

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        disable_nagle_algorithm = True

        def do_POST(self):
            asked = json.loads(self.rfile.read(int(self.headers["content-length"])))
            request = asked.pop("request")
            try:
                answer = deny("probe") if request.get("name") == PROBE["metadata"]["name"] else review(request)
            except Outage:
                self.send_error(500)
                return
            body = json.dumps(asked | {"response": {"uid": request["uid"], **(answer or {"allowed": True})}}).encode()
            self.send_response(200)
            self.send_header("content-type", "application/json")
            self.send_header("content-length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_):
            """Log nothing."""

    address = _address_towards(cluster)
    issuer = ca("webhook CA")
    with ThreadingHTTPServer((address, 0), Handler) as server:
        context = server_context(certificate("webhook", issuer, names=[IPv4Address(address)], usages=[SERVER]))
        server.socket = context.wrap_socket(server.socket, server_side=True)
        server.handle_error = lambda *_: None
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            cluster.apply(_configuration(namespace, f"https://{address}:{server.server_port}", issuer))
            eventually(lambda: _is_called(cluster, namespace))
            yield
        finally:
            cluster.delete(API_VERSION, KIND, None, namespace)
            server.shutdown()


def _address_towards(cluster):
    """The local end of the link to the API server's network namespace."""
    (endpoint,) = json.loads(cluster.request("GET", "/api"))["serverAddressByClientCIDRs"]
    server = urlsplit(f"//{endpoint['serverAddress']}")
    with socket.socket(type=socket.SOCK_DGRAM) as link:
        link.connect((server.hostname, server.port))
        return link.getsockname()[0]


def _configuration(namespace, url, issuer):
    rule = {"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["CREATE", "UPDATE", "DELETE"]}
    hook = {
        "name": "policy.example.com",
        "admissionReviewVersions": ["v1"],
        "sideEffects": "None",
        "clientConfig": {"url": url, "caBundle": base64.b64encode(issuer.certificate).decode()},
        "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": namespace}},
        "rules": [rule | {"resources": ["*/*"], "scope": "Namespaced"}],
    }
    return {"apiVersion": API_VERSION, "kind": KIND, "metadata": {"name": namespace}, "webhooks": [hook]}


def _is_called(cluster, namespace):
    try:
        cluster.request("POST", cluster.path("v1", "ConfigMap", namespace), PROBE, query={"dryRun": "All"})
    except ApiException as error:
        return "denied the request: probe" in str(error)
    return False
