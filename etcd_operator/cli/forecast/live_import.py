"""Predicts an edit of a cluster whose import has not completed. Pure.

The rules of an import cannot run against the model, because only the operator can reach the source.
"""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import POD, PVC
from common.sdk.forecast import DataLoss, Forecast, Restart
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.api.versions import parse_version
from etcd_operator.cluster.observation import Observation

_CHECKS = "The operator first checks the source, which this preview cannot reach. The members then join it one by one."
_CUTOVER = "The cutover removes the source's members from the cluster, and cannot be undone. Their objects stay."
_NO_CUTOVER = "The source's members stay in the cluster until spec.importFrom.cutover is set."
_OTHER_EDITS = "An import is in progress. Members may restart for other changes of the spec, now or after the cutover."


def forecast_import(observed: Observation, accepted: EtcdClusterSpec | None) -> Forecast:
    """Return the effects of the edit up to the point where the import waits for the user, or ends."""
    state = observed.import_state
    requested = observed.spec.import_from
    if state is None or requested is None:
        return Forecast()  # the operator rejects the removal of spec.importFrom
    cuts_over = state.stage in ("Promoting", "Removing")
    if state.stage == "Aborting" or (requested.abort and not cuts_over):
        return _abort(observed)
    messages = [_CHECKS] if state.stage == "Checking" else []
    if requested.abort:
        messages.append("spec.importFrom.abort has no effect, because the cutover has begun.")
    missing = tuple(name for name in map(observed.pod_name, range(observed.spec.size)) if observed.pod(name) is None)
    edited = accepted is not None and replace(accepted, import_from=requested) != observed.spec
    unknown = (_OTHER_EDITS,) if edited and observed.pods else ()
    if not (cuts_over or requested.cutover):
        if missing:
            messages.append("Some pods may be added only at the cutover, so that the source keeps its majority.")
        return Forecast(added=() if observed.pods else missing, messages=(*messages, _NO_CUTOVER), unknown=unknown)
    why = "After the import, members accept only each other as peers"
    return Forecast(
        restarts=tuple(Restart(pod.name, why, 1) for pod in observed.pods if observed.tls.config.peer),
        added=missing,
        messages=(*messages, _CUTOVER),
        unknown=(_OTHER_EDITS,) if _has_deferred_changes(observed) else unknown,
    )


def _abort(observed: Observation) -> Forecast:
    why = "The import is called off, and the source keeps the data"
    holders = (
        [(POD.kind, p.name) for p in observed.pods]
        if observed.ephemeral
        else [(PVC.kind, c.name) for c in observed.claims]
    )
    return Forecast(
        removed=tuple(sorted((pod.name for pod in observed.pods), reverse=True)),
        data_loss=tuple(DataLoss(kind, name, why, replicated=True) for kind, name in holders),
        messages=(f"{why}.",),
    )


def _has_deferred_changes(observed: Observation) -> bool:
    """Whether an earlier edit waits for the end of the import."""
    deployed = observed.template_release
    upgrades = deployed is not None and deployed[0] != parse_version(observed.spec.version)
    return upgrades or observed.tls.config.switch is not None or any(pod.outdated for pod in observed.pods)
