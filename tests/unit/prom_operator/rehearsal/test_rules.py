"""The verdict on a copy."""

import pytest

from prom_operator.rehearsal.rules import compare, server_error


def fingerprint(metrics=5, up=100, running="3.14.0", **fields):
    shard = {"shard": 0, "start": 0, "end": 1, "version": running, "metrics": metrics, "samples": {"up": up}}
    return {"version": "v3.14.0", "shards": [shard], **fields}


@pytest.mark.parametrize(
    ("before", "after", "matches", "text"),
    [
        ({}, {}, True, "all 100 samples"),
        ({}, {"up": 99}, False, "99 of 100 samples of up"),
        ({}, {"metrics": 4}, False, "4 metrics"),
        ({"metrics": 0}, {"metrics": 0}, False, "no metrics"),
        ({"up": 0}, {"up": 0}, None, "not compared"),
        ({}, {"hidden_by": "spec.listenLocal", "shards": []}, None, "spec.listenLocal"),
        ({"skipped": {"Probe a/b": "x"}}, {"skipped": {"Probe a/b": "y"}}, True, "not loaded: Probe a/b"),
        ({}, {"running": "2.53.3"}, True, "The image has Prometheus 2.53.3"),
    ],
)
def test_comparison(before, after, matches, text):
    found = compare(fingerprint(**before), fingerprint(**after))
    assert found.matches is matches
    assert text in " ".join((found.message, *found.unchecked))


@pytest.mark.parametrize("line", ['ts=1 level=error msg="x"', 'time=1 level=ERROR msg="x"', '{"level":"ERROR"}'])
def test_the_error_is_picked_from_the_log(line):
    assert server_error(f"level=info msg=start\n{line}\nlevel=info msg=stop\n") == line
