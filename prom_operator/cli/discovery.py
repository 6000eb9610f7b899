"""Reads the configuration of a live server, and the permissions that its service discovery needs."""

from __future__ import annotations

import base64
import zlib
from collections import defaultdict
from collections.abc import Iterable

import yaml

from common.sdk import POD, SECRET, SERVICE, JsonDict
from common.sdk.cli import Cluster
from common.sdk.doctor import Permission, Survey, all_fields, inflate, permissions
from common.sdk.kube import ENDPOINT_SLICE, ENDPOINTS, NAMESPACE, NODE
from common.sdk.workload import as_mapping, as_mappings
from prom_operator.diagnosis.inventory import Ingress
from prom_operator.server.names import BY_KIND

CONFIG_KEY = "prometheus.yaml.gz"
ROLES = {
    "pod": (POD,),
    "service": (SERVICE,),
    "endpoints": (ENDPOINTS, SERVICE, POD),
    "endpointslice": (ENDPOINT_SLICE, SERVICE, POD),
    "ingress": (Ingress.RESOURCE,),
    "node": (NODE,),
}
"""What Prometheus lists and watches for each role of `kubernetes_sd_configs`."""
_ATTACHED = {"node": NODE, "namespace": NAMESPACE}


def discovery_permissions(configs: Iterable[object], own: str) -> dict[str | None, list[Permission]]:
    """Return what configuration files need in each namespace. None is cluster-wide."""
    needs = defaultdict[str | None, list[Permission]](list)
    for config in map(as_mapping, configs):
        alertmanagers = as_mapping(config.get("alerting")).get("alertmanagers")
        for job in (*as_mappings(config.get("scrape_configs")), *as_mappings(alertmanagers)):
            for discovery in as_mappings(job.get("kubernetes_sd_configs")):
                if discovery.get("api_server") or discovery.get("kubeconfig_file"):
                    continue  # it has its own credentials
                selector = as_mapping(discovery.get("namespaces"))
                attached = as_mapping(discovery.get("attach_metadata"))
                listed = selector.get("names")
                names = [name for name in listed if isinstance(name, str)] if isinstance(listed, list) else []
                names += [own] if selector.get("own_namespace") else []
                extra = (resource for field, resource in _ATTACHED.items() if attached.get(field))
                for resource in (*ROLES.get(str(discovery.get("role")).lower(), ()), *extra):
                    for scope in names if names and resource.namespaced else [""]:
                        needs[scope or None] += permissions("list watch", resource)
    return dict(needs)


def configurations(survey: Survey, cluster: Cluster, stateful_sets: Iterable[JsonDict]) -> list[object]:
    """Read the files that the pods load. They cover monitors in namespaces that the user cannot see."""
    prefix = BY_KIND[cluster.kind.key].config_secret(cluster.name)
    templates = [found["spec"]["template"] for found in stateful_sets]
    mounted = {value for field, value in all_fields(templates) if field == "secretName" and value.startswith(prefix)}
    secrets = (survey.get(SECRET, cluster.namespace, name) or {} for name in sorted(mounted))
    files = filter(None, (secret.get("data", {}).get(CONFIG_KEY) for secret in secrets))
    try:
        return [yaml.load(inflate(base64.b64decode(file)), yaml.CSafeLoader) for file in files]
    except zlib.error, yaml.YAMLError, ValueError:
        return []
