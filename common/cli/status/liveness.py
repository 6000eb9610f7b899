"""Whether an operator keeps a status up to date. A status is written only when it changes, so it cannot say that.

The operator renews its leader Lease anyway, and every authenticated user may read that one object.
"""

from typing import TYPE_CHECKING, Literal

from common.cli.features.cluster import Cluster
from common.cli.features.values import seconds, value
from common.cli.status.state import ReportedCondition, State
from common.kube.errors import Forbidden
from common.kube.resource import LEASE
from common.workload.installation import installation_namespace, lease_name, watches_namespace

if TYPE_CHECKING:
    from common.cli.api import Api, Object

OperatorState = Literal["Running", "Down", "NotChecked"]
OPERATOR_DOWN = "No running operator watches this resource, so its status may be out of date"
_MILDER_STATES = ("Ready", "Standby", "Hibernated", "Progressing", "Paused", "Stale")


class Leases:
    """Reads the Lease of each installation once."""

    def __init__(self, api: Api) -> None:
        self._api = api
        self._leases: dict[tuple[str, str], Object | None] = {}
        self.forbidden: list[str] = []

    def state(self, cluster: Cluster) -> OperatorState:
        """Return the state of the installation that manages a cluster. One that elects no leader has no Lease."""
        metadata = cluster.object["metadata"]
        namespace = installation_namespace(value(metadata, dict, "annotations"), metadata["uid"])
        lease = self._read(namespace, lease_name(cluster.application.operator_name)) if namespace else None
        if lease is None:
            return "NotChecked"
        watches = watches_namespace(value(lease, dict, "metadata", "annotations"), cluster.namespace)
        if watches is False or not is_held(lease, self._api.now()):
            return "Down"
        return "Running" if watches else "NotChecked"

    def _read(self, namespace: str, name: str) -> Object | None:
        if (namespace, name) not in self._leases:
            try:
                self._leases[namespace, name] = self._api.get(LEASE, namespace, name)
            except Forbidden:
                self._leases[namespace, name] = None
                self.forbidden = [LEASE.qualified_name]
        return self._leases[namespace, name]


def is_held(lease: Object | None, now: float) -> bool:
    """Whether a Lease has a holder that has renewed it in time."""
    record = value(lease, dict, "spec")
    expires = seconds(value(record, str, "renewTime")) + value(record, int, "leaseDurationSeconds")
    return bool(record.get("holderIdentity")) and expires >= now


def with_liveness(state: State, operator: OperatorState) -> State:
    """Return the state, which is Stale at best while the operator is down."""
    if operator != "Down":
        return state
    blocker = ReportedCondition("OperatorDown", OPERATOR_DOWN)
    if state.name in _MILDER_STATES:
        return State("Stale", (blocker, *state.blockers))
    return State(state.name, (*state.blockers, blocker))
