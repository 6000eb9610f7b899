"""Kills an operator once in each phase of a rehearsal."""

from contextlib import suppress

from kubernetes.client import ApiException

from tests.support.webhook import deny

POD_NAME = "authentication.kubernetes.io/pod-name"
LEASE = ("coordination.k8s.io/v1", "Lease")


def phase_of(rehearsal):
    return rehearsal.get("status", {}).get("phase") or "Pending"


class PhaseKiller:
    """Reviews admission requests, so that no phase is too short to be hit.

    The operator dies when it has done the work of a phase and is about to record that. Its successor finds the old
    phase. A deleted pod runs for another moment, so all its later writes are denied.
    """

    def __init__(self, cluster, kind, restart_process=None):
        self.phases = []
        """The phases in which the operator was killed."""
        self._cluster = cluster
        self._kind = kind
        self._restart_process = restart_process
        self._killed_pods = {}

    def review(self, request):
        user = request["userInfo"]
        (pod,) = user.get("extra", {}).get(POD_NAME, [None])
        if pod in self._killed_pods:
            return deny("the operator was killed")
        if request["kind"]["kind"] != self._kind or request.get("subResource") != "status":
            return None
        phase = phase_of(request["oldObject"])
        if phase in (phase_of(request["object"]), *self.phases):
            return None
        if pod is None:
            self._restart_process()
        else:
            self._kill_pod(user["username"].split(":")[2], pod)
        self.phases.append(phase)
        return deny("the operator was killed")

    def release_leases(self):
        """Spare the next operator the wait for the Lease of a killed one."""
        for namespace in set(self._killed_pods.values()):
            for lease in self._cluster.list_(*LEASE, namespace):
                if lease["spec"].get("holderIdentity", "").partition("_")[0] not in self._killed_pods:
                    continue
                meta = lease["metadata"]
                patch = {"metadata": {"resourceVersion": meta["resourceVersion"]}, "spec": {"holderIdentity": ""}}
                with suppress(ApiException):  # it has changed hands
                    self._cluster.patch(*LEASE, namespace, meta["name"], patch)

    def _kill_pod(self, namespace, pod):
        self._cluster.request("DELETE", self._cluster.path("v1", "Pod", namespace, pod), {"gracePeriodSeconds": 0})
        self._killed_pods[pod] = namespace
