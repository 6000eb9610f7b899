"""When a cluster of an earlier release gets the liveness probe that tolerates a defragmentation."""

import msgspec
import pytest
from msgspec.structs import replace

from common.sdk import StatefulSet
from etcd_operator.workload.observe import observe_stateful_set
from tests.support.etcd.observations import applied, cluster, new, spec
from tests.support.etcd.operations import hibernated

EARLIER = "/livez"
TOLERANT = "/livez?exclude=serializable_read"


def probe(observed):
    (etcd,) = applied(observed, "StatefulSet")["spec"]["template"]["spec"]["containers"]
    return etcd["livenessProbe"]["httpGet"]["path"]


def reconciled(observed):
    stored = msgspec.json.decode(msgspec.json.encode(applied(observed, "StatefulSet")), type=StatefulSet)
    return replace(observed, stateful_set=replace(observe_stateful_set(stored), settled=True))


def edited(observed, **fields):
    return reconciled(replace(observed, spec=spec(**fields)))


def restarted(observed):
    return replace(observed, pods=tuple(replace(pod, tolerates_defragmentation=True) for pod in observed.pods))


def test_new_cluster_gets_the_tolerant_probe():
    assert probe(new()) == TOLERANT


def test_operator_upgrade_keeps_the_probe():
    assert probe(cluster()) == probe(reconciled(cluster())) == EARLIER


@pytest.mark.parametrize("edit", [{"resources": {"requests": {"cpu": "2"}}}, {"size": 5}])
def test_edit_that_restarts_no_pod_keeps_the_probe(edit):
    assert probe(edited(reconciled(cluster()), **edit)) == EARLIER


def test_next_rollout_brings_the_probe_and_reverting_it_spares_the_pods():
    rolling = edited(reconciled(cluster()), etcd={"logLevel": "debug"})
    assert probe(rolling) == TOLERANT
    assert probe(edited(rolling)) == EARLIER
    assert probe(edited(reconciled(restarted(rolling)))) == TOLERANT


def test_recreated_stateful_set_has_the_probe_of_its_pods():
    orphaned = replace(cluster(), stateful_set=None)
    assert (probe(orphaned), probe(restarted(orphaned))) == (EARLIER, TOLERANT)


def test_members_that_get_the_probe_also_avoid_each_other_on_nodes_without_zones():
    def avoids_members(observed):
        return "affinity" in applied(observed, "StatefulSet")["spec"]["template"]["spec"]

    assert (avoids_members(new()), avoids_members(cluster())) == (True, False)


def test_hibernation_brings_the_probe():
    assert probe(hibernated(reconciled(cluster()))) == TOLERANT
