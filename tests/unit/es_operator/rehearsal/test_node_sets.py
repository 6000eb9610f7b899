"""A smaller copy still has every role, and room for all of the data."""

import pytest

from tests.support.es.observations import node_set, spec_of
from tests.support.es.rehearsal import copy_of

MASTERS = node_set("masters", 3, roles=["master"])
HOT = node_set("hot", 4, roles=["data_hot", "data_content"], zones=["a", "b"], storage={"size": "100Mi"})
WARM = node_set("warm", 2, roles=["data_warm"], storage={"size": "400Mi"})
AWARENESS = {"cluster.routing.allocation.awareness.attributes": "zone"}
TIERS = spec_of(MASTERS, HOT, WARM, config=AWARENESS)


def layout(copy):
    return {one["name"]: (one["count"], one["storage"]["size"]) for one in copy["nodeSets"]}


@pytest.mark.parametrize(
    ("members", "expected"),
    [
        (1, {"hot": (1, "1200Mi")}),
        (2, {"hot": (2, "600Mi")}),
        (3, {"masters": (1, "10Gi"), "hot": (1, "600Mi"), "warm": (1, "600Mi")}),
        (5, {"masters": (1, "10Gi"), "hot": (2, "300Mi"), "warm": (2, "300Mi")}),
    ],
)
def test_fewer_nodes_share_the_capacity_without_zones(members, expected):
    copy, unchecked = copy_of(TIERS, members=members)
    assert layout(copy) == expected
    assert not copy["config"]
    assert not any(one["zones"] for one in copy["nodeSets"])
    assert ("masters" in unchecked) == (members < 3)


def test_full_copy_keeps_its_placement_and_gets_grown_volumes():
    copy, _ = copy_of(TIERS, members=9, grown_bytes={"hot": 150 << 20})
    assert layout(copy) == {"masters": (3, "10Gi"), "hot": (4, "150Mi"), "warm": (2, "400Mi")}
    assert (copy["config"], copy["nodeSets"][1]["zones"]) == (AWARENESS, ["a", "b"])


@pytest.mark.parametrize("members", [1, 3, 9])
def test_edit_of_the_layout_that_does_not_fit_is_reported_and_its_other_fields_apply(members):
    edited = spec_of(MASTERS, HOT | {"count": 8, "heap": "1g"}, WARM)
    copy, unchecked = copy_of(TIERS, edited, members=members)
    assert layout(copy) == layout(copy_of(TIERS, members=members)[0])
    assert "1g" in [one.get("heap") for one in copy["nodeSets"]]
    assert "need more members" in unchecked
