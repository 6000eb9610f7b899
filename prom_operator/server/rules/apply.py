"""The steps that apply the files, the Service and the StatefulSets of any kind of server."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from common.control.plan import Plan, apply_all
from common.kube.resource import SECRET
from prom_operator.server.objects.manifests import Manifest, requeue_for_ownership
from prom_operator.server.observation.workload import Workload
from prom_operator.server.rules.adoption import Adoption, drop_stale_keys
from prom_operator.server.rules.files import delete_unused, refresh_pods


def apply_objects(
    observed: Workload,
    adoption: Adoption,
    *,
    files: Sequence[Manifest],
    digest: str,
    servers: Iterable[Manifest],
    stateful_sets: Sequence[Manifest],
    other_secrets: Iterable[str] = (),
) -> Plan:
    """Apply the `files`, whose digest is `digest`, then the `servers`, and delete what is no longer used.

    `stateful_sets` includes those that are not applied yet. `other_secrets` are mounted, but written by the user.
    """
    mounted = {(f["kind"], f["metadata"]["name"]) for f in files} | {(SECRET.kind, name) for name in other_secrets}
    refresh, requeue_after = refresh_pods(observed, digest)
    creating = "" if observed.shards else "Creating the servers"
    steps = (
        *apply_all(files, creating or "Writing the configuration"),
        *apply_all(servers, creating or "Applying the spec"),
        *adoption.steps,
        *drop_stale_keys(observed, files),
        *delete_unused(observed, mounted, stateful_sets),
        *refresh,
    )
    return Plan(steps, reasons=adoption.reasons, requeue_after=requeue_for_ownership(observed, requeue_after))
