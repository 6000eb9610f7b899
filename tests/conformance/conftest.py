import pytest

from common.operations.table import Caveat
from common.testing.conformance.oracle import Oracle
from common.testing.conformance.scenario import open_scenario
from tests.conformance.shared_start import SharedStart

_reasons = set()


def _check_reasons():
    assert _reasons <= {"", *Caveat}


@pytest.fixture(autouse=True)
def only_declared_exceptions(monkeypatch):
    """The SDK accepts any reason. Those of our own applications must be in the table."""
    find = Oracle._exception
    _reasons.clear()

    def recorded(self, check, subject):
        reason = find(self, check, subject)
        _reasons.add(reason)
        return reason

    monkeypatch.setattr(Oracle, "_exception", recorded)
    yield
    _check_reasons()


@pytest.fixture
def scenario(adapter):
    """A settled cluster of the application in the parameter `adapter`."""
    with open_scenario(adapter) as opened:
        opened.user.submit()
        opened.settle()
        yield opened


@pytest.fixture(scope="module")
def shared_start():
    with SharedStart(_check_reasons) as start:
        yield start
