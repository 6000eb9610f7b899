"""What stays. The cluster `old` was lost, and `new` was restored from its last backup."""

import pytest
from msgspec.structs import replace

from common.features.backups.coverage import Coverage, Part
from common.features.backups.formats.listing import CORRUPT, PARTIAL
from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage.decision import Intent
from common.features.backups.lineage.model import Branch
from common.features.backups.pruning.rules import PruneRequest, Usage, plan_pruning
from common.features.backups.pruning.survey import Item, SharedFiles, Survey
from common.text import epoch
from tests.support.lineage import records
from tests.support.lineage.records import at, branch, holding, owner

DELETED = "deleted"


def backup(uid, hour, **fields):
    return records.backup(uid, hour, key=f"{uid}-{hour}", **fields)


def covering(*names, scope="*"):
    return Coverage(parts=tuple(map(Part, names)), scope=(scope,))


OLD = (backup("old", 1), backup("old", 2))
RESTORE = branch("new", 3, "old", 2)
NEW = backup("new", 4)


def plan(*contents, sites=None, items=(), shared=(), usage=None, **request):
    inventory = holding(*contents)
    snapshots = [one for one in inventory.backups if one.key and one.key not in {item.key for item in items}]
    own = [Item(kind="snapshot", key=one.key, owner=one.writer, written=one.taken) for one in snapshots]
    ran_in = {one.owner_uid: ["here"] for one in inventory.backups} | (sites or {})
    site_records = tuple(Branch(owner=owner(uid), site=site) for uid, names in ran_in.items() for site in names)
    survey = Survey(inventory=inventory, items=(*own, *items), shared=shared, records=site_records, site="here")
    defaults = {"uid": "new", "is_scheduled": True, "quiet_since": epoch(at(23))}
    asked = PruneRequest(**defaults | request)
    return plan_pruning(survey, Usage(**{"living": {asked.uid: "db"}} | (usage or {})), asked)


def verdicts(*contents, **options):
    return {one.item.key: DELETED if one.delete else one.reason for one in plan(*contents, **options).verdicts}


def deleted(*contents, **options):
    return [item.key for item in plan(*contents, **options).deleted]


def test_a_replaced_predecessor_is_deleted_oldest_first():
    found = verdicts(NEW, *reversed(OLD), RESTORE, backup("new", 5))
    exists = "It belongs to db, which exists"
    assert list(found.items()) == [("old-1", DELETED), ("old-2", DELETED), ("new-4", exists), ("new-5", exists)]


def test_a_cluster_of_any_namespace_and_application_keeps_its_backups():
    assert deleted(*OLD, RESTORE, NEW, usage={"living": {"new": "db", "old": "other"}}, abandoned=("old",)) == []


def test_a_recreated_resource_keeps_the_backups_of_its_former_uid():
    former = Branch(owner=owner("new"), former_uids=("old",))
    assert deleted(*OLD, former, NEW, abandoned=("old",)) == []
    assert deleted(backup("old", 1, cluster_id="a1"), backup("new", 4, cluster_id="a1"), abandoned=("old",)) == []


@pytest.mark.parametrize("own", [(), (replace(NEW, state=CORRUPT),), (replace(NEW, safety=True),)])
def test_nothing_is_deleted_until_the_living_cluster_has_a_backup_here(own):
    earlier = (backup("first", 0), branch("old", 1, "first", 0))
    elsewhere = {"s3://other": holding(NEW, RESTORE)}
    found = verdicts(*earlier, *OLD, RESTORE, *own, abandoned=("old",), other_destinations=elsewhere)
    assert {found[key] for key in ("first-0", "old-1", "old-2")} == {
        "db has no complete backup here yet, and may need it"
    }


def test_an_ancestor_stays_until_the_successor_covers_it():
    old = [replace(one, coverage=covering("orders", "customers")) for one in OLD]
    hourly = backup("new", 4, coverage=covering("orders", scope="orders*"))
    found = verdicts(*old, RESTORE, hourly)
    assert (found["old-1"], found["old-2"][:19]) == (DELETED, "A recovery needs it")
    assert deleted(*old, RESTORE, hourly, abandoned=("old",)) == ["old-1"]
    nightly = backup("new", 5, coverage=covering("orders", "customers"))
    assert deleted(*old, RESTORE, hourly, nightly) == ["old-1", "old-2"]


def test_a_backup_in_another_destination_replaces_nothing_here():
    old = backup("old", 2, coverage=covering("orders", "customers"))
    hourly = backup("new", 4, coverage=covering("orders", scope="orders*"))
    nightly = holding(RESTORE, backup("new", 5, coverage=covering("orders", "customers")))
    assert deleted(old, RESTORE, hourly, other_destinations={"s3://nightly": nightly}) == []


def test_a_partial_snapshot_stays_while_it_may_have_the_last_copy_of_an_index():
    partial = backup("old", 2, state=PARTIAL, coverage=Coverage(uncertain=("orders", "customers")))
    assert deleted(partial, RESTORE, backup("new", 4, coverage=covering("orders", scope="orders*"))) == []
    assert deleted(partial, RESTORE, backup("new", 4, coverage=covering("orders"))) == []
    assert deleted(partial, RESTORE, backup("new", 4, coverage=covering("orders", "customers"))) == ["old-2"]


@pytest.mark.parametrize("sites", [[], ["there"], ["here", "there"]])
def test_a_cluster_that_may_run_elsewhere_stays_until_it_is_abandoned(sites):
    found = verdicts(*OLD, RESTORE, NEW, sites={"old": sites})
    assert found["old-1"].startswith("Its cluster may run in another Kubernetes cluster")
    assert found["old-1"].endswith("--abandon old")
    assert deleted(*OLD, RESTORE, NEW, sites={"old": sites}, abandoned=("old",)) == ["old-1", "old-2"]


def test_a_recent_write_keeps_all_backups_even_of_an_abandoned_cluster():
    recent = {"quiet_since": epoch(at(1)), "abandoned": ("old",)}
    assert at(2) in verdicts(*OLD, RESTORE, NEW, **recent)["old-1"]
    elsewhere = {"s3://other": holding(backup("old", 9))}
    assert deleted(*OLD, RESTORE, NEW, quiet_since=epoch(at(8)), abandoned=("old",), other_destinations=elsewhere) == []


def test_an_original_that_went_on_after_the_restore_stays():
    assert verdicts(*OLD, RESTORE, NEW, backup("old", 5))["old-1"].startswith("No later cluster has its data")


def test_data_that_the_successor_did_not_get_stays():
    earlier_restore = branch("new", 3, "old", 1)
    assert verdicts(*OLD, earlier_restore, NEW)["old-2"].startswith("Its successor was restored from an older backup")
    idle = [replace(one, revision=7) for one in OLD]
    assert deleted(*idle, branch("new", 3, "old", 1, revision=7), NEW) == ["old-1", "old-2"]


def test_a_deleted_cluster_can_be_recovered_until_it_is_abandoned():
    gone = {"uid": "", "is_scheduled": False}
    found = verdicts(*OLD, RESTORE, NEW, backup("new", 5), **gone)
    assert [key for key, reason in found.items() if reason == DELETED] == ["old-1", "old-2"]
    assert found["new-4"] == "No later cluster has its data. If nobody will recover it, add --abandon new"
    assert deleted(*OLD, RESTORE, NEW, abandoned=("new",), **gone) == ["old-1", "old-2", "new-4"]


def test_a_namesake_in_another_namespace_may_be_about_to_recover():
    usage = {"namesakes": {"ns/db": "etcd/db in namespace ns"}}
    assert deleted(*OLD, uid="", abandoned=("old",), usage=usage) == []


def test_an_abandoned_branch_stays_while_the_living_clusters_recovery_would_restore_it():
    started_empty = replace(NEW, empty=True)
    assert deleted(*OLD, started_empty, abandoned=("old",)) == ["old-1"]
    assert deleted(*OLD, NEW, abandoned=("old",)) == ["old-1", "old-2"]


def test_a_backup_stays_if_the_choice_of_a_branch_leads_through_it():
    rival = (backup("rival", 6), branch("rival", 5, "other", 0))
    found = verdicts(*OLD, RESTORE, NEW, *rival, intent=Intent(chosen="old"))
    assert found["old-2"] == "A recovery would decide otherwise without it"
    assert deleted(*OLD, RESTORE, NEW, *rival) == ["old-1", "old-2"]


def test_a_user_of_the_destination_keeps_everything_and_a_reference_one_snapshot():
    shared = (SharedFiles(5, ()), SharedFiles(7, ("old-1",)), SharedFiles(11, ("old-1", "old-2")))
    blocked = plan(*OLD, RESTORE, NEW, shared=shared, usage={"users": ("A restore reads it",)})
    assert (blocked.deleted, blocked.shared_bytes) == ([], 0)
    named = plan(*OLD, RESTORE, NEW, shared=shared, usage={"references": {"old-2": "It is named"}})
    assert ([item.key for item in named.deleted], named.shared_bytes) == (["old-1"], 12)


def test_a_copy_keeps_what_its_source_has():
    originals = (replace(OLD[1], prefix="source", key="source/old-2"),)
    assert deleted(*OLD, RESTORE, NEW, originals=originals) == ["old-1"]


def test_a_backup_without_an_owner_stays():
    assert deleted(backup("", 1, owner=""), NEW, abandoned=("",)) == []


@pytest.mark.parametrize("protected", ["", "1-a", "old-2"])
def test_a_timeline_and_its_snapshots_stay_or_go_together(protected):
    old = [backup("old", hour, cluster_id="a1") for hour in (0, 1, 2)]
    timeline = Item(kind="timeline", key="1-a", owner=Owner(uid="", cluster_id="a1"), bases=("old-1", "old-2"))
    items = [timeline, Item(kind="snapshot", key="old-2", owner=old[2].writer)]
    items = [replace(item, protection="It is locked") if item.key == protected else item for item in items]
    expected = ["old-0"] if protected else ["1-a", "old-0", "old-1", "old-2"]
    assert deleted(*old, RESTORE, NEW, items=items) == expected


def test_an_abandoned_id_without_backups_is_reported():
    assert plan(*OLD, RESTORE, NEW, abandoned=("old", "typo")).unknown_ids == ("typo",)
