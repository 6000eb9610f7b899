"""What `triad doctor` and `triad report` know about Prometheus, and the check of its RBAC for service discovery."""

from __future__ import annotations

import base64
import zlib
from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import suppress

import msgspec
import yaml

from common.cli.clusters import Cluster
from common.cli.doctor.findings import Check, Finding
from common.cli.doctor.permissions import Account, Permission, denied, describe, permissions, where
from common.cli.doctor.profile import Profile
from common.cli.doctor.secrets import selected_keys
from common.cli.doctor.survey import Namespace, Unreadable, fields, inflate, owns
from common.kube import resource as kinds
from common.sdk import CustomResource, Resource
from common.workload.pod_template import as_mapping, as_mappings
from prom_operator.server.names import BY_KIND

DISCOVERY = Check("Discovery RBAC")
CONFIG_KEY = "prometheus.yaml.gz"
ROLES = {
    "pod": (kinds.POD,),
    "service": (kinds.SERVICE,),
    "endpoints": (kinds.ENDPOINTS, kinds.SERVICE, kinds.POD),
    "endpointslice": (kinds.ENDPOINT_SLICE, kinds.SERVICE, kinds.POD),
    "ingress": (Resource("networking.k8s.io", "v1", "Ingress", "ingresses"),),
    "node": (kinds.NODE,),
}
"""What Prometheus lists and watches for each role of `kubernetes_sd_configs`."""
_ATTACHED = {"node": kinds.NODE, "namespace": kinds.NAMESPACE}


def secret_names(resource: CustomResource) -> Iterator[str]:
    """Yield the Secrets that a server needs: those that it mounts, and those of which it selects a key."""
    spec = msgspec.json.decode(msgspec.json.encode(resource.spec))  # with lists instead of tuples
    names = [*(spec.get("secrets") or ()), spec.get("configSecret"), *(name for name, _ in selected_keys(spec))]
    for field, value in fields(spec):
        if field in ("secret", "secretRef") and isinstance(value, dict) and not value.get("optional"):
            names.append(value.get("secretName") or value.get("name"))
    yield from (name for name in names if name and isinstance(name, str))


def discovery_permissions(configs: Iterable[object], own: str) -> dict[str | None, list[Permission]]:
    """Return what configuration files need in each namespace. None is cluster-wide."""
    needs = defaultdict[str | None, list[Permission]](list)
    for config in map(as_mapping, configs):
        alertmanagers = as_mapping(config.get("alerting")).get("alertmanagers")
        for job in (*as_mappings(config.get("scrape_configs")), *as_mappings(alertmanagers)):
            for discovery in as_mappings(job.get("kubernetes_sd_configs")):
                if discovery.get("api_server") or discovery.get("kubeconfig_file"):
                    continue  # it has its own credentials
                selector, attached = (
                    as_mapping(discovery.get("namespaces")),
                    as_mapping(discovery.get("attach_metadata")),
                )
                listed = selector.get("names")
                names = [name for name in listed if isinstance(name, str)] if isinstance(listed, list) else []
                names += [own] if selector.get("own_namespace") else []
                extra = (resource for field, resource in _ATTACHED.items() if attached.get(field))
                for resource in (*ROLES.get(str(discovery.get("role")).lower(), ()), *extra):
                    for scope in names if names and resource.namespaced else [""]:
                        needs[scope or None] += permissions("list watch", resource)
    return dict(needs)


def check_discovery(namespace: Namespace) -> Iterator[Finding]:
    """Check each Prometheus and agent. Without these permissions it is Ready, but has no targets."""
    for cluster in (cluster for cluster in namespace.clusters if cluster.kind.key in BY_KIND):
        try:
            yield from _check_server(namespace, cluster)
        except Unreadable as error:
            yield DISCOVERY.not_checked(f"{cluster}: {error}")


def _check_server(namespace: Namespace, cluster: Cluster) -> Iterator[Finding]:
    account = Account(namespace.name, str(cluster.spec.get("serviceAccountName") or "default"))
    if namespace.survey.get(kinds.SERVICE_ACCOUNT, *account) is None:
        yield DISCOVERY.failed(f"{account} of {cluster} does not exist", "Create it, or correct serviceAccountName.")
        return
    if not (configs := _configurations(namespace, cluster)):
        yield DISCOVERY.not_checked(f"{cluster} has no valid configuration yet", f"Run `triad why {cluster.argument}`.")
        return
    needs, findings = discovery_permissions(configs, namespace.name), []
    for scope, needed in needs.items():
        try:
            missing = _missing(namespace, account, scope, needed)
        except Unreadable as error:
            findings.append(DISCOVERY.not_checked(f"{cluster}: {error}"))
            continue
        if missing:
            message = f"{cluster} finds no targets: {account} may not {describe(missing)} {where(scope)}"
            role = "Role" if scope else "ClusterRole"
            findings.append(DISCOVERY.failed(message, f"Bind a {role} with these permissions to the ServiceAccount."))
    what = "may discover its targets" if needs else "does not use Kubernetes service discovery"
    yield from findings or [DISCOVERY.ok(f"{cluster} {what}")]


def _missing(namespace: Namespace, account: Account, scope: str | None, needed: list[Permission]) -> list[Permission]:
    try:
        return denied(namespace.survey.api, needed, scope, account)
    except Unreadable:
        with suppress(Unreadable):  # what is denied in one namespace is not allowed cluster-wide
            if scope is None and (missing := denied(namespace.survey.api, needed, namespace.name, account)):
                return missing
        raise


def _configurations(namespace: Namespace, cluster: Cluster) -> list[object]:
    """Read the files that the pods load. They cover monitors in namespaces that the user cannot see."""
    prefix = BY_KIND[cluster.kind.key].config_secret(cluster.name)
    templates = [found["spec"]["template"] for found in namespace.owned(kinds.STATEFUL_SET) if owns(cluster, found)]
    mounted = {value for field, value in fields(templates) if field == "secretName" and value.startswith(prefix)}
    files = filter(None, ((namespace.secret(name) or {}).get("data", {}).get(CONFIG_KEY) for name in sorted(mounted)))
    try:
        return [yaml.load(inflate(base64.b64decode(file)), yaml.CSafeLoader) for file in files]
    except (zlib.error, yaml.YAMLError, ValueError):
        return []


PROFILE = Profile(
    secret_names,
    [*permissions("patch", kinds.POD), *permissions("delete", kinds.SECRET, kinds.CONFIG_MAP, kinds.CRON_JOB)],
    checks={DISCOVERY.name: check_discovery},
)
