"""The test of a promotion leaves no trace in the primary's backups, whatever happens to the test afterwards."""

import pytest

from common.keys import user_keys
from tests.conformance.etcd.test_lineage import lost, sites  # noqa: F401


@pytest.mark.parametrize("declared_by", ["annotation", "notifyPrimary"])
def test_primary_recovers_after_a_test_whose_edits_were_reverted(lost, declared_by):  # noqa: F811
    def declare(is_test):
        if declared_by == "annotation":
            lost.user.annotate(user_keys.COPY_OF, "primary" if is_test else None)
        else:
            lost.user.edit({"spec": {"standby": {"notifyPrimary": False if is_test else None}}})

    storage = lost.adapter.jobs.storage
    before = list(storage.scan("east/"))
    written = set(lost.adapter.acknowledged)
    if declared_by == "annotation":
        declare(True)
    lost.apply("west", follows="east")
    lost.expect_condition("Standby")
    declare(True)
    lost.apply("west", follows="east", promote=True)
    lost.expect_condition("Available")
    declare(False)
    lost.apply("west", follows="east")
    lost.scenario.wait(120)
    assert [stored.key for stored in storage.scan("east/")] == [stored.key for stored in before]

    lost.delete(volumes=True)
    lost.adapter.acknowledged = written
    lost.apply("east")
    lost.serve()
    assert not lost.condition("Superseded")
