"""A pair that runs in a fork fails as it does on its own."""

import pytest

from tests.conformance.etcd.adapter import Etcd
from tests.conformance.replicated.adapter import Cache
from tests.conformance.shared_start import SharedStart

PAIR = "restart.during.scale-up"


def test_lost_write_fails_the_pair_with_its_trace(monkeypatch, capfd):
    with SharedStart(lambda: None) as start:
        start.check_pair(Cache, PAIR)
        with monkeypatch.context() as broken:
            broken.setattr(Cache, "write", lambda self, value: True)
            with pytest.raises(AssertionError, match=PAIR):
                start.check_pair(Cache, PAIR)
        assert f"=== sequence {PAIR}" in capfd.readouterr().err
        start.check_pair(Cache, PAIR)


def test_check_after_the_pair_fails_it(capfd):
    def after_pair():
        raise AssertionError("an undeclared exception")

    with SharedStart(after_pair) as start:
        start.check_pair(Cache, PAIR)
        with pytest.raises(AssertionError, match=PAIR):
            start.check_pair(Cache, PAIR)
    assert "an undeclared exception" in capfd.readouterr().err


def test_second_adapter_gets_its_own_cluster():
    with SharedStart(lambda: None) as start:
        start.check_pair(Cache, PAIR)
        start.check_pair(Etcd, PAIR)
        start.check_pair(Etcd, "pause.during.enable-tls")  # only etcd has this action
