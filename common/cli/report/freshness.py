"""Whether the operator of a cluster runs, by its Lease or else by the Deployments, which a team may not read."""

from __future__ import annotations

from common.cli.doctor.operators import Installation, deployment_name, installations, judge_installation, read_lease
from common.cli.doctor.survey import Survey, Unreadable
from common.cli.features.application import Application
from common.cli.features.cluster import Cluster
from common.cli.status.liveness import Leases, OperatorState


class Operators:
    """Reads the Deployments and Leases of each application once."""

    def __init__(self, survey: Survey) -> None:
        self._survey = survey
        self._leases = Leases(survey.api)
        self._installations: dict[Application, list[tuple[Installation, bool]]] = {}
        self._states: dict[tuple[Application, str], OperatorState] = {}
        self.not_checked: list[str] = []

    def state(self, cluster: Cluster) -> OperatorState:
        """Return the state of the operators that watch a cluster. If none of those found does, it is `Down`."""
        if (state := self._leases.state(cluster)) != "NotChecked":
            return state
        application = cluster.application
        if application not in self._installations:
            self._installations[application] = self._read(application)
        key = (application, cluster.namespace)
        if key not in self._states:
            found = self._installations[application]
            running = [is_running for installation, is_running in found if installation.watches(cluster.namespace)]
            self._states[key] = "NotChecked" if not found else "Running" if running and all(running) else "Down"
        return self._states[key]

    def _read(self, application: Application) -> list[tuple[Installation, bool]]:
        """An operator without a Deployment may still run, for example outside the cluster."""
        survey = self._survey
        name = deployment_name(application)
        try:
            found = [(one, read_lease(survey, one)) for one in installations(survey, application)]
        except Unreadable as error:
            self.not_checked.append(f"Whether {name} runs: {error}")
            return []
        if not found:
            self.not_checked.append(f"Whether {name} runs: it has no Deployment")
        return [(one, judge_installation(one, lease, survey.api.now()).result != "failed") for one, lease in found]
