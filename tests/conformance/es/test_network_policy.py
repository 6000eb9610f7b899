"""The NetworkPolicy admits the operator only from its own namespace, and follows it to another."""

from common.kube.resource import NETWORK_POLICY, POD
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import at
from es_operator.client.cluster import Client, Unreachable
from tests.conformance.es.adapter import ElasticsearchAdapter


def test_moved_operator_updates_the_policy_that_keeps_it_from_the_nodes(monkeypatch):
    monkeypatch.setenv("POD_NAMESPACE", "default")
    with open_scenario(ElasticsearchAdapter) as scenario:
        api = scenario.kubernetes.api

        def admitted():
            (policy,) = api.all(NETWORK_POLICY)
            peers = at(policy, "spec", "ingress", 0, "from")
            return [peer["namespaceSelector"] for peer in peers if "namespaceSelector" in peer]

        def only(namespace):
            return [{"matchLabels": {"kubernetes.io/metadata.name": namespace}}]

        def nodes():
            return {pod["metadata"]["uid"] for pod in api.all(POD) if pod["metadata"]["name"].startswith("db-es-")}

        scenario.user.edit({"spec": {"networkPolicy": {}}})
        scenario.user.submit()
        scenario.settle()
        assert admitted() == only("default")
        before = nodes()
        send = Client.send
        dropped = []

        async def send_through_policy(client, method, path, *args, **options):
            if admitted() != only("triad-system"):
                dropped.append(path)
                raise Unreachable(path)
            return await send(client, method, path, *args, **options)

        monkeypatch.setenv("POD_NAMESPACE", "triad-system")
        monkeypatch.setattr(Client, "send", send_through_policy)
        assert scenario.wait(120, lambda: admitted() == only("triad-system"))
        scenario.settle()
        assert dropped
        assert nodes() == before != set()
