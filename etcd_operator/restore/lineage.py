"""A running cluster's place in its lineage: the history on its PVCs, and whether it has been superseded."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Condition, Plan, Step
from common.sdk.recovery import IGNORE_PROMOTION, PROMOTED, SUPERSEDED
from common.sdk.volumes import AnnotateClaim
from etcd_operator.cluster.observation import Observation
from etcd_operator.restore.history import HISTORY_ANNOTATION, DataHistory, encode_history
from etcd_operator.restore.recovery import MAX_HISTORY, ActiveRestore


def history_with_restore(observed: Observation, history: DataHistory, active: ActiveRestore) -> DataHistory:
    """Return the history from the moment when the members may start on restored data."""
    ancestry = active.chosen.ancestry
    return replace(
        history,
        serial=observed.history.serial + 1,
        incoming=None if ancestry is None else ancestry.after(history.ancestry),
        replaced_cluster=active.old_cluster,
        former_owners=(*history.former_owners, active.former_owner(observed.meta.uid))[-MAX_HISTORY:],
    )


def record_history(observed: Observation) -> Plan | None:
    """Copy the recorded history to the PVCs, so that a recreated resource keeps its prefixes."""
    if any(pod.follows and not pod.terminating for pod in observed.pods):
        return None  # a promotion first stops the followers
    history = observed.recovery_state.history
    steps = []
    for pvc in observed.claims:
        if pvc.history.serial < history.serial and not pvc.terminating:
            call = AnnotateClaim(pvc.name, pvc.uid, {HISTORY_ANNOTATION: encode_history(history)})
            steps.append(Step(call, f"Recording the origin of the data on PVC {pvc.name}", quiet=True))
    return Plan(tuple(steps)) if steps else None


def ignored_promotion(observed: Observation) -> str:
    """Return the time of the last promotion despite which the cluster stays in use, or an empty string."""
    return max(observed.meta.annotations.get(IGNORE_PROMOTION, ""), observed.backup_search.request.ignored_promotion)


def superseded_condition(observed: Observation) -> Condition | None:
    """Return the promotion that the streamers find in the lineage, unless the user ignores it."""
    promotions = (s.report.promotion for s in observed.streams.streamers if s.report is not None)
    found = next(filter(None, promotions), None)
    if found is None or ignored_promotion(observed) == found.time:
        return None
    message = (
        f"Standby {found.cluster[:100]} was promoted at revision {found.revision}, and lacks all later writes to this "
        "cluster. Move the clients there and hibernate this one, or annotate it with "
        f"{IGNORE_PROMOTION}={found.time[:40]}"
    )
    return Condition(SUPERSEDED, "True", PROMOTED, message)
