"""Finds the certificates to renew while the nodes cannot be observed."""

from __future__ import annotations

from common.certificates.renewal import due_renewals
from common.sdk import CustomResource, Key, Step, World
from es_operator.objects.names import cluster_labels
from es_operator.objects.tls import desired_certificates
from es_operator.observe.cache import observe_cached
from es_operator.observe.cluster import current_tls_config


def renewals(key: Key, resource: CustomResource, world: World) -> tuple[Step, ...]:
    """Return the due renewals of the certificates that the operator issues."""
    observed = observe_cached(key, resource, world)
    config = current_tls_config(observed, world)
    if not config.secured or observed.taking_over:
        return ()
    desired = desired_certificates(key, observed.layout, observed.hub.tls, config)
    return due_renewals(key, resource, desired, cluster_labels(key, observed.layout), world)
