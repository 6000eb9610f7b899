"""Each operator keeps applying edits to a StatefulSet that an admission policy has changed."""

from tests.integration.control.resources import each_operator
from tests.support.waiting import eventually
from tests.support.webhook import mutate, webhook

STORAGE = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}
EDITED = {"podTemplate": {"metadata": {"annotations": {"edited": "yes"}}}}
SPECS = {
    "etcd": ({}, EDITED),
    "es": ({}, {"nodeSets": [{"name": "all", "count": 1, **EDITED}]}),
    "prom": ({"storage": STORAGE}, {"storage": STORAGE, "podMetadata": {"annotations": {"edited": "yes"}}}),
}


def change_claim_template(request):
    if (request["operation"], request["kind"]["kind"]) != ("CREATE", "StatefulSet"):
        return None
    path = "/spec/volumeClaimTemplates/0"
    labels = request["object"]["spec"]["volumeClaimTemplates"][0]["metadata"].get("labels", {})
    return mutate(
        {"op": "add", "path": f"{path}/metadata/labels", "value": labels | {"cost-center": "42"}},
        {"op": "add", "path": f"{path}/spec/storageClassName", "value": "encrypted"},
        {"op": "add", "path": f"{path}/spec/accessModes", "value": ["ReadWriteOncePod"]},
    )


@each_operator
def test_edit_is_applied_after_a_policy_changed_the_claim_template(start, db, operator):
    before, after = SPECS[operator]
    with webhook(db.cluster, db.name, change_claim_template):
        start(module=f"{operator}_operator")
        db.create_resource(**before)
        (created,) = eventually(lambda: db.condition("Accepted") and db.workloads(), db.status)
        db.create_resource(**after)
        eventually(
            lambda: "edited" in db.workloads()[0]["spec"]["template"]["metadata"].get("annotations", {}), db.status
        )
        eventually(lambda: db.condition("Accepted")["observedGeneration"] == 2)

    (edited,) = db.workloads()
    assert edited["metadata"]["uid"] == created["metadata"]["uid"]
    assert edited["spec"]["volumeClaimTemplates"][0]["metadata"]["labels"]["cost-center"] == "42"
    assert db.condition("Accepted")["status"] == "True"
