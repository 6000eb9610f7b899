import pytest

from common.testing.kubernetes.cluster import FakeKubernetes
from tests.conformance.rehearsal.stage import Stage


@pytest.fixture
def stage():
    kubernetes = FakeKubernetes()
    stage = Stage(kubernetes)
    try:
        with stage.connected():
            stage.create_original()
            yield stage
    finally:
        kubernetes.loop.shut_down()
