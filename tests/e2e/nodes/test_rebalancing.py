"""Three etcd members on network volumes, two of which a drain leaves on one worker."""

from tests.e2e.nodes.scenarios import Scenarios, installed
from tests.e2e.nodes.test_etcd import SIZE, EtcdMembers


def test_a_member_returns_to_a_drained_worker(cluster, workers, namespace):
    etcd = EtcdMembers(cluster, namespace)

    def uids():
        return {pod["metadata"]["uid"] for pod in etcd.pods()}

    with installed(cluster, "etcd") as operator:
        etcd.create(size=SIZE, version="3.6.16", storage={"size": "1Gi", "storageClassName": "network"}, tls={})
        scenarios = Scenarios(workers, operator, etcd)
        workers.drain(workers.names()[0])
        workers.kubectl("uncordon", workers.names()[0])
        etcd.settle(SIZE, lambda: etcd.condition("Balanced").get("reason") == "NodeCrowded")
        pods = uids()
        members = etcd.member_ids()
        with scenarios.under_load("rebalancing"):
            etcd.edit(rebalancing="Move")
            etcd.settle(SIZE, lambda: set(scenarios.members_by_worker()) == set(workers.names()))
        etcd.settle(SIZE, lambda: not etcd.condition("Balanced"))
        assert (len(pods - uids()), etcd.member_ids()) == (1, members)
