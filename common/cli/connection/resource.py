"""Decodes a live cluster as its operator does."""

from __future__ import annotations

from common.cli.errors import CommandError
from common.cli.features.cluster import Cluster
from common.control.spec import accepted_spec
from common.control.verdict import UPGRADE_REHEARSED
from common.resources.decode import decode
from common.resources.kind import CustomResource, Kind


def resource_in_effect(cluster: Cluster, *kinds: Kind) -> CustomResource:
    """Return the resource with the last accepted spec if an edit is rejected or held. `kinds` include its own."""
    resource = decode(next(kind for kind in kinds if kind.key == cluster.kind.key), cluster.object)
    if accepted_spec.is_rejected(resource, None) or resource.condition(UPGRADE_REHEARSED):
        resource = accepted_spec.accepted_fallback(resource) or resource
    if resource.problem is not None:
        raise CommandError(f"The spec of {cluster} is invalid: {resource.problem.message}")
    return resource
