"""Untyped access to objects of any kind, through the official Kubernetes client."""

from __future__ import annotations

import json
import os
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any
from urllib.parse import quote, urlencode

import yaml
from kubernetes.client.exceptions import ApiException
from kubernetes.config import new_client_from_config
from urllib3.util import create_urllib3_context

from common.kube.kubeconfig import ConfigError, load
from common.kube.tls import verify_like_kubectl

Manifest = Mapping[str, Any]
FIELD_MANAGER = "triad-install"
REQUEST_TIMEOUT_SECONDS = 30


def api_client(kubeconfig: str) -> Any:
    """The official client for a KUBECONFIG value, connected to the cluster that kubectl would use.

    By itself it takes current-context from the last file instead of the first, and rejects empty files.
    Raises ConfigError.
    """
    paths = [Path(name).expanduser() for name in kubeconfig.split(os.pathsep) if name]
    files = os.pathsep.join(str(path) for path in paths if path.exists() and path.stat().st_size)
    config = load(paths, "")
    if config.current_context not in config.contexts:
        raise ConfigError(f"no valid current-context in {kubeconfig}; select one with `kubectl config use-context`")
    client = new_client_from_config(config_file=files, context=config.current_context)
    pool = client.rest_client.pool_manager.connection_pool_kw
    if pool["ca_certs"]:
        pool["ssl_context"] = verify_like_kubectl(create_urllib3_context(cert_reqs=pool["cert_reqs"]))
    return client


class Cluster:
    """A client for one cluster. Its methods raise ApiException if the API server rejects a request."""

    def __init__(self, kubeconfig: str) -> None:
        self.kubeconfig = kubeconfig
        self._client = api_client(kubeconfig)
        self._served: dict[tuple[str, str], tuple[str, bool]] = {}

    def close(self) -> None:
        """Close the pooled connections."""
        self._client.rest_client.close()

    def request(
        self,
        method: str,
        path: str,
        body: Any = None,
        *,
        content_type: str = "application/json",
        query: Mapping[str, str] | None = None,
        timeout: float = REQUEST_TIMEOUT_SECONDS,
    ) -> bytes:
        """Send a request and return the response body."""
        method, url, headers, body, _ = self._client.param_serialize(
            method, f"{path}?{urlencode(query)}" if query else path,
            header_params={"Accept": "application/json", "Content-Type": content_type},
            body=body, auth_settings=["BearerToken"],
        )  # fmt: skip
        response = self._client.rest_client.request(method, url, headers=headers, body=body, _request_timeout=timeout)
        response.read()
        if not 200 <= response.status < 300:
            raise ApiException(http_resp=response)
        return bytes(response.data)

    def _json(self, method: str, path: str, body: Any = None, **options: Any) -> dict[str, Any]:
        decoded = json.loads(self.request(method, path, body, **options))
        assert isinstance(decoded, dict)
        return decoded

    def _discover(self, api_version: str, kind: str) -> tuple[str, bool]:
        """Return a kind's plural and whether it is namespaced. Misses are not cached, as CRDs can appear later."""
        if (api_version, kind) not in self._served:
            root = f"/apis/{api_version}" if "/" in api_version else f"/api/{api_version}"
            for served in self._json("GET", root)["resources"]:
                if "/" not in served["name"]:
                    self._served[api_version, served["kind"]] = served["name"], served["namespaced"]
        try:
            return self._served[api_version, kind]
        except KeyError:
            raise ApiException(status=404, reason=f"{kind} of {api_version} is not served") from None

    def path(self, api_version: str, kind: str, namespace: str | None = None, name: str | None = None) -> str:
        """Return the REST path of a collection or an object."""
        plural, namespaced = self._discover(api_version, kind)
        parts = [f"/apis/{api_version}" if "/" in api_version else f"/api/{api_version}"]
        if namespaced and namespace is not None:
            parts += ["namespaces", namespace]
        return "/".join([*parts, plural, *([quote(name)] if name else [])])

    def get(self, api_version: str, kind: str, namespace: str | None, name: str) -> dict[str, Any] | None:
        """Return the object, or None if it does not exist."""
        try:
            return self._json("GET", self.path(api_version, kind, namespace, name))
        except ApiException as error:
            if error.status == 404:
                return None
            raise

    def list_(
        self, api_version: str, kind: str, namespace: str | None = None, selector: str = ""
    ) -> list[dict[str, Any]]:
        """List the objects of a kind in one namespace or in all."""
        query = {"labelSelector": selector} if selector else None
        items = self._json("GET", self.path(api_version, kind, namespace), query=query)["items"]
        return list(items)

    def apply(self, manifest: Manifest, namespace: str = "default") -> dict[str, Any]:
        """Apply an object like `kubectl apply --server-side --force-conflicts`."""
        path = self._path_of(manifest, namespace)
        query = {"fieldManager": FIELD_MANAGER, "force": "true"}
        return self._json("PATCH", path, dict(manifest), content_type="application/apply-patch+yaml", query=query)

    def apply_file(self, file: Path, namespace: str = "default") -> list[dict[str, Any]]:
        """Apply each document of a file, in order."""
        return [self.apply(manifest, namespace) for manifest in manifests_of(file)]

    def patch(self, api_version: str, kind: str, namespace: str | None, name: str, patch: Manifest) -> dict[str, Any]:
        """Send a JSON merge patch."""
        path = self.path(api_version, kind, namespace, name)
        return self._json("PATCH", path, dict(patch), content_type="application/merge-patch+json")

    def delete(self, api_version: str, kind: str, namespace: str | None, name: str) -> bool:
        """Delete an object without waiting. Returns False if it did not exist."""
        try:
            self.request("DELETE", self.path(api_version, kind, namespace, name))
        except ApiException as error:
            if error.status == 404:
                return False
            raise
        return True

    def delete_manifest(self, manifest: Manifest, namespace: str = "default") -> bool:
        """Delete the object that a manifest describes."""
        metadata = manifest["metadata"]
        return self.delete(
            manifest["apiVersion"], manifest["kind"], metadata.get("namespace", namespace), metadata["name"]
        )

    def pods(self, namespace: str, selector: str) -> list[dict[str, Any]]:
        """List the pods that match a label selector, sorted by name."""
        return sorted(self.list_("v1", "Pod", namespace, selector), key=lambda pod: str(pod["metadata"]["name"]))

    def ask_pod(
        self, namespace: str, pod: str, port: int, path: str, *, method: str = "GET", body: Any = None,
        query: Mapping[str, str] | None = None, timeout: float = 5,
    ) -> Any:  # fmt: skip
        """Send an HTTP request to a pod through the API server's proxy, and return the decoded response."""
        proxied = f"/api/v1/namespaces/{namespace}/pods/{pod}:{port}/proxy{path}"
        return json.loads(self.request(method, proxied, body, query=query, timeout=timeout))

    def logs(self, namespace: str, pod: str, lines: int = 200) -> str:
        """Return the last lines of the log of a pod's first container."""
        path = f"/api/v1/namespaces/{namespace}/pods/{pod}"
        first = json.loads(self.request("GET", path))["spec"]["containers"][0]["name"]
        query = {"tailLines": str(lines), "container": first}
        return self.request("GET", f"{path}/log", query=query).decode(errors="replace")

    def _path_of(self, manifest: Manifest, namespace: str) -> str:
        metadata = manifest["metadata"]
        return self.path(
            manifest["apiVersion"], manifest["kind"], metadata.get("namespace", namespace), metadata["name"]
        )


def manifests_of(file: Path) -> Iterator[dict[str, Any]]:
    """Yield the non-empty documents of a YAML file."""
    for document in yaml.safe_load_all(file.read_text()):
        if document:
            yield document


def pod_is_ready(pod: Manifest) -> bool:
    """Return whether a pod is Ready and not terminating."""
    conditions = pod.get("status", {}).get("conditions", [])
    ready = any(c["type"] == "Ready" and c["status"] == "True" for c in conditions)
    return ready and "deletionTimestamp" not in pod["metadata"]


def why_not_ready(pod: Manifest) -> str:
    """Return the kubelet's or the scheduler's explanation of why a pod is not ready."""
    status = pod.get("status", {})
    for container in [*status.get("initContainerStatuses", []), *status.get("containerStatuses", [])]:
        waiting = container.get("state", {}).get("waiting")
        if waiting and waiting.get("reason") != "PodInitializing":
            return f"{container['name']}: {waiting['reason']} {waiting.get('message', '')}".strip()
    for condition in status.get("conditions", []):
        if condition["status"] == "False" and condition.get("message"):
            return " ".join(str(condition["message"]).split())
    return str(status.get("phase", "no status yet"))
