"""A step that keeps failing does not keep a volume from being expanded, which may be the only remedy."""

from common import sdk
from common.kube.errors import Forbidden
from common.kube.quantity import to_bytes
from common.kube.resource import JOB, PVC
from common.operations.api import MAX_SIZE_ANNOTATION
from common.testing.kubernetes.documents import at, name_of
from tests.conformance.prom.moving import open_server
from tests.conformance.replicated.adapter import Cache, running_cluster


class Compact(sdk.Call, frozen=True):
    pass


def requested_bytes(api):
    return {to_bytes(at(pvc, "spec", "resources", "requests", "storage")) for pvc in api.all(PVC)}


def test_volumes_are_expanded_while_a_call_fails_for_lack_of_space(monkeypatch):
    async def act(self, call, connections):
        raise OSError("No space left on device")

    def compact(observed):
        return sdk.proceed("Compacting", "Compacting", Compact()) if observed.spec.storage.size == "50Gi" else None

    monkeypatch.setattr(Cache, "_act", act)
    with running_cluster(rules=(compact,)) as scenario:
        scenario.user.set("storage-size", "50Gi", plan=False)
        assert scenario.wait(600, lambda: requested_bytes(scenario.adapter.api) == {to_bytes("50Gi")})
        assert scenario.wait(600, lambda: "No space left" in scenario.adapter.condition("Ready")["message"])


def test_a_full_volume_is_expanded_while_a_policy_denies_the_job_that_measures_it():
    denied = []

    def deny_jobs(found):
        if found["kind"] != JOB.kind:
            return found
        denied.append(name_of(found))
        raise Forbidden(403, "Forbidden", "exceeded quota: count/jobs.batch")

    with open_server(replicas=2) as server:
        scenario = server.scenario
        api = scenario.kubernetes.api
        api.policies.append(deny_jobs)
        scenario.user.annotate(MAX_SIZE_ANNOTATION, "10Gi")
        server.adapter.full_pods.add(server.adapter.members()[0].uid)
        assert scenario.wait(600, lambda: denied)
        scenario.user.set("storage-size", "2Gi", plan=False)
        assert scenario.wait(600, lambda: requested_bytes(api) == {to_bytes("2Gi")})
