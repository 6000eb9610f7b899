"""Runs the real cert-manager, built from its Go module, with its webhook and its CA and SelfSigned issuers."""

from __future__ import annotations

import asyncio
import base64
import json
import subprocess
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.handshake import served_fingerprint
from common.features.certificates.parse import parse_certificate
from common.features.certificates.spec import KeyPair, Subject
from common.text import timestamp
from deploy.install.cluster import Cluster
from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from deploy.local.builds import BUILDS
from deploy.local.images.programs import CERT_MANAGER
from deploy.local.production import UNRESTRICTED

API = "cert-manager.io/v1"
NAME = "cert-manager"
"""The name of its namespace, which also holds the Secrets of ClusterIssuers, and of all its objects."""
MODULE = "github.com/cert-manager/cert-manager"
WEBHOOK_PORT = 10250
TIMEOUT_SECONDS = 90


def manifest(api_version: str, kind: str, name: str, **fields: Any) -> dict[str, Any]:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields}


def secret(name: str, data: Mapping[str, bytes]) -> dict[str, Any]:
    return manifest("v1", "Secret", name, data={key: base64.b64encode(value).decode() for key, value in data.items()})


@contextmanager
def cert_manager(cluster: Cluster, kubeconfig: str) -> Iterator[None]:
    """Install cert-manager for the duration of the block."""
    assert cluster.get("v1", "Namespace", None, NAME) is None, "cert-manager is installed already"
    make_images(kubeconfig, NAME)
    created = [crd for file in _crd_files() for crd in cluster.apply_file(file)]
    try:
        created += [cluster.apply(one, NAME) for one in _manifests()]
        probe = manifest(API, "Issuer", "probe", spec={"selfSigned": {}})
        eventually(lambda: State(bool(cluster.apply(probe, NAME)), ""), TIMEOUT_SECONDS, "cert-manager's webhook")
        await_ready(cluster, "Issuer", NAME, "probe")
        yield
    finally:
        for one in reversed(created):
            cluster.delete_manifest(one, NAME)


def await_ready(cluster: Cluster, kind: str, namespace: str | None, name: str) -> None:
    """Wait until an issuer or a Certificate is ready."""

    def ready() -> State:
        conditions = (cluster.get(API, kind, namespace, name) or {}).get("status", {}).get("conditions", [])
        return State(any((c["type"], c["status"]) == ("Ready", "True") for c in conditions), str(conditions))

    eventually(ready, TIMEOUT_SECONDS, f"{kind} {name}")


def create_ca_issuer(cluster: Cluster, namespace: str, name: str, ca: KeyPair) -> None:
    """Create an Issuer that signs with this CA."""
    cluster.apply(secret(name, {"tls.crt": ca.certificate, "tls.key": ca.key}), namespace)
    cluster.apply(manifest(API, "Issuer", name, spec={"ca": {"secretName": name}}), namespace)
    await_ready(cluster, "Issuer", namespace, name)


def renew(cluster: Cluster, namespace: str, name: str) -> None:
    """Renew a Certificate by setting the condition that `cmctl renew` sets, as does cert-manager when it is due."""
    await_ready(cluster, "Certificate", namespace, name)
    found = cluster.get(API, "Certificate", namespace, name)
    assert found is not None, name
    issuing = {"type": "Issuing", "status": "True", "reason": "ManuallyTriggered"}
    conditions = [*found["status"]["conditions"], {**issuing, "lastTransitionTime": timestamp(time.time())}]
    path = f"{cluster.path(API, 'Certificate', namespace, name)}/status"
    cluster.request("PATCH", path, {"status": {"conditions": conditions}}, content_type="application/merge-patch+json")

    def renewed() -> State:
        status = (cluster.get(API, "Certificate", namespace, name) or found)["status"]
        return State(status.get("revision", 0) > found["status"].get("revision", 1), str(status))

    eventually(renewed, TIMEOUT_SECONDS, f"the renewal of {name}")


def await_served(cluster: Cluster, namespace: str, pods: Mapping[str, Any], port: int, secret_name: str) -> None:
    """Wait until the pods serve the certificate in a Secret. Annotating them makes the kubelet update it sooner."""

    def served() -> State:
        found = cluster.get("v1", "Secret", namespace, secret_name)
        if found is None:
            return State(False, "the Secret does not exist")
        desired = parse_certificate(base64.b64decode(found["data"]["tls.crt"])).fingerprint
        addresses = {name: pod["status"]["podIP"] for name, pod in pods.items()}
        stale = [name for name, ip in addresses.items() if asyncio.run(served_fingerprint(ip, port)) != desired]
        for name in stale:
            touched = {"metadata": {"annotations": {"test/touched": str(int(time.time() / 5))}}}
            cluster.patch("v1", "Pod", namespace, name, touched)
        return State(not stale, f"{stale} serve another certificate")

    eventually(served, 2 * TIMEOUT_SECONDS, f"the certificate in {secret_name}")


def _crd_files() -> list[Path]:
    """Return the CRDs that ship with the version that was built."""
    command = ["go", "mod", "download", "-json", MODULE]
    answer = subprocess.run(command, cwd=BUILDS[NAME].folder, check=True, capture_output=True).stdout
    return sorted(Path(json.loads(answer)["Dir"], "deploy", "crds").glob("*.yaml"))


def _manifests() -> Iterator[dict[str, Any]]:
    now = time.time()
    labels = {"app": NAME}
    ca = generate_ca(NAME, now)
    served = issue_certificate(ca, Subject(common_name=NAME, names=(f"{NAME}.{NAME}.svc",), server=True), now, 86400)
    container = {
        "name": NAME,
        "image": CERT_MANAGER,
        "args": [f"--secure-port={WEBHOOK_PORT}", "--tls-cert-file=/tls/crt", "--tls-private-key-file=/tls/key"],
        "volumeMounts": [{"name": "tls", "mountPath": "/tls"}],
        "readinessProbe": {"tcpSocket": {"port": WEBHOOK_PORT}, "periodSeconds": 1},
    }
    pod = {
        "serviceAccountName": NAME,
        "containers": [container],
        "volumes": [{"name": "tls", "secret": {"secretName": NAME}}],
    }
    yield {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAME, "labels": {UNRESTRICTED: "true"}}}
    yield manifest("v1", "ServiceAccount", NAME)
    yield manifest(
        "rbac.authorization.k8s.io/v1",
        "ClusterRoleBinding",
        NAME,
        roleRef={"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin"},
        subjects=[{"kind": "ServiceAccount", "name": NAME, "namespace": NAME}],
    )
    yield secret(NAME, {"crt": served.certificate, "key": served.key})
    yield manifest("v1", "Service", NAME, spec={"selector": labels, "ports": [{"port": WEBHOOK_PORT}]})
    template = {"metadata": {"labels": labels}, "spec": pod}
    yield manifest("apps/v1", "Deployment", NAME, spec={"selector": {"matchLabels": labels}, "template": template})
    yield _webhook("Validating", "/validate", ["CREATE", "UPDATE"], "*/*", ca.certificate)
    yield _webhook("Mutating", "/mutate", ["CREATE"], "certificaterequests", ca.certificate)


def _webhook(kind: str, path: str, operations: list[str], resource: str, ca: bytes) -> dict[str, Any]:
    """Return a webhook configuration that covers what the one in cert-manager's chart does, except for ACME."""
    webhook = {
        "name": "webhook.cert-manager.io",
        "rules": [
            {"apiGroups": ["cert-manager.io"], "apiVersions": ["v1"], "operations": operations, "resources": [resource]}
        ],
        "admissionReviewVersions": ["v1"],
        "sideEffects": "None",
        "clientConfig": {
            "service": {"name": NAME, "namespace": NAME, "port": WEBHOOK_PORT, "path": path},
            "caBundle": base64.b64encode(ca).decode(),
        },
    }
    return manifest("admissionregistration.k8s.io/v1", f"{kind}WebhookConfiguration", NAME, webhooks=[webhook])
