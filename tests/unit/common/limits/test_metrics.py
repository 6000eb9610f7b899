"""Selected samples from the metrics page of a pod."""

import pytest

from common.limits.metrics import MAX_SAMPLE_BYTES, MAX_SAMPLES, parse_samples, parse_values

PAGE = b"""\
up 1
# HELP sent_bytes Bytes by peer.
# TYPE sent_bytes counter
sent_bytes{to="a",note="with \\"} 7"} 1.5e+03
sent_bytes{to="b"} 0 1700000000000
sent_bytes_dropped 4
not_up 5
oldest -9.5"""


def test_only_samples_with_exactly_the_requested_names_are_returned():
    samples = parse_samples(PAGE, ["sent_bytes", "absent"])
    assert [(s.name, s.labels, s.value) for s in samples] == [
        ("sent_bytes", {"to": "a", "note": 'with "} 7'}, 1500),
        ("sent_bytes", {"to": "b"}, 0),
    ]


def test_values_include_the_first_and_last_line_but_no_labeled_sample():
    assert parse_values(PAGE, ["up", "sent_bytes", "oldest"]) == {"up": 1, "oldest": -9.5}


@pytest.mark.parametrize(
    "rest",
    [b" NaN", b" +Inf", b" 1e999", b" " + b"9" * 400, b" yes", b'{a="b" 1', b'{a="b", ="c"} 1', b'{a="\xff"} 1', b"  "],
    ids=lambda rest: repr(rest[:20]),
)
def test_an_unusable_line_does_not_hide_the_others(rest):
    assert [sample.value for sample in parse_samples(b"up 1\nup" + rest + b"\nup 2\n", ["up"])] == [1, 2]


def test_a_long_line_is_skipped_and_not_cut_short():
    assert parse_values(b"up 1." + b"0" * MAX_SAMPLE_BYTES + b"e3\n", ["up"]) == {}


def test_the_number_of_parsed_lines_is_limited():
    page = b"up 1\n" * (MAX_SAMPLES + 1)
    assert len(parse_samples(page, ["up"])) == MAX_SAMPLES
    assert len(parse_samples(page, ["up"], limit=None)) == MAX_SAMPLES + 1
