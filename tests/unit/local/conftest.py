import pytest

from tests.unit.local.fake_machine import FakeMachine


@pytest.fixture
def host(tmp_path, monkeypatch):
    return FakeMachine(tmp_path, monkeypatch)
