"""Client-side encryption with a real etcd, against Debian's age."""

import os
import re
import subprocess
from contextlib import ExitStack
from pathlib import Path

import msgspec
import pytest

from common.storage.backends import open_storage
from common.storage.failure import Failure
from common.storage.streams.encryption import Keyring, encrypt
from deploy.local.releases import AGE
from etcd_operator.stream.jobs.format.chain import ChainBroken
from etcd_operator.stream.jobs.streamer.merge import merge_segments
from tests.integration.snapshot.streaming import Rig
from tests.support.job_programs import ROOT, Jobs
from tests.support.servers import Etcd
from tests.support.storages import age_key, encrypted, secret_folder, volume
from tests.support.waiting import eventually

CANARY = b"the-password-of-a-user"
CHUNK = 64 << 10


@pytest.fixture
def keys(tmp_path):
    return Path(secret_folder(tmp_path / "age", key__txt=age_key()))


@pytest.fixture
def rig(tmp_path, keys):
    with ExitStack() as cleanup:
        rig = Rig(tmp_path, encrypted(volume(tmp_path / "backups"), keys), cleanup)
        rig.start_etcd()
        rig.jobs = Jobs("etcd_operator", tmp_path, rig.s3)
        rig.files = tmp_path / "backups"
        yield rig


def snapshot(rig, **options):
    return rig.jobs.run("snapshot", endpoint=rig.url, owner_uid="uid-1", owner="default/db", **options)


def stored_snapshots(rig):
    return sorted(rig.files.glob("default/db/*.db.age"))


def age(*words, given):
    return subprocess.run([AGE.fetch() / "age", *words], input=given, capture_output=True, check=True).stdout


@pytest.mark.parametrize("size", [0, 1, CHUNK, CHUNK + 1, 9 * CHUNK])
def test_age_and_triad_read_each_other_s_files(keys, size):
    keyring = Keyring(str(keys))
    plain = os.urandom(size)
    ours = b"".join(encrypt([plain[:7], plain[7:]], keyring.recipients()))
    theirs = age("--recipient", *keyring.recipients(), given=plain)
    assert age("--decrypt", "--identity", keys / "key.txt", given=ours) == plain
    for sealed in (ours, theirs):
        assert b"".join(keyring.decrypt("x.age", [sealed])) == keyring.decrypt_bytes("x.age", sealed) == plain
        read = keyring.decrypt_ranges("x.age", lambda first, length, sealed=sealed: sealed[first : first + length])
        for first, length in ((0, 10), (CHUNK - 3, 6), (size // 2, size), (size, 5)):
            assert read(first, length) == plain[first : first + length]


def test_a_recovery_key_decrypts_although_the_cluster_has_only_its_public_half(keys, tmp_path):
    offline = secret_folder(tmp_path / "offline", key__txt=age_key())
    secret_folder(keys, recipients__txt=f"# in the safe\r\n{Keyring(offline).recipients()[0]}\r\n")
    sealed = b"".join(encrypt([CANARY], Keyring(str(keys)).recipients()))
    assert Keyring(offline).decrypt_bytes("x.age", sealed) == CANARY


def test_the_manual_s_commands_restore_a_snapshot_without_triad(rig, keys, tmp_path):
    revision = rig.write((b"secret", CANARY))
    rig.fill(20, os.urandom(100_000))
    assert snapshot(rig)["exit"] == 0
    (stored,) = stored_snapshots(rig)
    assert not any(CANARY in file.read_bytes() for file in rig.files.rglob("*") if file.is_file())

    (commands,) = re.findall(r"```sh\n(age --decrypt.*?)```", (ROOT / "docs/encryption.md").read_text(), re.DOTALL)
    work = Path(secret_folder(tmp_path / "work", key__txt=(keys / "key.txt").read_text()))
    path = f"{AGE.fetch()}:{rig.etcd.etcdutl.parent}:{os.environ['PATH']}"

    def follow(sealed):
        (work / "snapshot.db.age").write_bytes(sealed)
        return subprocess.run(["bash", "-ec", commands], cwd=work, env={"PATH": path}, capture_output=True).returncode

    whole = stored.read_bytes()
    assert follow(whole[:-1]) != 0
    assert not (work / "restored").exists()
    assert follow(whole) == 0
    (work / "restored").rename(work / "data")
    restored = Etcd(work)
    restored.start()
    try:
        assert CANARY.decode() in restored.ctl("get", "secret", f"--rev={revision}")
    finally:
        restored.stop()


def test_a_truncated_or_altered_snapshot_is_refused(rig):
    rig.fill(5, os.urandom(100_000))
    snapshot(rig)
    (stored,) = stored_snapshots(rig)
    whole = stored.read_bytes()
    key = stored.relative_to(rig.files).as_posix()
    assert rig.jobs.run("restore", "choose")["chosen"]["revision"] == rig.revision
    payload = whole.index(b"\n", whole.index(b"\n--- ") + 1) + 17
    for damaged in (
        whole[:-1],
        whole[: payload + 2 * (CHUNK + 16)],  # between two chunks, each of which is authentic
        whole[:200_000] + bytes([whole[200_000] ^ 1]) + whole[200_001:],
        whole + b"\0",
        whole[:50],
    ):
        stored.write_bytes(damaged)
        result = rig.jobs.run("restore", "choose", key=key)
        assert (result["exit"], result["reason"]) == (2, "ChecksumMismatch"), result


def test_rotation_keeps_older_snapshots_readable_and_a_missing_key_is_named(rig, keys):
    snapshot(rig, schedule="old")
    old = stored_snapshots(rig)[0].relative_to(rig.files).as_posix()
    (keys / "key.txt").rename(keys / "2026.txt")
    assert snapshot(rig)["reason"] == "EncryptionKeyMissing"
    secret_folder(keys, key__txt=age_key())
    snapshot(rig, schedule="new")
    assert [result for result, _ in rig.jobs.verify().values()] == ["OK", "OK"]

    (keys / "2026.txt").unlink()
    assert rig.jobs.run("restore", "choose")["exit"] == 0
    for jobs, remedy in ((rig.jobs, "add the key"), (rig.jobs.at(encrypted(rig.s3, "")), "set the destination's")):
        result = jobs.run("restore", "choose", key=old)
        assert (result["exit"], result["reason"]) == (2, "EncryptionKeyMissing")
        assert remedy in result["message"]

    secret_folder(keys, key__txt=age_key())
    assert rig.jobs.run("restore", "drill", folder=rig.folder)["reason"] == "EncryptionKeyMissing"


def test_a_damaged_key_is_reported_without_its_value(rig, keys):
    secret_folder(keys, key__txt=(damaged := age_key().strip()[:-1]))
    result = snapshot(rig)
    assert (result["exit"], result["reason"], list(rig.files.iterdir())) == (2, "EncryptionKeyInvalid", [])
    assert damaged[-30:] not in result["message"] + result["log"]


def test_a_stream_is_encrypted_and_gets_a_new_base_when_its_key_is_rotated(rig, keys):
    streamer = rig.streamer(merge_interval=1)
    start = streamer.wait_until_recoverable(1).stored_revision
    streamer.wait_until_recoverable(rig.fill(5, CANARY))
    (timeline,) = rig.store.timeline_ids()

    secret_folder(keys, previous__txt=(keys / "key.txt").read_text())
    secret_folder(keys, next=age_key())
    (keys / "next").rename(keys / "key.txt")
    rig.write((b"large", os.urandom(1 << 20)))
    eventually(
        lambda: len({base.manifest.recipients for base in rig.store.bases(timeline)}) == 2, streamer.log.read_text, 60
    )
    streamer.wait_until_recoverable(rig.fill(5, CANARY))
    eventually(lambda: list(rig.store.list_segments(timeline, merged=True)), streamer.log.read_text, 60)
    streamer.stop()

    assert rig.store.timeline_ids() == [timeline]
    rig.assert_stored(timeline, start)
    assert all(segment.key.endswith(".seg.age") for segment in rig.store.segments(timeline))
    assert not any(CANARY in file.read_bytes() for file in rig.files.rglob("*") if file.is_file())
    assert rig.jobs.run("restore", "choose", to_revision=start + 3)["chosen"]["replay"]["revision"] == start + 3


def test_a_stream_continues_on_a_new_timeline_if_its_key_is_replaced_and_loses_no_old_segment(rig, keys):
    streamer = rig.streamer()
    start = streamer.wait_until_recoverable(1).stored_revision
    streamer.wait_until_recoverable(rig.fill(5))
    streamer.stop()
    (first,) = rig.store.timeline_ids()
    old = (keys / "key.txt").read_text()
    history = dict(rig.history)

    secret_folder(keys, key__txt=age_key())
    streamer.start()
    streamer.wait_until_recoverable(rig.fill(2))
    assert [timeline.reason for timeline in rig.store.timelines()] == ["", "KeyRemoved"]
    with pytest.raises(Failure, match=r"^EncryptionKeyMissing"):
        rig.stored(first)

    merge_segments(rig.store, first, merge_segments(rig.store, first, 0, 0), 0)
    assert list(rig.store.list_segments(first, merged=False)) == []
    secret_folder(keys, old__txt=old)
    rig.assert_stored(first, start, history)


def test_an_idle_stream_becomes_restorable_again_if_its_key_is_replaced(rig, keys):
    streamer = rig.streamer()
    streamer.wait_until_recoverable(1)
    streamer.wait_until_recoverable(rig.fill(2))
    secret_folder(rig.folder / "next", key__txt=age_key())
    (rig.folder / "next/key.txt").rename(keys / "key.txt")
    eventually(
        lambda: rig.store.timeline_ids()[1:] and rig.store.bases(rig.store.timeline_ids()[1]),
        streamer.log.read_text,
        60,
    )
    assert rig.jobs.run("restore", "choose", to_latest=True)["chosen"]["replay"]["revision"] == rig.revision


@pytest.mark.parametrize("size", [10, 9 << 20])
def test_an_altered_segment_breaks_the_chain(rig, size):
    rig.etcd.stop()
    rig.etcd.start(f"--max-request-bytes={10 << 20}")
    streamer = rig.streamer()
    streamer.wait_until_recoverable(1)
    streamer.wait_until_recoverable(rig.write((b"k", os.urandom(size))))
    streamer.stop()
    (timeline,) = rig.store.timeline_ids()
    rig.assert_stored(timeline, rig.revision - 1)
    file = rig.files / list(rig.store.segments(timeline))[-1].key
    file.write_bytes(file.read_bytes()[:-1])
    with pytest.raises(ChainBroken, match="is truncated or altered"):
        rig.stored(timeline)


def test_an_unencrypted_manifest_has_no_new_field(rig):
    plain = rig.jobs.at(encrypted(rig.s3, ""))
    plain.run("snapshot", endpoint=rig.url, owner_uid="uid-1", owner="default/db")
    _, stored, manifest = open_storage(rig.s3).list_("default/db/")
    assert stored.key.endswith(".db")
    assert "recipients" not in msgspec.json.decode((rig.files / manifest.key).read_bytes())
    assert rig.jobs.run("restore", "choose")["chosen"]["key"] == stored.key
