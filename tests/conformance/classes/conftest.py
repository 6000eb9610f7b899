import pytest

from tests.conformance.classes.team import open_team
from tests.conformance.verdicts.clusters import APPLICATIONS


@pytest.fixture(params=APPLICATIONS)
def team(request):
    with open_team(request.param) as opened:
        yield opened


@pytest.fixture(autouse=True)
def operator_namespace(monkeypatch):
    monkeypatch.setenv("POD_NAMESPACE", "default")
