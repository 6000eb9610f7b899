"""Immutable objects are recreated, provided that no data is lost and the API server accepts the replacement."""

from __future__ import annotations

from typing import Any

from kubernetes.client.exceptions import ApiException

from tests.integration.etcd.conftest import MANUAL_CLASS, V1, Etcds
from tests.support.waiting import eventually


def asked_for(claims: list[dict[str, Any]]) -> set[tuple[str, str]]:
    """Return the storage class and size of each PVC."""
    return {(c["spec"].get("storageClassName", ""), c["spec"]["resources"]["requests"]["storage"]) for c in claims}


def test_mistyped_initial_class_and_size_are_corrected_by_an_edit(etcds: Etcds) -> None:
    etcds.create("typo", size=3, version="3.6.16", storage={"size": "80Gi", "storageClassName": "fats"})
    before = etcds.complete("typo")
    eventually(lambda: len(etcds.claims("typo")) == 3)
    etcds.edit("typo", storage={"size": "1Gi", "storageClassName": MANUAL_CLASS})
    eventually(
        lambda: len(found := etcds.claims("typo")) == 3 and asked_for(found) == {(MANUAL_CLASS, "1Gi")},
        lambda: (asked_for(etcds.claims("typo")), etcds.read("typo").get("status")),
        60,
    )
    after = etcds.complete("typo")
    quota = {"default-quota": str(243 << 20)}
    assert after["ConfigMap/typo-members"]["data"] == before["ConfigMap/typo-members"]["data"] | quota
    assert after["StatefulSet/typo"]["spec"]["replicas"] == 3
    pods = eventually(lambda: len(p := etcds.cluster.pods(etcds.namespace, "etcd_cluster=typo")) == 3 and p)
    uid = after["StatefulSet/typo"]["metadata"]["uid"]
    assert {p["metadata"]["ownerReferences"][0]["uid"] for p in pods} == {uid}


def test_stateful_set_is_kept_if_its_replacement_would_be_rejected(etcds: Etcds) -> None:
    """An admission policy added later would otherwise leave the pods without a controller."""
    name = f"{etcds.namespace}-no-tape"
    policy = {"apiVersion": "admissionregistration.k8s.io/v1", "metadata": {"name": name}}
    here = {"matchLabels": {"kubernetes.io/metadata.name": etcds.namespace}}
    sets = {"apiGroups": ["apps"], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["statefulsets"]}
    refused = "!object.spec.volumeClaimTemplates.exists(c, c.spec.storageClassName == 'tape')"
    rule = {"matchConstraints": {"resourceRules": [sets]}, "validations": [{"expression": refused, "message": "tape!"}]}
    scope = {
        "policyName": name,
        "validationActions": ["Deny"],
        "matchResources": {"namespaceSelector": here},
    }
    manifests = [
        {**policy, "kind": "ValidatingAdmissionPolicy", "spec": rule},
        {**policy, "kind": "ValidatingAdmissionPolicyBinding", "spec": scope},
    ]

    def reported() -> list[str]:
        found = etcds.cluster.list_("events.k8s.io/v1", "Event", etcds.namespace)
        return [e["note"] for e in found if e.get("regarding", {}).get("name") == "policed"]

    etcds.create("policed", size=1, version="3.6.16", storage={"size": "1Gi", "storageClassName": MANUAL_CLASS})
    made = etcds.complete("policed")["StatefulSet/policed"]["metadata"]["uid"]
    try:
        for manifest in manifests:
            etcds.cluster.apply(manifest)
        probe = {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "probe"}}
        eventually(lambda: _is_refused(etcds, probe), seconds=60)
        etcds.edit("policed", storage={"storageClassName": "tape"})
        eventually(lambda: any("tape!" in note for note in reported()), reported, 60)
        assert etcds.owned("policed")["StatefulSet/policed"]["metadata"]["uid"] == made
        etcds.edit("policed", storage={"storageClassName": "disk"})
        eventually(lambda: asked_for(etcds.claims("policed")) == {("disk", "1Gi")}, reported, 60)
    finally:
        for manifest in manifests:
            etcds.cluster.delete_manifest(manifest)


def _is_refused(etcds: Etcds, probe: dict[str, Any]) -> bool:
    """Whether the policy rejects the probe. A new policy takes a few seconds to be enforced."""
    pod = {"metadata": {"labels": {"a": "b"}}, "spec": {"containers": [{"name": "c", "image": "i"}]}}
    claim = {
        "metadata": {"name": "data"},
        "spec": {
            "accessModes": ["ReadWriteOnce"], "storageClassName": "tape",
            "resources": {"requests": {"storage": "1Gi"}},
        },
    }  # fmt: skip
    spec = {"replicas": 0, "serviceName": "x", "selector": {"matchLabels": {"a": "b"}}, "template": pod}
    try:
        etcds.cluster.apply({**probe, "spec": {**spec, "volumeClaimTemplates": [claim]}}, etcds.namespace)
    except ApiException as refused:
        return "tape!" in str(refused.body)
    etcds.cluster.delete("apps/v1", "StatefulSet", etcds.namespace, "probe")
    return False


def test_job_whose_pod_cannot_start_is_recreated_once_the_cause_is_fixed(etcds: Etcds) -> None:
    etcds.create("kept", size=1, version="3.6.16")
    etcds.complete("kept")
    source = {"destination": {"bucket": "backups"}}
    desired = {"apiVersion": V1, "kind": "EtcdRestore", "metadata": {"name": "back"}}
    etcds.cluster.apply({**desired, "spec": {"clusterName": "kept", "source": source}}, etcds.namespace)

    def jobs() -> list[dict[str, Any]]:
        return etcds.cluster.list_("batch/v1", "Job", etcds.namespace, "triad.dev/restore=back")

    def pods() -> list[dict[str, Any]]:
        return etcds.cluster.pods(etcds.namespace, "triad.dev/restore=back")

    (first,) = eventually(jobs)
    (pod,) = eventually(pods)
    nowhere = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "there was a taint"}
    path = etcds.cluster.path("v1", "Pod", etcds.namespace, pod["metadata"]["name"])
    patch = {"status": {"conditions": [nowhere]}}
    etcds.cluster.request("PATCH", f"{path}/status", patch, content_type="application/merge-patch+json")
    tolerations = [{"key": "tape", "operator": "Exists"}]
    etcds.edit("kept", podTemplate={"spec": {"tolerations": tolerations}})
    eventually(lambda: [j for j in jobs() if j["metadata"]["uid"] != first["metadata"]["uid"]], jobs, 60)
    (made,) = jobs()
    assert made["spec"]["template"]["spec"]["tolerations"] == tolerations
