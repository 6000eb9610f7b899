"""The conditions for ignored fields and failed reloads."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from common.sdk import Condition
from common.sdk.volumes import unmoved_pvcs
from prom_operator.server.full_disks.conditions import disk_condition
from prom_operator.server.observation import Workload
from prom_operator.server.reloads.observation import FAILED_OUTCOMES, RELOADED, Outcome, PodReload
from prom_operator.server.workload.groups import groups

IGNORED = "FieldsNotActedOn"
NOT_ACTED_ON = "NotActedOn"
MAX_LISTED = 5  # resources or pods that a message names
MAX_MESSAGE_CHARS = 2000


def shortened(message: str) -> str:
    """Return the message within the size limit of a condition."""
    return message if len(message) <= MAX_MESSAGE_CHARS else message[: MAX_MESSAGE_CHARS - 1] + "…"


def listed(items: Sequence[object], separator: str) -> str:
    """Join the first items, and count the others."""
    more = len(items) - MAX_LISTED
    return separator.join((*map(str, items[:MAX_LISTED]), *([f"and {more} more"] if more > 0 else [])))


def ignored_message(*lists: str) -> str:
    """Return the message for lists of ignored fields."""
    return shortened(f"This release ignores these fields: {'; '.join(lists)}")


def report_conditions(observed: Workload, *, refused: bool = False) -> Iterator[Condition]:
    """Yield these and DisksHaveRoom, where they apply. A `refused` plan cannot remove one, so it sets it to False."""
    reported = {condition.type: condition for condition in observed.reported}
    if (ignored := _ignored_condition(observed)) is not None:
        yield ignored
    elif refused and IGNORED in reported:
        yield Condition(IGNORED, "False", "NothingIgnored", "No field is ignored")
    if (reloaded := _reload_condition(observed, reported.get(RELOADED))) is not None:
        yield reloaded
    if (disks := disk_condition(observed)) is not None:
        yield disks


def _ignored_condition(observed: Workload) -> Condition | None:
    lists = [", ".join(observed.ignored_fields)] if observed.ignored_fields else []
    if pvcs := [pvc.name for group in groups(observed) for pvc in unmoved_pvcs(group)]:
        remedy = "to move the data, remove the field, and set it again once that edit is accepted"
        lists.append(f"the storageClassName of spec.storage, for the existing PVC {listed(pvcs, ', ')} ({remedy})")
    if selected := [item for item in observed.selected if item.ignored_fields]:
        lists += (f"in {item.ref}: {listed(item.ignored_fields, ', ')}" for item in selected[:MAX_LISTED])
        lists += [f"and fields of {len(selected) - MAX_LISTED} more resources"] if selected[MAX_LISTED:] else []
    reason = "StorageClassStays" if pvcs and len(lists) == 1 else NOT_ACTED_ON
    return Condition(IGNORED, "True", reason, ignored_message(*lists)) if lists else None


def _reload_condition(observed: Workload, reported: Condition | None) -> Condition | None:
    """Until every pod is checked, the reported condition stays, so that an operator restart does not change it."""
    if observed.reloads is None:
        return reported
    if not observed.reloads:
        return reported and Condition(RELOADED, "Unknown", "NoPodReady", "No pod is ready")

    def having(*outcomes: Outcome) -> list[PodReload]:
        return [pod for pod in observed.reloads or () if pod.outcome in outcomes]

    if failed := having(*FAILED_OUTCOMES):
        return Condition(RELOADED, "False", "ReloadFailed", _failure_message(observed, failed))
    if having(Outcome.PENDING):
        return reported
    if unreachable := having(Outcome.UNREACHABLE):
        message = (
            f"Cannot read the metrics of the config reloader in {_pods(unreachable)}: {unreachable[0].detail}. "
            "Allow the operator to connect to that port without a client certificate"
        )
        return Condition(RELOADED, "Unknown", "ReloaderUnreachable", message)
    if hidden := having(Outcome.NOT_EXPOSED):
        message = (
            f"The config reloader in {_pods(hidden)} accepts no connections from outside, as with spec.listenLocal"
        )
        return Condition(RELOADED, "Unknown", "ReloaderNotExposed", message)
    return Condition(RELOADED, "True", "Reloaded", "No pod reports a failed reload")


def _failure_message(observed: Workload, failed: Sequence[PodReload]) -> str:
    first = failed[0]
    container = observed.names.container if first.outcome is Outcome.REJECTED else "config-reloader"
    return (
        f"The last reload failed in {_pods(failed)}. The previous configuration stays in effect, but a pod that "
        "restarts may not start. For the error, run: "
        f"kubectl logs -n {observed.meta.namespace} {first.name} -c {container}"
    )


def _pods(pods: Sequence[PodReload]) -> str:
    return f"{'pod' if len(pods) == 1 else 'pods'} {listed([pod.name for pod in pods], ', ')}"
