"""`triad status` and `triad why` do not trust a status that no operator keeps up to date."""

import pytest

from common.cli.clusters import find_cluster
from common.cli.status.detail import describe
from common.cli.status.explain import explain
from common.cli.status.overview import overview
from tests.support.cli.fleet import StoredObjects, cluster, managed, operator

HIDDEN = ["deployments", "pods", "statefulsets"]


def answers(kind, *conditions, forbidden=(), **state):
    api = StoredObjects([managed(cluster(kind, "shop/db", *conditions)), *operator(kind, **state)])
    api.forbidden = [*HIDDEN, *forbidden]
    found = find_cluster(api, "shop", "db")
    listed = overview(api, "shop")
    return [listed["items"][0] | {"forbidden": listed["forbidden"]}, describe(api, found), explain(api, found)]


@pytest.mark.parametrize("kind", ["etcd", "es", "prometheus"])
@pytest.mark.parametrize("down", [{"renewed": "1m"}, {"namespaces": "another"}])
def test_a_ready_cluster_is_stale_while_its_operator_is_down(kind, down):
    assert {answer["state"] for answer in answers(kind)} == {"Ready"}
    for answer in answers(kind, **down):
        assert (answer["state"], answer["settled"], answer["blockers"][0]["reason"]) == ("Stale", False, "OperatorDown")


def test_an_outage_of_the_cluster_still_comes_first():
    for answer in answers("etcd", "Available=False NoQuorum", renewed="1m"):
        assert (answer["state"], answer["blockers"][-1]["reason"]) == ("Unavailable", "OperatorDown")


def test_a_lease_that_may_not_be_read_is_reported():
    for answer in answers("etcd", forbidden=["leases"]):
        assert "leases.coordination.k8s.io" in answer["forbidden"]
