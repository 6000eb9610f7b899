"""The members of a rehearsal's copy are not replaced."""

import pytest
from msgspec.structs import replace

from common.workload.rehearsal_copy import REHEARSAL_UID, copy_name
from etcd_operator.membership.observation import DataFault
from tests.support.etcd.observations import cluster, next_actions, reasons
from tests.unit.etcd_operator.membership.test_remediation import corrupt, ending


@pytest.mark.parametrize(
    "observed", [corrupt(0x101), ending({"b": DataFault.BROKEN}), cluster("abc", down="b", lost="b")]
)
def test_damage_is_reported_instead_of_repaired(observed):
    assert next_actions(observed) == ["RemoveMember db-1"]
    copy = replace(observed, meta=replace(observed.meta, name=copy_name("u"), annotations={REHEARSAL_UID: "u"}))
    assert next_actions(copy) == []
    assert "CopyDamaged" in reasons(copy)
