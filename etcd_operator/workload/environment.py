"""The environment variables that users set on the etcd container, where they meet the operator's own."""

from __future__ import annotations

import re

from common.sdk import JsonMapping
from common.sdk.workload import as_mapping, as_mappings, find_container, merge_pod_template
from etcd_operator.api.ports import CLIENT_PORT, METRICS_PORT, PEER_PORT
from etcd_operator.workload.flags import METRICS_URL, RESERVED_VARIABLES, etcd_env
from etcd_operator.workload.names import CONTAINER

METRICS_VARIABLE = "ETCD_LISTEN_METRICS_URLS"
TOKEN_VARIABLE = "ETCD_AUTH_TOKEN"  # noqa: S105 - a name, not a token
_PORT = re.compile(r":([0-9]+)/?\Z")


def variable_conflict(pod_template: JsonMapping) -> str:
    """Return why the user's variables cannot be combined with the operator's flags, or "" if they can."""
    for variable in as_mappings(find_container(pod_template, CONTAINER).get("env")):
        name = variable.get("name")
        source = as_mapping(as_mapping(variable.get("valueFrom")).get("fieldRef"))
        redefined = name == "POD_NAME" and source.get("fieldPath") != "metadata.name"
        if redefined or (isinstance(name, str) and name in RESERVED_VARIABLES):
            return f"Environment variable {name} is reserved by the operator; remove it"
        if name == METRICS_VARIABLE and variable.get("valueFrom"):
            return f"Environment variable {name} must have a literal value, to which the operator adds {METRICS_URL}"
    for url in _metrics_urls(pod_template):
        if _port(url) in (CLIENT_PORT, PEER_PORT) or (_port(url) == METRICS_PORT and not url.startswith("http://")):
            return f"Environment variable {METRICS_VARIABLE}: the operator needs port {_port(url)}; choose another"
    return ""


def token_type(pod_template: JsonMapping) -> str:
    """Return the type of the members' auth tokens, `simple` or `jwt`. A value from a Secret counts as `jwt`."""
    return "simple" if etcd_env(pod_template).get(TOKEN_VARIABLE, "simple").startswith("simple") else "jwt"


def with_metrics_listener(pod_template: JsonMapping) -> JsonMapping:
    """Add the listener of the probes to the user's. It replaces one on the same port, whose addresses it includes."""
    if METRICS_VARIABLE not in etcd_env(pod_template):
        return pod_template
    urls = (METRICS_URL, *(url for url in _metrics_urls(pod_template) if _port(url) != METRICS_PORT))
    container = {"name": CONTAINER, "env": [{"name": METRICS_VARIABLE, "value": ",".join(urls)}]}
    return merge_pod_template(pod_template, {"spec": {"containers": [container]}})


def _metrics_urls(pod_template: JsonMapping) -> list[str]:
    return etcd_env(pod_template).get(METRICS_VARIABLE, "").replace(",", " ").split()


def _port(url: str) -> int:
    found = _PORT.search(url)
    return int(found[1][:6]) if found else 0
