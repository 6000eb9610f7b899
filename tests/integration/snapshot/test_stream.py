"""What the streamer stores, and how it resumes after failures."""

from __future__ import annotations

import os
import signal
import time

from aetcd import rpc

from etcd_operator.stream.jobs.streamer.transfer import BUSY_AFTER_SECONDS
from tests.integration.snapshot.streaming import Rig, rig
from tests.support.certificates import CLIENT, SERVER, ca, certificate, secret_data, write_secret
from tests.support.etcd.ensemble import Ensemble
from tests.support.ports import free_port
from tests.support.s3_fixtures import versitygw_only
from tests.support.versions import ETCD, etcd_release
from tests.support.waiting import eventually

__all__ = ["rig"]
pytestmark = versitygw_only


def test_revisions_are_stored_whole_with_their_times_and_leases_across_a_kill_and_a_termination(rig: Rig) -> None:
    rig.start_etcd()
    streamer = rig.streamer()
    timeline = streamer.wait_until_recoverable(1).timeline
    lease = rpc.LeaseStub(rig.channel).LeaseGrant(rpc.LeaseGrantRequest(TTL=3000)).ID
    before = time.time() * 1000
    rig.write((b"b", b"1"), (b"a", b"2"), lease=lease)
    after = time.time() * 1000
    streamer.wait_until_recoverable(rig.write((b"a", None), (b"\0", b"")))
    leased = rig.stored(timeline)[0]
    assert [(event.lease, event.lease_ttl) for event in leased.events] == [(lease, 3000)] * 2
    assert 0 < leased.not_before <= after
    assert leased.observed >= before

    files = rig.s3.files()
    idle_since = streamer.report().windows[-1].last_time
    report = streamer.wait_for(lambda report: report.windows[-1].last_time > idle_since)
    assert (rig.s3.files(), report.lag_revisions, report.windows[-1].last_revision) == (files, 0, 3)
    assert b"triad_etcd_stream_stored_revision 3.0" in streamer.get("/metrics")

    streamer.stop()
    missed = rig.write((b"while", b"down"))
    streamer.start("--flush-interval=2")
    streamer.wait_until_recoverable(missed)
    rig.fill(20)
    streamer.stop(signal.SIGTERM)
    rig.assert_stored(timeline, 1)
    assert rig.stored(timeline)[missed - 2].not_before == 0


def test_the_last_writes_are_stored_if_the_streamer_stops_after_the_members(rig: Rig) -> None:
    """This is the order of a hibernation."""
    rig.start_etcd()
    streamer = rig.streamer(flush_interval=5)
    timeline = streamer.wait_until_recoverable(1).timeline
    rig.fill(200)
    time.sleep(2)  # the watch delivers them, and the flush interval has not ended
    rig.etcd.stop(signal.SIGTERM)
    streamer.stop(signal.SIGTERM)
    rig.assert_stored(timeline, 1)


def test_an_outage_of_s3_with_large_values_loses_nothing_and_needs_little_memory(rig: Rig) -> None:
    rig.start_etcd()
    relay, url = rig.relay(rig.s3.url)
    streamer = rig.streamer(s3_endpoint=url, max_replay=40, merge_interval=1)
    timeline = streamer.wait_until_recoverable(1).timeline
    at_rest = streamer.peak_memory()
    relay.disconnect()
    value = os.urandom(1_400_000)
    rig.fill(50, value)
    report = streamer.wait_for(lambda report: report.cluster_revision == 51 and not report.streaming)
    assert (report.reason, report.lag_revisions) == ("EndpointUnreachable", 50)
    relay.reconnect()
    streamer.wait_until_recoverable(51)
    eventually(lambda: len(rig.store.bases(timeline)) == 2, streamer.report, 60)
    assert streamer.peak_memory() - at_rest < 50 * len(value) / 2
    rig.assert_stored(timeline, 1)


def test_a_revision_that_is_cut_between_fragments_is_stored_only_as_a_whole(rig: Rig) -> None:
    rig.start_etcd(ETCD, "--max-request-bytes=100000")  # etcd adds 512 KiB for the size of a fragment
    keys = [b"long/%04d" % number + os.urandom(5000) for number in range(400)]
    for first in range(0, len(keys), 8):
        rig.write(*((key, b"") for key in keys[first : first + 8]))
    relay, url = rig.relay(rig.url)
    rig.etcd.stop(signal.SIGTERM)
    rig.etcd.start("--max-request-bytes=100000", f"--advertise-client-urls={url}")
    streamer = rig.streamer(url)
    timeline = streamer.wait_until_recoverable(rig.revision).timeline
    relay.cut_after(1_500_000)
    request = rpc.DeleteRangeRequest(key=b"long/", range_end=b"long0")
    deleted = rig.kv.DeleteRange(request, wait_for_ready=True, timeout=60).header.revision
    streamer.wait_until_recoverable(deleted)
    assert relay.cuts
    rig.assert_stored(timeline, deleted - 1, {deleted: [(key, None) for key in keys]})


def test_two_streamers_share_one_timeline_under_a_high_rate_of_writes(rig: Rig) -> None:
    rig.start_etcd()
    streamers = [rig.streamer(merge_interval=0.5), rig.streamer(merge_interval=0.7)]
    (timeline,) = {streamer.wait_until_recoverable(1).timeline for streamer in streamers}
    end = time.monotonic() + 3 * BUSY_AFTER_SECONDS
    while time.monotonic() < end:
        puts = {b"%d" % n: rig.kv.Put.future(rpc.PutRequest(key=b"%d" % n, value=b"x")) for n in range(200)}
        rig.history |= {put.result().header.revision: [(key, b"x")] for key, put in puts.items()}
    streamers[0].stop()
    streamers[1].wait_until_recoverable(rig.fill(5))
    eventually(lambda: not list(rig.store.list_segments(timeline, merged=False)), streamers[1].report, 60)
    assert rig.store.timeline_ids() == [timeline]
    rig.assert_stored(timeline, 1)


def test_the_stream_moves_to_another_member_when_its_own_fails(rig: Rig) -> None:
    cluster = Ensemble(rig.folder, etcd_release("etcd-3.5.35"))
    try:
        cluster.start()
        for _ in range(2):
            address = cluster.start()
            learner = next(line for line in cluster.ctl("member", "list").splitlines() if f"//{address}:" in line)
            cluster.ctl("member", "promote", learner.partition(",")[0])
        streamer = rig.streamer([cluster.url(address) for address in cluster.members])
        timeline = streamer.wait_until_recoverable(1).timeline
        sessions = [line for line in streamer.log.read_text().splitlines() if '"Streaming"' in line]
        watched = next(address for address in cluster.members if cluster.url(address) in sessions[-1])
        rig.connect(cluster.url(next(address for address in cluster.members if address != watched)))
        rig.fill(5)
        cluster.members[watched].stop()
        rig.kv.Range(rpc.RangeRequest(key=b"a"), timeout=60)
        streamer.wait_until_recoverable(rig.fill(5))
        rig.assert_stored(timeline, 1)
    finally:
        cluster.stop()


def test_changed_credentials_are_picked_up_and_a_change_of_users_gets_a_snapshot(rig: Rig) -> None:
    cluster = Ensemble(rig.folder, etcd_release("etcd-3.7.3"))
    try:
        url = cluster.url(cluster.start())
        cluster.enable_auth("first")
        keys = rig.folder / "rotating"
        password = rig.folder / "password"
        keys.mkdir()
        password.write_text("first")
        streamer = rig.streamer(url, credentials=keys, password_file=password)
        streamer.wait_for(lambda report: report.reason == "CredentialsMissing")
        for file in rig.s3.keys.iterdir():
            (keys / file.name).write_bytes(file.read_bytes())
        timeline = streamer.wait_until_recoverable(1).timeline

        cluster.ctl("user", "add", "app", "--new-user-password=app")
        eventually(lambda: len({base.auth for base in rig.store.bases(timeline)}) == 2, streamer.report, 60)
        cluster.ctl("auth", "disable")
        cluster.password = ""
        cluster.ctl("user", "delete", "root")
        cluster.enable_auth("second")
        streamer.wait_for(lambda report: report.reason == "EtcdRefused")
        password.write_text("second")
        cluster.ctl("put", "a", "1")
        assert streamer.wait_until_recoverable(2).timeline == timeline
    finally:
        cluster.stop()


def test_stream_continues_with_renewed_certificates_without_a_restart(rig: Rig) -> None:
    """The members restart with a new CA, so the streamer's earlier files no longer work in either direction."""
    tls = rig.folder / "tls"
    url = f"https://127.0.0.1:{free_port()}"
    tls.mkdir()

    def restart_with_new_certificates() -> None:
        rig.etcd.stop(signal.SIGTERM)
        authority = ca("etcd")
        leaf = certificate("root", authority, names=["etcd"], usages=(SERVER, CLIENT))
        write_secret(tls, secret_data(leaf, authority))
        rig.etcd.start(
            f"--listen-client-urls={rig.url},{url}",
            f"--advertise-client-urls={url}",
            f"--cert-file={tls}/tls.crt",
            f"--key-file={tls}/tls.key",
            f"--trusted-ca-file={tls}/ca.crt",
            "--client-cert-auth",
        )

    rig.start_etcd()
    restart_with_new_certificates()
    streamer = rig.streamer(url, tls=tls, tls_server_name="etcd")
    timeline = streamer.wait_until_recoverable(1).timeline
    streamer.wait_until_recoverable(rig.fill(3))

    restart_with_new_certificates()
    assert streamer.wait_until_recoverable(rig.fill(3)).timeline == timeline
    rig.assert_stored(timeline, 1)
