"""The deletion that recreates a StatefulSet."""

from common.control.objects.storage import (
    orphan_stateful_set,
)
from common.control.plan import Delete


def test_an_orphaned_stateful_set_keeps_its_preconditions_and_its_successor():
    successor = {"kind": "StatefulSet"}
    expected = Delete("apps/v1", "StatefulSet", "ns", "db", "u", "7", "Orphan", successor)
    assert orphan_stateful_set("ns", "db", "u", "7", successor) == expected
