"""Which part of a log is kept."""

import logging

import pytest

from common.cli.support_bundle.logs import MAX_BYTES, MAX_READ_BYTES, only_namespace, tail
from common.control.key import Key
from common.control.process.logs import KeyValueFormatter


def test_a_long_log_is_cut_between_lines():
    line = "0123456789 abcdefghij\n"
    kept = tail((line * (MAX_READ_BYTES // len(line) + 1)).encode()[:MAX_READ_BYTES])
    assert set(kept.splitlines(keepends=True)) == {line}
    assert MAX_BYTES - len(line) <= len(kept) <= MAX_BYTES


@pytest.mark.parametrize("style", ["json", "text"])
def test_an_operators_lines_about_other_namespaces_are_dropped(style):
    keys = ({"key": str(Key("EtcdCluster.data.triad.dev", namespace, "db"))} for namespace in ("shop", "shop-2"))
    own, other, general = (KeyValueFormatter(style).format(logging.makeLogRecord(extra)) for extra in (*keys, {}))
    assert only_namespace(f"{own}\n{other}\n{general}", "shop") == f"{own}\n{general}"
