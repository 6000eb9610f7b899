"""Explains the rollout of a class. Its status has only UIDs, which become names as far as the user may see them."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, NamedTuple

from common.cli.features.cluster import Cluster
from common.cli.features.values import mappings
from common.cli.status.causes import Cause
from common.cli.status.state import ReportedCondition, State, auxiliary_state, cluster_state, conditions_by_type
from common.features.classes.rollout import ROLLED_OUT, SOME_BEHIND
from common.features.classes.rollout import State as RolloutState
from common.kube.errors import Forbidden

if TYPE_CHECKING:
    from common.cli.api import Api

_UID = re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}")


class RolloutExplanation(NamedTuple):
    """What `triad why` shows for a class."""

    state: State
    causes: list[Cause]
    """What the clusters that have failed or wait say themselves."""
    forbidden: list[str]


def explain_rollout(api: Api, cluster_class: Cluster) -> RolloutExplanation:
    """Read the clusters that the status of a class refers to."""
    state = _class_state(cluster_class)
    if not any(_UID.search(blocker.message) for blocker in state.blockers):
        return RolloutExplanation(state, [], [])
    application = cluster_class.application
    classed = {kind.resource for kind in application.operator().kinds if kind.classes is not None}
    clusters: dict[str, Cluster] = {}
    forbidden = []
    for kind in (kind for kind in application.clusters if kind.resource in classed):
        try:
            found = api.list_(kind.resource, None)
        except Forbidden:
            forbidden.append(f"{kind.resource.plural} in all namespaces")
        else:
            clusters |= {one["metadata"]["uid"]: Cluster(application, kind, one) for one in found}
    blockers = tuple(_with_names(blocker, clusters) for blocker in state.blockers)
    causes = _causes(cluster_class, clusters, is_complete=not forbidden)
    return RolloutExplanation(state._replace(blockers=blockers), list(causes), forbidden)


def _class_state(cluster_class: Cluster) -> State:
    """The class itself is Ready while its clusters are being updated."""
    state = auxiliary_state(cluster_class)
    rollout = conditions_by_type(cluster_class).get(ROLLED_OUT)
    if state.name != "Ready" or rollout is None or (rollout.status == "True" and rollout.reason != SOME_BEHIND):
        return state
    return State("Progressing", (rollout,))


def _with_names(condition: ReportedCondition, clusters: Mapping[str, Cluster]) -> ReportedCondition:
    def name(uid: re.Match[str]) -> str:
        cluster = clusters.get(uid[0])
        return uid[0] if cluster is None else f"{cluster.namespace}/{cluster.name}"

    return condition._replace(message=_UID.sub(name, condition.message))


def _causes(cluster_class: Cluster, clusters: Mapping[str, Cluster], *, is_complete: bool) -> Iterator[Cause]:
    for entry in mappings(cluster_class.object, "status", "rollout", "clusters"):
        if entry["state"] not in (RolloutState.FAILED, RolloutState.WAITING):
            continue
        reason = entry.get("reason", "")
        if (cluster := clusters.get(entry["uid"])) is not None:
            remedy = f"Run `triad why {cluster.argument}`."
            yield Cause(f"{cluster.namespace}/{cluster.name}", reason, str(cluster_state(cluster)), remedy)
        elif is_complete:
            remedy = "Revert or fix the class, or add this UID to spec.rollout.skip."
            yield Cause(entry["uid"], reason, "The cluster was deleted.", remedy)
