import pytest

from common.storage.backends import open_storage
from tests.support.prom.snapshots import FakeServer
from tests.support.storages import volume


@pytest.fixture
def config(tmp_path):
    return volume(tmp_path / "bucket")


@pytest.fixture
def bucket(config):
    return open_storage(config)


@pytest.fixture
def server(tmp_path):
    return FakeServer(tmp_path / "server", (0, 2), (2, 4))


@pytest.fixture
def into(tmp_path):
    return tmp_path / "restored"
