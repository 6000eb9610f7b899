"""What `doctor` and `support-bundle` know about Prometheus, and the check of its RBAC for service discovery."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

import msgspec

from common.sdk import CONFIG_MAP, POD, SECRET, STATEFUL_SET, CustomResource
from common.sdk.cli import Cluster
from common.sdk.doctor import (
    Account,
    Alerts,
    Check,
    Finding,
    Namespace,
    Permission,
    Profile,
    Unreadable,
    all_fields,
    denied_permissions,
    describe_permissions,
    describe_scope,
    owns,
    permissions,
    selected_keys,
)
from common.sdk.kube import CRON_JOB, SERVICE_ACCOUNT
from common.sdk.workload import APPLICATION_LABEL
from prom_operator.cli.discovery import configurations, discovery_permissions
from prom_operator.cli.monitoring.check import check_monitoring
from prom_operator.cli.why.survey import check_effects
from prom_operator.server.names import BY_KIND

DISCOVERY = Check("Discovery RBAC")


def secret_names(resource: CustomResource) -> Iterator[str]:
    """Yield the Secrets that a server needs: those that it mounts, and those of which it selects a key."""
    spec = msgspec.json.decode(msgspec.json.encode(resource.spec))  # with lists instead of tuples
    names = [*(spec.get("secrets") or ()), spec.get("configSecret"), *(name for name, _ in selected_keys(spec))]
    for field, value in all_fields(spec):
        if field in ("secret", "secretRef") and isinstance(value, dict) and not value.get("optional"):
            names.append(value.get("secretName") or value.get("name"))
    yield from (name for name in names if name and isinstance(name, str))


def check_discovery(namespace: Namespace) -> Iterator[Finding]:
    """Check each Prometheus and agent. Without these permissions it is Ready, but has no targets."""
    for cluster in (cluster for cluster in namespace.clusters if cluster.kind.key in BY_KIND):
        try:
            yield from _check_server(namespace, cluster)
        except Unreadable as error:
            yield DISCOVERY.not_checked(f"{cluster}: {error}")


def _check_server(namespace: Namespace, cluster: Cluster) -> Iterator[Finding]:
    account = Account(namespace.name, str(cluster.spec.get("serviceAccountName") or "default"))
    if namespace.survey.get(SERVICE_ACCOUNT, *account) is None:
        yield DISCOVERY.failed(f"{account} of {cluster} does not exist", "Create it, or correct serviceAccountName.")
        return
    stateful_sets = [found for found in namespace.owned(STATEFUL_SET) if owns(cluster, found)]
    if not (configs := configurations(namespace.survey, cluster, stateful_sets)):
        yield DISCOVERY.not_checked(f"{cluster} has no valid configuration yet", f"Run `triad why {cluster.argument}`.")
        return
    needs = discovery_permissions(configs, namespace.name)
    findings = []
    for scope, needed in needs.items():
        try:
            missing = _missing(namespace, account, scope, needed)
        except Unreadable as error:
            findings.append(DISCOVERY.not_checked(f"{cluster}: {error}"))
            continue
        if missing:
            message = (
                f"{cluster} finds no targets: {account} may not {describe_permissions(missing)} {describe_scope(scope)}"
            )
            role = "Role" if scope else "ClusterRole"
            findings.append(DISCOVERY.failed(message, f"Bind a {role} with these permissions to the ServiceAccount."))
    what = "may discover its targets" if needs else "does not use Kubernetes service discovery"
    yield from findings or [DISCOVERY.ok(f"{cluster} {what}")]


def _missing(namespace: Namespace, account: Account, scope: str | None, needed: list[Permission]) -> list[Permission]:
    try:
        return denied_permissions(namespace.survey.api, needed, scope, account)
    except Unreadable:
        with suppress(Unreadable):  # what is denied in one namespace is not allowed cluster-wide
            if scope is None and (missing := denied_permissions(namespace.survey.api, needed, namespace.name, account)):
                return missing
        raise


PROFILE = Profile(
    secret_names,
    [*permissions("patch", POD), *permissions("delete", SECRET, CONFIG_MAP, CRON_JOB)],
    checks={DISCOVERY.name: check_discovery},
    shared_checks=[check_monitoring, check_effects],
    alerts=Alerts(
        ["triad-prometheus"], scraped_pods=[(APPLICATION_LABEL, "prometheus"), (APPLICATION_LABEL, "alertmanager")]
    ),
)
