"""Hibernation stops every pod once nothing would be lost, and resuming starts the same nodes."""

from __future__ import annotations

import msgspec
import pytest
from msgspec.structs import replace

from common.control.objects import inventory
from common.control.plan import Apply
from common.features.certificates.parse import parse_certificate
from common.kube.objects import HIBERNATED_REPLICAS, ObjectMeta, StatefulSet
from common.kube.resource import STATEFUL_SET
from es_operator.analyze import analyze
from es_operator.api.versions import Version
from es_operator.cluster.calls import ConfirmStop, EnableAllocation, Flush
from es_operator.rollout.hibernation import stays_stopped
from es_operator.workload.observation import Pvc
from tests.support.es.observations import (
    asks_for,
    condition,
    new,
    next_calls,
    node_set,
    replaced,
    running,
    spec_of,
    with_annotations,
    with_cluster,
)
from tests.support.es.security import DAY, stage

SCHEDULE = {"name": "daily", "schedule": "@daily", "destination": {"bucket": "backups"}}
EXTRAS = {"kibana": {}, "snapshots": [SCHEDULE]}


def applied(observed, kind):
    manifests = (s.action.object for s in analyze(observed).steps if isinstance(s.action, Apply))
    return [manifest for manifest in manifests if manifest["kind"] == kind]


def replicas(observed, kind="StatefulSet"):
    return [manifest["spec"]["replicas"] for manifest in applied(observed, kind)]


def stopped(observed):
    hibernation = replace(observed.operations.hibernation, stopped=True)
    return replaced(
        observed,
        operations=replace(observed.operations, hibernation=hibernation),
        workloads=tuple(replace(workload, stopped=True) for workload in observed.workloads),
        claims=tuple(Pvc(name=f"data-{p.name}", uid=p.name, group=p.group, node=p.name) for p in observed.pods),
        pods=(),
        cluster=None,
    )


def test_nodes_are_prepared_and_then_everything_stops():
    observed = running(spec_of(hibernated=True, **EXTRAS))
    first = [step.action for step in analyze(observed).steps[:3]]
    assert first == [EnableAllocation("primaries"), Flush(), ConfirmStop()]
    assert replicas(observed) == replicas(observed, "Deployment") == [0]
    assert [cron_job["spec"]["suspend"] for cron_job in applied(observed, "CronJob")] == [True]
    assert applied(observed, "Job") == []
    assert condition(observed, "Hibernated").reason == "Hibernating"


def test_cluster_that_does_not_respond_stops_without_a_request_to_it():
    observed = replaced(running(spec_of(hibernated=True)), cluster=None)
    assert (next_calls(observed), replicas(observed)) == ([ConfirmStop()], [0])


def test_hibernated_cluster_is_at_rest_and_has_no_metric_for_an_alert():
    observed = stopped(running(spec_of(hibernated=True)))
    plan = analyze(observed)
    assert (next_calls(observed), plan.status["phase"], plan.metrics) == ([], "Hibernated", {"cluster_hibernated": 1})
    assert [condition(observed, t).status for t in ("Hibernated", "Available", "Degraded")] == [
        "True",
        "False",
        "False",
    ]


def test_nodes_that_were_removed_from_the_spec_meanwhile_resume_to_be_drained():
    observed = stopped(asks_for(running(), spec_of(node_set(count=2), hibernated=True)))
    assert applied(observed, "StatefulSet")[0]["metadata"]["annotations"][HIBERNATED_REPLICAS] == "3"
    assert replicas(stopped(asks_for(running(), spec_of(node_set(count=2))))) == [3]


def test_pvc_that_is_deleted_meanwhile_is_reported():
    observed = stopped(running(spec_of(hibernated=True)))
    degraded = condition(replaced(observed, claims=observed.claims[1:]), "Degraded")
    assert (degraded.status, degraded.reason) == ("True", "VolumesMissing")
    assert "data-c-es-all-0" in degraded.message


def last_available_with(observed, pvcs):
    listed = inventory.Inventory("c", "u-1", {"PersistentVolumeClaim": [pvc.name for pvc in pvcs]})
    return with_annotations(observed, {inventory.INVENTORY_ANNOTATION: msgspec.json.encode(listed).decode()})


def test_node_that_an_earlier_release_added_meanwhile_has_no_pvc_to_miss():
    def scaled_up(**spec):
        observed = stopped(running(spec_of(node_set(count=4), **spec)))
        return last_available_with(replaced(observed, claims=observed.claims[:3]), observed.claims[:3])

    observed = scaled_up(hibernated=True)
    assert condition(observed, "Degraded").status == "False"
    assert "PVC data-c-es-all-2 was" in condition(replaced(observed, claims=observed.claims[:2]), "Degraded").message
    assert replicas(scaled_up()) == [4]


def test_deleted_pvc_of_a_node_that_was_added_to_a_red_cluster_is_reported():
    observed = stopped(running(spec_of(hibernated=True)))
    observed = last_available_with(observed, observed.claims[:2])
    observed = with_annotations(observed, analyze(observed).annotations)
    assert condition(replaced(observed, claims=observed.claims[:2]), "Degraded").reason == "VolumesMissing"


def test_nodes_that_are_added_meanwhile_count_from_the_resume():
    node_sets = (node_set(count=4), node_set("new", 2))
    observed = stopped(asks_for(running(), spec_of(*node_sets, hibernated=True)))
    recorded = [found["metadata"]["annotations"][HIBERNATED_REPLICAS] for found in applied(observed, "StatefulSet")]
    assert recorded == ["3", "0"]
    assert replicas(stopped(asks_for(running(), spec_of(*node_sets)))) == [4, 2]


def test_node_set_cannot_be_removed_while_it_is_stopped():
    observed = stopped(asks_for(running(), spec_of(node_set("other"), hibernated=True)))
    assert (condition(observed, "Accepted").reason, replicas(observed)) == ("NodesHibernated", [])


def _upgrading(observed):
    return replaced(observed, workloads=(replace(observed.workloads[0], version=Version(8, 19, 4)),))


TERMINATING = Pvc(name="data-c-es-all-0", uid="1", terminating=True, group="c-es-all", node="c-es-all-0")
BUSY = {
    "the first master election": lambda observed: new(spec_of(hibernated=True)),
    "the drain of c-es-all-2": lambda observed: asks_for(observed, spec_of(node_set(count=2), hibernated=True)),
    "the upgrade": _upgrading,
    "the upgrade to finish": lambda observed: asks_for(observed, spec_of(version="8.19.4", hibernated=True)),
    "the restore": lambda observed: replaced(observed, is_restoring=True),
    "snapshot nightly": lambda observed: with_cluster(observed, snapshots=("nightly",)),
    "PVC data-c-es-all-0": lambda observed: replaced(observed, claims=(TERMINATING,)),
}


@pytest.mark.parametrize("operation", BUSY)
def test_hibernation_waits_for(operation):
    observed = BUSY[operation](running(spec_of(hibernated=True)))
    assert replicas(observed) == [3]
    assert operation in condition(observed, "Hibernated").message


def test_nodes_whose_data_is_not_on_a_pvc_keep_running():
    mount = {"name": "scratch", "mountPath": "/usr/share/elasticsearch/data"}
    template = {"spec": {"containers": [{"name": "elasticsearch", "volumeMounts": [mount]}]}}
    observed = running(spec_of(node_set(podTemplate=template), hibernated=True))
    assert (replicas(observed), condition(observed, "Hibernated").reason) == ([3], "HibernationRefused")


@pytest.mark.parametrize("days", [100, 20 * 365])
async def test_expired_certificates_and_ca_are_replaced_before_the_nodes_start(days):
    async with stage() as play:
        await play.start()
        labels = (await play.secret("c-es-http-tls")).metadata.labels
        meta = ObjectMeta(name="c-es-all", namespace="ns", labels=labels, annotations={HIBERNATED_REPLICAS: "3"})
        play.world.store(STATEFUL_SET).put(StatefulSet(metadata=meta))
        play.runs, play.now = False, play.now + days * DAY
        assert stays_stopped(await play.see())
        for _ in range(3):
            if stays_stopped(await play.see()):
                await play.turn()
        assert not stays_stopped(await play.see())
        ca = (await play.see()).tls.authority
        for name in ("c-es-http-tls", "c-es-transport-tls"):
            certificate = parse_certificate((await play.secret(name)).data["tls.crt"])
            assert (certificate.issuer_key_id, certificate.not_after > play.now + 30 * DAY) == (ca.key_id, True)
