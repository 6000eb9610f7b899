"""The claim templates that an update of a StatefulSet sends."""

import msgspec

from common.kube.objects import StatefulSet
from common.workload.claim_templates import with_live_claim_templates

CLAIM = {"metadata": {"name": "data"}, "spec": {"resources": {"requests": {"storage": "1024Mi"}}}}
MANIFEST = {"kind": "StatefulSet", "spec": {"replicas": 3, "volumeClaimTemplates": [CLAIM]}}


def stored(**metadata):
    """The StatefulSet with the defaults that Kubernetes 1.30 adds."""
    template = {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {"name": "data", "creationTimestamp": None, **metadata},
        "spec": {"resources": {"requests": {"storage": "1Gi"}}, "volumeMode": "Filesystem"},
        "status": {"phase": "Pending"},
    }
    body = {"metadata": {"name": "db"}, "spec": {"volumeClaimTemplates": [template]}}
    return msgspec.json.decode(msgspec.json.encode(body), type=StatefulSet)


def test_defaults_do_not_change_the_manifest():
    """A changed manifest has a new hash, so every new StatefulSet would be applied twice."""
    assert with_live_claim_templates(MANIFEST, stored()) is MANIFEST
    assert with_live_claim_templates(MANIFEST, None) is MANIFEST


def test_added_label_is_kept():
    spec = with_live_claim_templates(MANIFEST, stored(labels={"team": "a"}))["spec"]
    assert [claim["metadata"] for claim in spec["volumeClaimTemplates"]] == [{"name": "data", "labels": {"team": "a"}}]
    assert spec["replicas"] == 3
