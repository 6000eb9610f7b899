"""Selected keys go from a real backup into a real etcd. KEY_SEEDS=5-20 or KEY_SEEDS=7 selects other seeds."""

import json
import math
import os
import random
import threading

import pytest
from aetcd import rpc

from common.storage.failure import Failure
from etcd_operator.keys.jobs import progress
from etcd_operator.keys.jobs.live import LiveKeys
from etcd_operator.keys.selection import to_text
from tests.support.etcd.history import RandomHistory
from tests.support.etcd.key_jobs import BackedUpEtcd, counts
from tests.support.storages import age_key, encrypted, s3_destination, secret_folder, stored_keys, volume
from tests.support.streamer import PREFIX
from tests.support.versions import etcd_release
from tests.support.waiting import eventually

_BOUNDS = [int(bound) for bound in os.environ.get("KEY_SEEDS", "0-1").split("-")]
MODULES = ("etcd-3.6.16", "etcd-3.5.35", "etcd-3.7.3")
ORDERS = {b"/orders/%04d" % number: b"order-%d" % number for number in range(300)}


@pytest.fixture
def db(tmp_path):
    with BackedUpEtcd(tmp_path, volume(tmp_path / "backups")) as backed_up:
        yield backed_up.start()


def lose_orders(db, orders=ORDERS):
    """Return the source from before the accident."""
    db.put_all(orders)
    good = db.recorded()
    db.delete_prefix(b"/orders/")
    return {"to-revision": good}


def before_each_commit(monkeypatch, action):
    commit = LiveKeys.commit

    def interleaved(self, changes):
        action(changes)
        return commit(self, changes)

    monkeypatch.setattr(LiveKeys, "commit", interleaved)


class LastingHistory(RandomHistory):
    """Its leases end only when they are revoked, so that the model knows when."""

    def _grant(self, ttl=0):
        return super()._grant(600)


def modelled(stored, live, leases, keys):
    """Return the keyspace after a restore that no client disturbs."""
    into = keys.get("intoPrefix", "").encode()

    def is_selected(key):
        return any(to_text(key).startswith(prefix) for prefix in keys["prefixes"]) or to_text(key) in keys["names"]

    expected = dict(live)
    if keys["deleteNewer"]:
        newer = [
            key for key in live if key.startswith(into) and is_selected(own := key[len(into) :]) and own not in stored
        ]
        for key in newer:
            del expected[key]
    for key in filter(is_selected, stored):
        value, lease = stored[key]
        if lease and lease not in leases and not keys["includeExpired"]:
            continue
        if into + key not in live or (keys["overwrite"] and live[into + key][0] != value):
            expected[into + key] = (value, lease if lease in leases and not into else 0)
    return expected


@pytest.mark.parametrize("seed", range(_BOUNDS[0], _BOUNDS[-1] + 1))
def test_random_restores_and_their_undoing_agree_with_a_model(seed, tmp_path, monkeypatch):
    dice = random.Random(seed)
    module = etcd_release(MODULES[seed % len(MODULES)])
    concurrent = {}

    def disturb(changes):
        for change in changes:
            if racing and change.key not in concurrent and dice.random() < 0.15:
                if dice.random() < 0.7:
                    concurrent[change.key] = (dice.randbytes(12), 0)
                    db.client.put(change.key, concurrent[change.key][0])
                elif change.after is not None and db.delete(change.key).deleted:
                    concurrent[change.key] = None

    def with_concurrent(values):
        return {key: value for key, value in (values | concurrent).items() if value is not None}

    before_each_commit(monkeypatch, disturb)
    with BackedUpEtcd(tmp_path, volume(tmp_path / "backups"), module) as db:
        db.start()
        states = {}

        def write(history):
            for _ in range(3):
                history.write(40)
                states[db.recorded()] = db.values()

        write(LastingHistory(db.client, seed))
        earlier = db.save()
        write(LastingHistory(db.client, seed + 1000))  # only the abandoned timeline has these
        db.roll_back(earlier)
        history = LastingHistory(db.client, seed + 2000)
        write(history)
        outcomes = set()
        for _ in range(14):
            db.client.compact(db.client.put(b"compacted"))
            revision = dice.choice(list(states))
            keys = {
                "prefixes": [f"/{dice.randrange(8)}/", dice.choice(["/", "/3", r"/5/\xff\x001", "/none"])],
                "names": [to_text(key) for key in dice.sample(sorted(states[revision]), min(2, len(states[revision])))],
                **{flag: dice.random() < 0.5 for flag in ("overwrite", "deleteNewer", "includeExpired")},
                **({"intoPrefix": "/3/copy"} if dice.random() < 0.25 else {}),
            }
            live = db.values()
            expected = modelled(states[revision], live, db.client.lease_ids(), keys)
            concurrent.clear()
            racing = dice.random() < 0.7

            preview = db.restore({"to-revision": revision}, **keys, preview=True)
            assert db.values() == live
            differing = sum(live.get(key) != expected.get(key) for key in live.keys() | expected.keys())
            assert sum(counts(preview).get(write, 0) for write in ("Recreate", "Overwrite", "Delete")) == differing

            result = db.restore({"to-revision": revision}, **keys)
            assert db.values() == with_concurrent(expected), keys
            assert counts(result).get("SkipConflict", 0) == len(concurrent)
            outcomes |= counts(result).keys()

            racing = False
            if differing and dice.random() < 0.6:
                db.undo(result)
                assert db.values() == with_concurrent(live), keys
            history.write(15)
            db.recorded()
        assert outcomes >= {"Recreate", "Overwrite", "Delete", "SkipModified", "SkipNewer", "SkipConflict"}


def test_default_recreates_missing_keys_but_no_lock_of_an_ended_lease(db):
    session, ended = db.grant(), db.grant()
    db.client.put(b"/orders/registration", b"up", session)
    db.client.put(b"/orders/lock", b"held", ended)
    source = lose_orders(db)
    db.revoke(ended)
    db.client.put(b"/orders/0007", b"later")
    db.client.put(b"/orders/new", b"later")

    result = db.restore(source, prefixes=["/orders/"])

    assert counts(result) == {"Recreate": 300, "SkipModified": 1, "SkipNewer": 1, "SkipExpired": 1}
    later = {b"/orders/0007": b"later", b"/orders/new": b"later"}
    expected = {key: (value, 0) for key, value in (ORDERS | later).items()}
    assert db.values() == expected | {b"/orders/registration": (b"up", session)}
    assert counts(db.restore(source, names=["/orders/lock"], includeExpired=True)) == {"Recreate": 1}
    assert db.values()[b"/orders/lock"] == (b"held", 0)


def test_lease_that_ends_during_the_restore_costs_only_its_own_key(db, monkeypatch):
    leases = [db.grant()]
    db.client.put(b"/orders/0100-lock", b"held", leases[0])
    source = lose_orders(db)
    before_each_commit(monkeypatch, lambda _: leases and db.revoke(leases.pop()))

    assert counts(db.restore(source, prefixes=["/orders/"])) == {"Recreate": 300, "SkipExpired": 1}


def test_key_written_after_the_preview_is_neither_overwritten_nor_deleted(db):
    source = lose_orders(db)
    db.client.put(b"/orders/0001", b"bad")
    keys = {"prefixes": ["/orders/"], "overwrite": True, "deleteNewer": True}
    preview = db.restore(source, **keys, preview=True)
    db.put_all({b"/orders/0002": b"later", b"/orders/new": b"later"})

    result = db.restore(source, **keys, unchangedSince=preview.revision_before)

    assert counts(result) == {"Recreate": 298, "Overwrite": 1, "SkipConflict": 2}
    assert db.values()[b"/orders/0002"] == db.values()[b"/orders/new"] == (b"later", 0)


def test_undo_keeps_a_key_that_a_client_has_written_again_with_the_same_value(db):
    result = db.restore(lose_orders(db), prefixes=["/orders/"])
    db.client.put(b"/orders/0001", ORDERS[b"/orders/0001"])

    undone = db.undo(result)

    assert db.values().keys() == {b"/orders/0001"}
    db.undo(undone)
    assert db.values().keys() == ORDERS.keys()


def test_plain_snapshot_without_a_manifest_is_a_source(db):
    db.put_all(ORDERS)
    db.bucket.write("elsewhere/file.db", db.save().read_bytes())
    db.delete_prefix(b"/orders/")

    result = db.restore({"key": "elsewhere/file.db"}, prefixes=["/orders/00"], intoPrefix="/old")

    assert counts(result) == {"Recreate": 100}
    assert db.values() == {b"/old" + key: (value, 0) for key, value in list(ORDERS.items())[:100]}


def test_lower_limits_of_the_server_split_the_transactions(tmp_path):
    with BackedUpEtcd(tmp_path, volume(tmp_path / "backups")) as db:
        db.start()
        db.client.put(b"/orders/large", os.urandom(200_000))
        source = lose_orders(db, {key: os.urandom(9000) for key in ORDERS})
        db.etcd.stop()
        db.etcd.start("--max-txn-ops=20", "--max-request-bytes=100000")

        assert counts(db.restore(source, prefixes=["/orders/"])) == {"Recreate": 300, "SkipTooLarge": 1}


def test_large_values_are_compared_in_small_pages(db):
    source = lose_orders(db)
    for key in list(ORDERS)[:20]:
        db.client.put(key, bytes(1_400_000))

    assert counts(db.restore(source, prefixes=["/orders/"], preview=True)) == {"Recreate": 280, "SkipModified": 20}


def test_keys_that_might_fill_the_quota_are_refused_before_any_write(db):
    source = lose_orders(db, {key: os.urandom(9000) for key in ORDERS})

    with pytest.raises(Failure, match=r"Raise spec\.etcd\.quotaBackend") as refusal:
        db.restore(source | {"quota-bytes": 6 << 20}, prefixes=["/orders/"])

    assert refusal.value.reason == "QuotaTooSmall"
    assert db.values() == {}


def test_job_reports_that_it_has_failed_before_its_first_write(db):
    assert db.spawn(db.arguments({"to-revision": 999}, allKeys=True)).wait(60) == 2

    result = json.loads((db.folder / "message").read_text())
    assert (result["reason"], result["wroteNothing"]) == ("TargetNotRecoverable", True)


def test_each_kubernetes_object_gets_its_own_revision(db):
    result = db.restore(lose_orders(db, {key: b"k8s\0" + value for key, value in ORDERS.items()}), allKeys=True)

    assert len({key.mod_revision for key in db.client.keys().values()}) == counts(result)["Recreate"] == 300


def test_restore_continues_across_a_restart_of_the_member(db, monkeypatch):
    source = lose_orders(db)
    restart = threading.Timer(0.5, db.restart)

    def stop(changes):
        if changes[0].key == b"/orders/0128":
            db.etcd.stop(15)
            restart.start()

    before_each_commit(monkeypatch, stop)

    assert counts(db.restore(source, prefixes=["/orders/"])) == {"Recreate": 300}
    restart.join()
    assert db.values().keys() == ORDERS.keys()


def kill_before(db, monkeypatch, arguments, key, save_seconds):
    """Run an attempt until it would write a key."""

    def kill(changes):
        if key in [change.key for change in changes]:
            raise SystemExit

    with monkeypatch.context() as patch, pytest.raises(SystemExit):
        patch.setattr(progress, "SAVE_SECONDS", save_seconds)
        before_each_commit(patch, kill)
        db.run(arguments)


@pytest.mark.parametrize(
    ("save_seconds", "outcomes"), [(0, {"Recreate": 300}), (math.inf, {"Recreate": 299, "SkipConflict": 1})]
)
def test_resumed_restore_does_not_bring_back_what_a_client_has_deleted_since(db, monkeypatch, save_seconds, outcomes):
    arguments = db.arguments(lose_orders(db), prefixes=["/orders/"])
    kill_before(db, monkeypatch, arguments, b"/orders/0256", save_seconds)
    db.delete(b"/orders/0003")

    assert counts(db.run(arguments)) == outcomes
    assert db.values().keys() == ORDERS.keys() - {b"/orders/0003"}


def test_deletion_of_all_recreated_keys_outlasts_several_attempts(db, monkeypatch):
    arguments = db.arguments(lose_orders(db), prefixes=["/orders/"])
    kill_before(db, monkeypatch, arguments, b"/orders/0256", math.inf)
    db.delete_prefix(b"/orders/")
    save = progress.ProgressStore.save

    def save_and_die(store, saved):
        save(store, saved)
        raise SystemExit

    with monkeypatch.context() as patch, pytest.raises(SystemExit):
        patch.setattr(progress, "SAVE_SECONDS", 0)
        patch.setattr(progress.ProgressStore, "save", save_and_die)
        db.run(arguments)

    assert counts(db.run(arguments)) == {"Recreate": 44, "SkipConflict": 256}
    assert list(db.values()) == list(ORDERS)[256:]


def test_restore_is_not_resumed_after_etcd_has_compacted_a_possible_deletion(db, monkeypatch):
    arguments = db.arguments(lose_orders(db), prefixes=["/orders/"])
    kill_before(db, monkeypatch, arguments, b"/orders/0256", math.inf)
    db.client.compact(db.delete(b"/orders/0003").header.revision)
    before = db.values()

    with pytest.raises(Failure, match="Restore the keys again") as refusal:
        db.run(arguments)

    assert (refusal.value.reason, db.values()) == ("CannotResume", before)


def test_compaction_before_the_saved_progress_does_not_prevent_resuming(db, monkeypatch):
    arguments = db.arguments(lose_orders(db), prefixes=["/orders/"])
    kill_before(db, monkeypatch, arguments, b"/orders/0256", 0)
    db.client.compact(db.client.revision())
    db.client.put(b"other")

    assert counts(db.run(arguments)) == {"Recreate": 300}


def test_transaction_whose_response_is_lost_does_not_bring_back_a_deleted_key(db, monkeypatch):
    source = lose_orders(db)
    deletions = [b"/orders/0003"]
    create = rpc.KVStub.__init__

    def create_lossy(stub, channel):
        create(stub, channel)
        send = stub.Txn

        def lose_response(request, **options):
            response = send(request, **options)
            if deletions:
                db.delete(deletions.pop())
                db.etcd.stop(15)
                try:
                    return send(request, **options)  # raises the error of a broken connection
                finally:
                    db.restart()
            return response

        stub.Txn = lose_response

    monkeypatch.setattr(rpc.KVStub, "__init__", create_lossy)

    result = db.restore(source, prefixes=["/orders/"])

    assert db.values().keys() == ORDERS.keys() - {b"/orders/0003"}
    assert counts(result) == {"Recreate": 299, "SkipConflict": 1}


def test_journal_of_a_replaced_cluster_is_not_resumed(db):
    empty = db.save()
    arguments = db.arguments(lose_orders(db), prefixes=["/orders/"])
    db.run(arguments)
    db.bucket.delete(db.journal.replace("keys.jsonl.zst", "progress.json"))
    db.roll_back(empty)

    with pytest.raises(Failure, match="as after a full restore"):
        db.run([word if not word.startswith("--endpoint") else f"--endpoint={db.etcd.url}" for word in arguments])

    assert db.values() == {}


def test_damaged_journal_undoes_nothing(db):
    result = db.restore(lose_orders(db), prefixes=["/orders/"])
    db.bucket.write(db.journal, db.bucket.read(db.journal)[:-2])

    with pytest.raises(Failure, match="not an intact journal"):
        db.undo(result)

    assert db.values().keys() == ORDERS.keys()


def test_killed_job_resumes_from_an_encrypted_bucket_with_a_password_and_leaks_no_value(tmp_path, s3):
    destination = encrypted(s3_destination(s3), secret_folder(tmp_path / "age", **{"key.txt": age_key()}))
    orders = {b"/orders/%04d" % number: b"k8s\0secret-value" for number in range(3000)}
    with BackedUpEtcd(tmp_path, destination) as db:
        source = lose_orders(db.start(), orders)
        accident = db.recorded()
        db.streamer.stop()
        arguments = db.arguments(source, prefixes=["/orders/"])
        first = db.spawn(arguments)
        eventually(lambda: db.client.revision() > accident + 10)
        first.kill()
        first.wait()
        assert len(db.values()) < len(orders)
        db.etcd.ctl("user", "add", "root:password")
        db.etcd.ctl("auth", "enable")
        (tmp_path / "password").write_text("password")

        assert db.spawn([*arguments, f"--password-file={tmp_path / 'password'}"]).wait(120) == 0

        db.etcd.ctl("--user=root:password", "auth", "disable")
        message = (tmp_path / "message").read_text()
        group = {"outcome": "Recreate", "count": 3000, "first": "/orders/0000", "last": "/orders/2999"}
        assert json.loads(message)["keys"]["groups"] == [group]
        assert {key.version for key in db.client.keys().values()} == {1}
        assert db.values().keys() == orders.keys()
        assert "secret-value" not in message + (tmp_path / "job.log").read_text()
        written = [key for key in stored_keys(destination) if key.startswith(f"{PREFIX}/before-restore-")]
        assert [db.bucket.read(key)[:18] for key in written] == [b"age-encryption.org"] * 2
