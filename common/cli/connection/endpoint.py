"""An application's client port and credentials, as each application's `cli.connect` module reads them."""

from __future__ import annotations

import base64
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Literal, Protocol

from common.cli.clusters import is_ready, member_pods
from common.cli.errors import CommandError
from common.cli.features.cluster import Cluster
from common.kube.resource import CONFIG_MAP, SECRET, STATEFUL_SET

if TYPE_CHECKING:
    from common.cli.api import Api, Object


@dataclass(frozen=True, kw_only=True)
class Endpoint:
    """What a client needs, besides a forwarded port. The repr omits the secrets."""

    port: int
    example: str
    """A command line that shows the connection working. `{url}` stands for the address."""
    client: Literal["curl", "etcdctl"] = "curl"
    path: str = ""
    """The prefix of all URLs."""
    tls: bool = False
    ca_bundle: bytes = b""
    """The trusted CAs in PEM format. Empty if they are unknown, so that the certificate cannot be verified."""
    server_certificate: bytes = b""
    certificate: bytes = b""
    key: bytes = field(default=b"", repr=False)
    user: str = ""
    password: bytes = field(default=b"", repr=False)
    preferred_pods: Mapping[str, str] = field(default_factory=dict)
    """The labels of the pods that should serve clients."""


class Connect(Protocol):
    """The module `cli.connect` of an application."""

    def endpoint(self, api: Api, cluster: Cluster) -> Endpoint:
        """Read the endpoint of a running cluster. Raises CommandError or ApiError."""


def read_endpoint(api: Api, cluster: Cluster) -> Endpoint:
    """Return the endpoint of a cluster of any kind."""
    module: Connect = cluster.application.feature("connect")
    return module.endpoint(api, cluster)


def choose_pod(api: Api, cluster: Cluster, endpoint: Endpoint, current: str = "") -> str:
    """Return a ready pod, and `current` if possible. Without one, a running pod may still answer."""
    running = [pod for pod in member_pods(api, cluster) if pod["status"].get("phase") == "Running"]
    if not running:
        raise CommandError(f"{cluster} has no running pod. See `triad why {cluster.argument}`.")

    def rank(pod: Object) -> tuple[bool, ...]:
        preferred = endpoint.preferred_pods.items() <= pod["metadata"]["labels"].items()
        return is_ready(pod), preferred, pod["metadata"]["name"] == current

    return str(max(running, key=rank)["metadata"]["name"])


def deployed_stateful_set(api: Api, cluster: Cluster) -> Object:
    """Return one of the cluster's StatefulSets, whose annotations record the TLS settings in effect."""
    for stateful_set in api.list_(STATEFUL_SET, cluster.namespace, cluster.selector):
        return stateful_set
    raise CommandError(f"{cluster} has no StatefulSet yet. See `triad why {cluster.argument}`.")


def read_data(api: Api, cluster: Cluster, name: str, *keys: str, config_map: bool = False) -> dict[str, bytes]:
    """Return the values of a Secret or ConfigMap in the cluster's namespace, which must have these keys."""
    resource = CONFIG_MAP if config_map else SECRET
    found = api.get(resource, cluster.namespace, name)
    if found is None:
        raise CommandError(f"{resource.kind} {name} of {cluster} does not exist. See `triad why {cluster.argument}`.")
    data = {k: v.encode() if config_map else base64.b64decode(v) for k, v in found.get("data", {}).items()}
    if missing := [key for key in keys if key not in data]:
        raise CommandError(f"{resource.kind} {name} lacks {', '.join(missing)}. See `triad why {cluster.argument}`.")
    return data
