"""What the operator reads from a member's metrics."""

from etcd_operator.membership.observe_metrics import MemberMetrics, parse_metrics

PAGE = b"""\
etcd_debugging_mvcc_current_revision 1.234567e+06
etcd_debugging_mvcc_watch_stream_total 0
etcd_network_peer_round_trip_time_seconds_bucket{To="c",le="+Inf"} 4
etcd_network_peer_round_trip_time_seconds_sum{To="b"} 0.002
etcd_network_peer_round_trip_time_seconds_sum{To="c"} 0
etcd_network_peer_sent_bytes_total{To="c"} 120
etcd_network_peer_sent_bytes_total{To="unknown"} 120
etcd_server_has_leader 1
etcd_server_id{server_id="a"} 1
etcd_server_proposals_applied_total 17
etcd_server_version{server_version="3.6.16"} 1
process_resident_memory_bytes 2.5e+07
"""


def test_peers_count_only_once_they_have_answered_or_received_data():
    assert parse_metrics(PAGE) == MemberMetrics(
        id=0xA,
        version="3.6.16",
        has_leader=True,
        applied_index=17,
        revision=1_234_567,
        resident_bytes=25_000_000,
        watch_streams=0,
        reached=frozenset({0xB}),
        sent_to=frozenset({0xC}),
    )


def test_unreported_watch_streams_are_unknown():
    assert parse_metrics(b"etcd_server_has_leader 0\n") == MemberMetrics(watch_streams=None)
