"""Autoscalers block, and a chart's other objects are named."""

from tests.support.es.migration import migrate
from tests.support.es.sources import make, secret, service
from tests.support.helm_records import record_data


def test_only_an_autoscaler_of_the_cluster_blocks():
    def edit(source):
        for name in ("search", "other"):
            target = {"kind": "StatefulSet", "name": f"{name}-es-default"}
            source.objects += [
                make("HorizontalPodAutoscaler", name, {}, spec={"scaleTargetRef": target}),
                make("ElasticsearchAutoscaler", name, {}, spec={"elasticsearchRef": {"name": name}}),
            ]

    subjects = [line.split()[:2] for line in migrate("eck", edit)[1].blockers]
    assert subjects == [["HorizontalPodAutoscaler", "search"], ["ElasticsearchAutoscaler", "search"]]


def test_the_objects_of_a_parent_chart_are_not_those_of_the_source():
    def edit(source):
        chart = "shop/charts/elasticsearch"
        objects = [(chart, o["kind"], o["metadata"]["name"]) for o in source.objects if "sh.helm" not in str(o)]
        data = record_data("search", *objects, (chart, "Ingress", "public"), ("shop", "Service", "storefront"))
        release = {"app.kubernetes.io/instance": "search"}
        source.objects += [
            secret("record", {"owner": "helm", "name": "search", "version": "2"}, data),
            service("storefront", release, release, [{"port": 80}]),
        ]

    _, migration = migrate("bitnami", edit)
    policies = "NetworkPolicy search-elasticsearch-coordinating, NetworkPolicy search-elasticsearch-master"
    assert f"are deleted with it: Ingress public, {policies}." in str(migration.not_carried_over)
    assert "storefront" not in str(migration)
