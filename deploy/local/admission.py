"""The admission webhook of the production profile. It does what a platform team configures in a policy engine.

It labels workloads, moves their images to a mirror, and restricts a namespace before its first workload is admitted.
It is a webhook because Kubernetes 1.30 has no MutatingAdmissionPolicy.

It runs as a separate process: `python3 -m deploy.local.admission INSTANCE`.
"""

from __future__ import annotations

import base64
import json
import ssl
import sys
import time
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from string import Template
from typing import Any

from . import kubectl, settings
from .api import Api, Body
from .images.mirror import mirrored
from .settings import SOURCE, Instance
from .shell import run

PORT = 9443
LABEL = ("cost-center", "platform")
POD_SECURITY = "pod-security.kubernetes.io/enforce"
RESTRICTED = "local.triad.dev/restricted"
RESTRICTIONS = SOURCE / "manifests/production/namespace.yaml"
POLICIES = SOURCE.parent / "network-policies"
OPERATORS_NAMESPACE = "triad-system"


def mutations(manifest: Body, path: str = "") -> Iterator[dict[str, Any]]:
    """Yield the JSON patch for an object and for all templates in it."""
    metadata = manifest.get("metadata") or {}
    spec = manifest.get("spec") or {}
    labels = (metadata.get("labels") or {}) | dict([LABEL])
    if metadata:
        yield {"op": "add", "path": f"{path}/metadata/labels", "value": labels}
    else:
        yield {"op": "add", "path": f"{path}/metadata", "value": {"labels": labels}}
    for field in ("initContainers", "containers"):
        for index, container in enumerate(spec.get(field) or ()):
            if image := container.get("image"):
                yield {"op": "add", "path": f"{path}/spec/{field}/{index}/image", "value": mirrored(image)}
    for field in ("jobTemplate", "template"):
        if field in spec:
            yield from mutations(spec[field], f"{path}/spec/{field}")
    for index, claim in enumerate(spec.get("volumeClaimTemplates") or ()):
        yield from mutations(claim, f"{path}/spec/volumeClaimTemplates/{index}")


def restrictions(instance: Instance, namespace: str) -> str:
    """Render the objects for a namespace. triad's NetworkPolicies are the documented files, unchanged."""
    files = ["applications.yaml", *(["operators.yaml"] if namespace == OPERATORS_NAMESPACE else [])]
    own = Template(RESTRICTIONS.read_text()).substitute(machine=instance.host_address)
    return "---\n".join([own, *((POLICIES / name).read_text() for name in files)])


def restrict(api: Api, instance: Instance, namespace: str) -> None:
    """Restrict a namespace once. It keeps a Pod Security level that it already has."""
    path = f"/api/v1/namespaces/{namespace}"
    metadata = api.request("GET", path)["metadata"]
    if RESTRICTED in metadata.get("annotations", {}) or "deletionTimestamp" in metadata:
        return
    api.request("PATCH", path, {"metadata": {"labels": {POD_SECURITY: "restricted"} | metadata["labels"]}})
    apply = kubectl.words(instance, "apply", "--server-side", "--validate=false", f"--namespace={namespace}", "-f", "-")
    run(apply, stdin=restrictions(instance, namespace))
    # The API server refuses everything that a quota covers until its usage is known.
    while not api.request("GET", f"{path}/resourcequotas/production").get("status"):
        time.sleep(0.1)
    api.request("PATCH", path, {"metadata": {"annotations": {RESTRICTED: "true"}}})


def main(name: str) -> None:
    """Serve until the process is killed."""
    instance = settings.find(name) or sys.exit(f"cluster {name} not found")
    api = Api(instance)

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        disable_nagle_algorithm = True

        def do_POST(self) -> None:
            review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            request = review.pop("request")
            if request["operation"] == "CREATE" and not request.get("dryRun"):
                restrict(api, instance, request["namespace"])
            patch = base64.b64encode(json.dumps(list(mutations(request["object"]))).encode()).decode()
            review["response"] = {"uid": request["uid"], "allowed": True, "patchType": "JSONPatch", "patch": patch}
            body = json.dumps(review).encode()
            self.send_response_only(200)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    context.load_cert_chain(instance.folder / "pki/apiserver.crt", instance.folder / "pki/apiserver.key")
    ThreadingHTTPServer.request_queue_size = 128
    server = ThreadingHTTPServer(("127.0.0.1", PORT), Handler)
    server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    server.serve_forever()


if __name__ == "__main__":
    main(sys.argv[1])
