"""`triad plan --offline` lists the clusters of a class in the order of its waves."""

import json

CLASS = """
apiVersion: data.triad.dev/v1
kind: EtcdClass
metadata: {name: standard}
spec:
  defaults: {version: 3.6.16, size: 3, storage: {size: 1Gi}}
  rollout:
    skip: [legacy]
    waves:
      - {name: dev, namespaceSelector: {matchLabels: {stage: dev}}}
      - {name: staging, selector: {matchLabels: {stage: staging}}, maxConcurrent: 2}
"""
NAMESPACE = "{apiVersion: v1, kind: Namespace, metadata: {name: sandbox, labels: {stage: dev}}}"


def cluster(namespace, name, **labels):
    metadata = {"namespace": namespace, "name": name, "labels": labels}
    manifest = {"apiVersion": "data.triad.dev/v1", "kind": "EtcdCluster", "metadata": metadata}
    return json.dumps({**manifest, "spec": {"className": "standard"}})


def test_the_clusters_of_the_input_follow_their_class_in_wave_order(plan):
    clusters = (cluster("shop", "a"), cluster("shop", "b", stage="staging"), cluster("sandbox", "c"))
    code, output, _ = plan(
        "\n---\n".join((*clusters, cluster("legacy", "d"), NAMESPACE, CLASS)), "--offline", "-o", "json"
    )
    notes = {resource["name"]: resource["notes"] for resource in json.loads(output)["resources"]}
    assert code == 0
    assert list(notes) == ["d", "standard", "c", "b", "a"]
    assert notes["standard"] == [
        "Wave dev, at most 1 at once: sandbox/c.",
        "Wave staging, at most 2 at once: shop/b.",
        "Wave remaining, at most 1 at once: shop/a.",
        "Listed in spec.rollout.skip: legacy/d.",
    ]
    assert notes["c"][-1] == "Class standard updates it in wave dev."
    assert notes["a"][-1] == "The labels of its Namespace are not known, so its wave may be another."
