from copy import deepcopy

import pytest

from common.features.rehearsal.isolation import Isolation
from common.workload.pod_credentials import Trust


def mounting(source, **mount):
    container = {"name": "db", "volumeMounts": [{"name": "v", **mount}]}
    return {"volumes": [{"name": "v", **source}], "containers": [container]}


def ephemeral(**spec):
    return mounting({"ephemeral": {"volumeClaimTemplate": {"spec": spec}}})


@pytest.fixture
def isolation():
    return Isolation(original=None, copy_name="copy", members=1, selected_labels={"role"})


@pytest.mark.parametrize(
    ("spec", "harmless"),
    [
        ({"hostNetwork": True}, {}),
        ({"priorityClassName": "high"}, {}),
        ({"serviceAccountName": "db"}, {}),
        ({"automountServiceAccountToken": True}, {"automountServiceAccountToken": False}),
        ({"affinity": {"podAntiAffinity": {"a": 1}, "nodeAffinity": {}}}, {"affinity": {"nodeAffinity": {}}}),
        ({"containers": [{"name": "ship", "image": "a"}]}, {"containers": []}),
        ({"initContainers": [{"name": "ship", "image": "a", "restartPolicy": "Always"}]}, {"initContainers": []}),
        ({"containers": [{"name": "db", "ports": [{"hostPort": 1}]}]}, {"containers": [{"name": "db", "ports": [{}]}]}),
        (mounting({"persistentVolumeClaim": {"claimName": "a", "readOnly": True}}), mounting({"emptyDir": {}})),
        (mounting({"hostPath": {"path": "/data"}}), mounting({"emptyDir": {}})),
        (mounting({"newKindOfVolume": {}}), mounting({"emptyDir": {}})),
        (ephemeral(volumeName="pv"), ephemeral()),
    ],
)
def test_each_change_of_a_pod_is_reported(isolation, spec, harmless):
    given = deepcopy(spec)
    assert isolation.pod_spec(given, "spec", ("db",)) == harmless
    assert given == spec
    assert len(isolation.unchecked) == 1


@pytest.mark.parametrize(
    "spec",
    [
        {"containers": [{"name": "db", "image": "own"}]},
        {"nodeSelector": {"disk": "ssd"}},
        mounting({"nfs": {"path": "/synonyms"}}, readOnly=True),
        mounting({"secret": {"secretName": "a"}}),
        {"containers": 3, "volumes": ["malformed"], "affinity": []},
    ],
)
def test_what_is_harmless_stays(isolation, spec):
    assert isolation.pod_spec(spec, "spec", ("db",)) == spec
    assert not isolation.unchecked


def test_an_init_container_stays_and_is_reported(isolation):
    spec = {"initContainers": [{"name": "plugins", "image": "a"}]}
    assert isolation.pod_spec(spec, "spec", ("db",)) == spec
    assert "initContainers[plugins] also runs" in isolation.unchecked[0]


@pytest.mark.parametrize("is_needed", [True, False])
def test_metadata_keeps_the_cloud_identity_only_for_the_backup(isolation, is_needed):
    isolation.trust = Trust(backup_needs_identity=is_needed)
    identity = {"azure.workload.identity/use": "true"}
    labels = {**identity, "role": "main", "kustomize.toolkit.fluxcd.io/name": "db"}
    annotations = {"prometheus.io/scrape": "true", "external-dns.alpha.kubernetes.io/hostname": "db.example.com"}
    kept = isolation.metadata({"labels": labels, "annotations": annotations}, "spec.commonMetadata")
    assert kept == {"labels": identity if is_needed else {}, "annotations": {}}


def test_the_service_is_internal(isolation):
    assert isolation.service({"type": "NodePort", "nodePort": 30000, "ipFamilies": ["IPv6"]}) == {
        "ipFamilies": ["IPv6"]
    }
