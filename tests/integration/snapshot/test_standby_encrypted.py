"""A standby of a primary whose continuous backup has client-side encryption."""

import shutil
from contextlib import ExitStack

import msgspec
import pytest

from etcd_operator.stream.report import Promotion
from tests.integration.snapshot.test_replay_histories import BUMP
from tests.integration.snapshot.test_standby import Primary
from tests.support.etcd.history import running
from tests.support.storages import age_key, secret_folder
from tests.support.streamer import PREFIX
from tests.support.versions import ETCD
from tests.support.waiting import eventually

pytestmark = [pytest.mark.timeout(300), pytest.mark.parametrize("s3", ["versitygw"], indirect=True)]


@pytest.fixture
def keys(tmp_path):
    secret_folder(tmp_path / "age", key__txt=age_key())
    return tmp_path / "age"


@pytest.fixture
def primary(tmp_path, s3, keys):
    with ExitStack() as stack:
        yield Primary(tmp_path, s3, ETCD, stack, keys)


def rotate(primary, keys):
    """Replace the primary's key, wait for a base that has the new one, and return that key."""
    store = primary.streamer.store
    (timeline,) = store.timeline_ids()
    previous = store.bases(timeline)[-1].manifest.recipients
    key = age_key()
    secret_folder(keys, **{previous[0]: (keys / "key.txt").read_text()}, next=key)
    (keys / "next").replace(keys / "key.txt")
    eventually(lambda: store.bases(timeline)[-1].manifest.recipients != previous, lambda: store.bases(timeline), 60)
    return key


def assert_promoted(primary, member, data):
    revision = data.restored_revision
    with running(member.promote(data)) as client:
        primary.history.assert_restored(client, primary.client.keys(revision), revision + BUMP)


def test_standby_follows_is_promoted_and_notifies_the_primary(primary, keys):
    primary.stream()
    current = primary.member("current", keys)
    assert current.wait_for(lambda report: report.fresh or report.reason).reason == ""
    empty = primary.member("empty", keys)
    empty.stop()
    shutil.rmtree(empty.volume / "standby", ignore_errors=True)
    data = current.reach(primary.write(20)).data
    assert data.key.endswith(".age")
    for member in (current, empty):
        assert_promoted(primary, member, data)

    promotion = Promotion(cluster="dr/db", timeline=data.replay.timeline, revision=7, time="2027-01-01T00:00:00Z")
    options = {"primary": data.replay.cluster_id, "promotion": msgspec.json.encode(promotion).decode()}
    assert current.restores.run("notify", {"prefix": PREFIX, **options}) == {}
    assert primary.streamer.wait_for(lambda report: report.promotion).promotion == promotion


def test_standby_reports_a_missing_key_and_catches_up_without_a_restart(primary, keys, tmp_path):
    def lacks_key(report):
        return report.reason == "EncryptionKeyMissing"

    revision = primary.stream()
    keyless = primary.member("keyless")
    assert "clientEncryption.secretName" in keyless.wait_for(lacks_key).message
    keyless.stop()

    own_keys = tmp_path / "standby-keys"
    member = primary.member("a", secret_folder(own_keys, key__txt=age_key()))
    assert member.wait_for(lacks_key).data is None
    secret_folder(own_keys, first=(keys / "key.txt").read_text())
    member.reach(revision)

    secret_folder(own_keys, second=rotate(primary, keys))
    revision = primary.write(10)
    member.reach(revision)

    rotate(primary, keys)  # the standby never gets this key
    unreadable = primary.write(10)
    assert revision <= member.wait_for(lacks_key).data.restored_revision < unreadable

    secret_folder(own_keys, fourth=rotate(primary, keys))
    assert_promoted(primary, member, member.reach(primary.write(10)).data)
