from typing import get_args

import pytest

from common.cli.doctor.health import judge_verdict
from common.cli.status.state import StateName

PROBLEM = {"reason": "Reason", "message": "text", "remedy": "Fix it."}


def results(state, **fields):
    verdict = {"reference": "etcd/db", "namespace": "shop", "state": state, "settled": False, "blockers": [PROBLEM]}
    return [found.result for found in judge_verdict(verdict | {"causes": [], "warnings": [], "forbidden": []} | fields)]


def test_only_a_requested_state_is_ok():
    assert {state for state in get_args(StateName) if "ok" in results(state)} == {"Ready", "Hibernated", "Standby"}


@pytest.mark.parametrize(
    ("state", "fields", "expected"),
    [
        ("Unavailable", {}, ["failed"]),
        ("Degraded", {}, ["failed"]),
        ("Degraded", {"settled": True}, ["warning"]),
        ("Progressing", {}, ["warning"]),
        ("Standby", {"causes": [PROBLEM]}, ["warning"]),
        ("Ready", {"warnings": [PROBLEM]}, ["ok", "warning"]),
        ("Ready", {"forbidden": ["pods"]}, ["not checked"]),
    ],
)
def test_result_follows_the_verdict(state, fields, expected):
    assert results(state, **fields) == expected
