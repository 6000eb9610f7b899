"""An EtcdRestore of keys, from its resource to its Job and its status."""

import json

import msgspec
import pytest

from common.control.admission import Operation, OperationType
from common.control.plan import Delete
from common.features.backups.formats.result import MAX_MESSAGE_BYTES
from common.kube.resource import JOB
from common.resources.crd import object_schema
from common.resources.decode import decode_spec
from etcd_operator.api import v1, v1_restore
from etcd_operator.api.v1_keys import KeyGroup
from etcd_operator.keys.jobs.restore import parser
from etcd_operator.keys.jobs.tally import Tally
from etcd_operator.keys.result import WORDING, KeysResult
from etcd_operator.operations.observe import cached_gate
from etcd_operator.restore.jobs.select import MAX_WARNING_BYTES
from etcd_operator.restore.observation import SKIP_SAFETY_SNAPSHOT
from etcd_operator.restore.observe import pending_requests
from etcd_operator.restore.result import RestoreResult
from tests.support.etcd.resources import CLUSTER, Cluster, kinds, made

SOURCE = {"destination": {"bucket": "backups"}, "toRevision": 41}
KEYS = {"clusterName": "db", "prefixes": ["/orders/$(HOME)"]}
HIBERNATION = Operation(OperationType.HIBERNATE, "hibernation")
RECREATED = KeyGroup(outcome="Recreate", count=3, first="/orders/1", last="/orders/3")


@pytest.fixture
def there(monkeypatch):
    monkeypatch.setattr("etcd_operator.operations.observe._is_being_created", lambda *_: False)
    cluster = Cluster()
    cluster.db = cluster.add(v1.KIND, "db", CLUSTER)
    return cluster


def request(there, name="back", **keys):
    return there.add(v1_restore.KIND, name, {"source": SOURCE, "keys": KEYS | keys})


def options_of(job):
    return parser().parse_args(job["spec"]["template"]["spec"]["containers"][0]["args"][2:])


async def finish(there, result, over="Complete"):
    key = request(there)
    job = made(await there.plan(key), "Job")
    there.ran(job, msgspec.json.encode(result).decode(), over=over)
    return await there.report(key)


async def test_job_gets_the_keys_as_text_and_the_journal_that_the_status_names(there):
    key = request(there)
    plan = await there.plan(key)
    there.ran(made(plan, "Job"), over="")

    options = options_of(made(plan, "Job"))
    assert (options.keys.prefixes, options.to_revision) == (KEYS["prefixes"], 41)
    assert "$" not in json.dumps(made(plan, "Job"))
    assert options.journal == (await there.report(key))["undoKey"]
    assert options.journal.startswith("default/db/before-restore-")


async def test_preview_has_no_journal(there):
    plan = await there.plan(request(there, preview=True))

    assert (options_of(made(plan, "Job")).journal, plan.status.get("undoKey")) == ("", None)


async def test_cluster_never_stops_for_it_but_does_not_hibernate_meanwhile(there):
    plan = await there.plan(request(there))
    assert pending_requests(there.db, there.world.resource(there.db), there.world, (), {}) == []

    there.ran(made(plan, "Job"), over="")

    assert cached_gate(there.db, there.world).blocker(HIBERNATION).description == "restore back"


async def test_it_waits_for_a_paused_cluster(there):
    there.add(v1.KIND, "other", CLUSTER | {"paused": True})

    plan = await there.plan(request(there, clusterName="other"))

    assert (kinds(plan), plan.status["phase"]) == ([], "Pending")
    assert "spec.paused" in plan.status["message"]


async def pause_during(there, key):
    """Return the status after the Job has been deleted, and the Job."""
    job = made(await there.plan(key), "Job")
    there.ran(job, over="")
    there.add(v1.KIND, "db", CLUSTER | {"paused": True})

    (step,) = (await there.plan(key)).steps
    assert (type(step.action), step.action.name) == (Delete, job["metadata"]["name"])
    assert (await there.report(key))["phase"] == "Stopping"
    there.world.store(JOB).discard("default", step.action.name)
    return await there.report(key), job


@pytest.mark.parametrize("preview", [False, True])
async def test_pause_stops_the_job_and_another_continues_afterwards(there, preview):
    key = request(there, preview=preview)

    status, job = await pause_during(there, key)

    assert (status["phase"], kinds(await there.plan(key))) == ("Pending", [])
    assert "spec.paused" in status["message"]
    there.add(v1.KIND, "db", CLUSTER)
    assert made(await there.plan(key), "Job") == job


@pytest.mark.parametrize("preview", [False, True])
async def test_hibernation_does_not_overtake_a_restore_that_a_pause_has_interrupted(there, preview):
    await pause_during(there, request(there, preview=preview))
    there.add(v1.KIND, "db", CLUSTER)

    blocker = cached_gate(there.db, there.world).blocker(HIBERNATION)

    assert (blocker and blocker.description) == (None if preview else "restore back")


async def test_restore_whose_job_was_refused_delays_no_hibernation(there):
    status = await there.report(request(there))

    assert (status.get("undoKey"), cached_gate(there.db, there.world).blocker(HIBERNATION)) == (None, None)


async def test_restore_without_a_journal_never_starts_over(there):
    key = request(there)
    there.world.resource(key).metadata.annotations[SKIP_SAFETY_SNAPSHOT] = "true"

    status, job = await pause_during(there, key)

    assert (status["phase"], job["spec"]["backoffLimit"]) == ("Failed", 0)
    assert "Restore the keys again" in status["message"]


@pytest.mark.parametrize(("keys", "whole"), [("a", "b"), ("b", "a")])
async def test_restores_of_both_types_run_in_their_order(there, keys, whole):
    resources = {
        keys: request(there, keys),
        whole: there.add(v1_restore.KIND, whole, {"clusterName": "db", "source": SOURCE}),
    }

    assert kinds(await there.plan(resources["a"])) == ["Job"]
    second = await there.plan(resources["b"])
    assert (kinds(second), second.status["message"]) == ([], "Waiting for EtcdRestore a to finish")


async def test_status_has_the_outcomes(there):
    result = KeysResult(key="k", revision=41, revision_before=50, revision_after=51, groups=(RECREATED,))

    status = await finish(there, RestoreResult(keys=result))

    assert (status["phase"], status["message"]) == ("Succeeded", "3 keys recreated. From k at revision 41")
    assert (status["keys"], status["revisionAfter"]) == ([msgspec.to_builtins(RECREATED)], 51)
    assert status["undoKey"]


async def test_restore_that_wrote_nothing_has_nothing_to_undo(there):
    assert "undoKey" not in await finish(there, RestoreResult(keys=KeysResult(key="k")))


async def test_failed_restore_can_be_undone(there):
    status = await finish(there, RestoreResult(reason="QuotaTooSmall", message="No room"), "Failed")

    assert (status["phase"], status["message"]) == ("Failed", "QuotaTooSmall: No room")
    assert status["undoKey"]


async def test_restore_that_failed_before_its_first_write_has_nothing_to_undo(there):
    assert "undoKey" not in await finish(there, RestoreResult(reason="ChainBroken", wrote_nothing=True), "Failed")


async def test_value_that_etcd_refuses_is_a_failure(there):
    groups = (RECREATED, KeyGroup(outcome="SkipTooLarge", count=1, first="/large", last="/large"))

    status = await finish(there, RestoreResult(keys=KeysResult(key="k", groups=groups)))

    assert status["phase"] == "Failed"
    assert "Raise spec.etcd.maxRequest" in status["message"]


def test_crd_forbids_an_edit_of_the_keys():
    keys = object_schema(v1_restore.KIND)["properties"]["spec"]["properties"]["keys"]

    assert "self == oldSelf" in [rule["rule"] for rule in keys.get("x-kubernetes-validations", ())]


def test_largest_result_fits_in_a_termination_message():
    tally = Tally()
    for outcome in WORDING:
        tally.add(b"\xff" * 500, outcome)
    numbers = dict.fromkeys(("revision", "revision_before", "revision_after"), 2**62)
    result = KeysResult(key="k" * 500, warning="w" * MAX_WARNING_BYTES, groups=tally.groups(), **numbers)

    assert len(msgspec.json.encode(RestoreResult(keys=result))) < MAX_MESSAGE_BYTES


@pytest.mark.parametrize(
    ("spec", "remedy"),
    [
        ({"source": SOURCE}, "set either clusterName"),
        ({"clusterName": "db", "source": SOURCE, "keys": KEYS}, "set either clusterName"),
        ({"keys": KEYS}, "set source.toRevision"),
        ({"source": SOURCE, "keys": {"clusterName": "db"}}, "set prefixes, names or allKeys"),
        ({"source": SOURCE, "keys": KEYS | {"prefixes": [""]}}, "prefixes"),
        ({"source": SOURCE, "keys": KEYS | {"undo": True}}, "remove all fields"),
        ({"source": SOURCE, "keys": {"clusterName": "db", "undo": True}}, "status.undoKey"),
        ({"source": SOURCE, "keys": KEYS, "template": CLUSTER}, "remove template"),
    ],
)
def test_mistake_is_rejected_with_its_remedy(spec, remedy):
    decoded, problem = decode_spec(v1_restore.KIND, spec)

    assert decoded is None
    assert remedy in problem.message
