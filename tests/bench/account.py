"""Start a process with a ServiceAccount's files and variables, so that it connects as it does in a pod."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit

from kubernetes import client, config

from common.kube.config import SERVICE_ACCOUNT

NAME = "bench"
# /var/run is a link to /run. The mount exists only in the new mount namespace, and exec keeps the process ID.
_MOUNT = f'mount -t tmpfs none /run && mkdir -p {SERVICE_ACCOUNT} && cp "$0"/* {SERVICE_ACCOUNT} && exec "$@"'


@contextmanager
def as_in_a_pod(kubeconfig: str, namespace: str) -> Iterator[list[str]]:
    """Yield the words to put before a command. The account is a cluster administrator until the block ends."""
    with config.new_client_from_config(kubeconfig) as api, tempfile.TemporaryDirectory() as folder:
        core = client.CoreV1Api(api)
        rbac = client.RbacAuthorizationV1Api(api)
        core.create_namespaced_service_account(namespace, {"metadata": {"name": NAME}})
        request = core.create_namespaced_service_account_token(NAME, namespace, {"spec": {"audiences": []}})
        ca = Path(api.configuration.ssl_ca_cert).read_text()
        for name, text in {"token": request.status.token, "ca.crt": ca, "namespace": namespace}.items():
            Path(folder, name).write_text(text)
        server = urlsplit(api.configuration.host)
        variables = (f"KUBERNETES_SERVICE_HOST={server.hostname}", f"KUBERNETES_SERVICE_PORT={server.port or 443}")
        binding = {
            "metadata": {"name": namespace},
            "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin"},
            "subjects": [{"kind": "ServiceAccount", "name": NAME, "namespace": namespace}],
        }
        rbac.create_cluster_role_binding(binding)
        try:
            yield ["unshare", "-Urm", "sh", "-c", _MOUNT, folder, "env", "-u", "KUBECONFIG", *variables]
        finally:
            rbac.delete_cluster_role_binding(namespace)
