import pytest

from common.features.copies.creation import new_copy
from common.features.rehearsal.selectors import selector_of
from common.kube.resource import DISRUPTION_BUDGET, SERVICE

GENERATED = {"app": "etcd", "app.kubernetes.io/instance": "old"}
TEMPLATE = {
    "commonMetadata": {"labels": {"team": "shop"}},
    "nodeSets": [{"podTemplate": {"metadata": {"labels": {"tier": "data", "cost": "7"}}}}],
    "service": {"labels": {"public": "yes"}},
}


def service(**selector):
    return selector_of(SERVICE, "front", {"selector": selector})


@pytest.mark.parametrize(
    ("selectors", "hidden"),
    [
        ([service(tier="data", app="etcd")], ("tier",)),
        ([service(tier="data", team="shop")], ("team",)),
        ([service(tier="data"), service(tier="data", cost="7")], ("tier",)),
        ([service(tier="web"), service(public="yes")], ()),
        ([service(tier="data", **{"app.kubernetes.io/instance": "db"})], ()),
        ([selector_of(DISRUPTION_BUDGET, "all", {"selector": {"matchLabels": {"cost": "7"}}})], ("cost",)),
        ([selector_of(DISRUPTION_BUDGET, "all", {"selector": {}})], ()),
    ],
)
def test_only_labels_that_would_select_the_copy_are_hidden(selectors, hidden):
    copy = new_copy("db", TEMPLATE, GENERATED, selectors)
    assert (copy.hidden_labels, copy.blocker) == (hidden, "")


def test_a_service_that_selects_generated_labels_blocks_the_copy():
    assert new_copy("db", TEMPLATE, GENERATED, [service(app="etcd")]).blocker.startswith("Service front would send")
