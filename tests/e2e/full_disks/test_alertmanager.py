"""Alertmanager on a full volume, where it replaces its saved silences with an empty file when it stops."""

from deploy.install.cluster import pod_is_ready
from deploy.install.waiting import State, eventually
from tests.e2e.full_disks import scenario
from tests.e2e.full_disks.test_prometheus import storage
from tests.e2e.prom.conftest import GROUP
from tests.e2e.prom.test_alertmanager import Alertmanager
from tests.support.denials import conditions

PVC = "alertmanager-a-db-alertmanager-a-0"
SPEC = {"storage": storage("300Mi", "ext4"), "additionalArgs": [{"name": "data.maintenance-interval", "value": "2s"}]}


def test_rollout_waits_until_the_silences_can_be_saved(cluster, namespace):
    alertmanager = Alertmanager(cluster, namespace)

    def ready_pods():
        return {pod["metadata"]["uid"] for pod in alertmanager.pods() if pod_is_ready(pod)}

    def reports_full_volume(type_):
        volume.fill()
        condition = conditions(cluster.get(GROUP, "Alertmanager", namespace, "a")).get(type_, {})
        return State(condition.get("reason") == "VolumeFull", str(condition))

    alertmanager.apply(**SPEC)
    eventually(lambda: State(bool(ready_pods()), "no pod is ready"), 120)
    original = ready_pods()
    alertmanager.add_silence("night")
    volume = scenario.Volume(cluster, namespace, PVC)
    eventually(lambda: reports_full_volume("DisksHaveRoom"), scenario.REPORTED_WITHIN_SECONDS)

    alertmanager.apply(**SPEC, logLevel="warn")
    eventually(lambda: reports_full_volume("Reconciled"), 60)
    assert ready_pods() == original

    volume.free()
    eventually(lambda: State(bool(ready_pods() - original), "the pod is not replaced"), 180)
    assert alertmanager.silences(0) == ["night"]
