"""A new cluster does not start on a PVC that someone else created, until the user hands it over."""

import re

from common.kube.resource import PVC, STATEFUL_SET
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import condition_of
from tests.conformance.es.adapter import ElasticsearchAdapter


def test_new_cluster_waits_until_the_pvc_has_the_label_in_the_message():
    with open_scenario(ElasticsearchAdapter) as scenario:
        api = scenario.kubernetes.api
        name = f"data-db-es-{scenario.user.manifest['spec']['nodeSets'][0]['name']}-0"
        spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "10Gi"}}}
        for pvc in (name, "unrelated"):
            api.create({"apiVersion": "v1", "kind": PVC.kind, "metadata": {"name": pvc}, "spec": dict(spec)})
        scenario.user.submit()
        scenario.wait(120)
        stalled = condition_of(scenario.user.cluster, "Stalled")
        assert stalled.get("reason") == "UnmanagedPVC"
        assert not api.all(STATEFUL_SET)

        label, value = re.search(rf"label --overwrite pvc {name} (\S+)=(\S+)\. ", stalled["message"]).groups()
        api.patch(PVC, name, {"metadata": {"labels": {label: value}}})
        assert scenario.wait(600, lambda: condition_of(scenario.user.cluster, "Ready").get("status") == "True")
