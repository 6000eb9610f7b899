"""Without a file system mode, a receiver keeps the files that it reads. The parity cases test the modes."""

from typing import Any

import pytest

from prom_operator.config.alertmanager.file_access import loaded_references
from tests.support.prom.alertmanager import SELECTING, cluster, config_text, skipped_message
from tests.support.prom.observations import Cluster, alertmanager, alertmanager_config


def team(name: str, file: str) -> dict[str, Any]:
    receivers = [{"name": "us", "telegramConfigs": [{"chatID": 1, "botTokenFile": file}]}]
    return alertmanager_config(name, {"receivers": receivers})


def running(**spec: Any) -> Cluster:
    """Return an Alertmanager whose configuration was generated while all files were allowed."""
    world = cluster(team("old", "/etc/token"), alertmanagerConfigFileSystemMode="AllowAll")
    world.settle("a", kind="Alertmanager")
    world.put(alertmanager(**SELECTING, **spec))
    return world


def text(world: Cluster) -> str:
    return config_text(world.plan("a", kind="Alertmanager"))


def test_a_new_reference_is_denied() -> None:
    assert skipped_message(team("new", "/etc/token")) == (
        "FileAccessDenied: Skipped AlertmanagerConfig default/new: spec.receivers[0].telegram_configs[0].bot_token_file"
        ": the Alertmanager's alertmanagerConfigFileSystemMode forbids files; use a Secret"
    )


def test_only_the_same_receiver_keeps_the_same_file() -> None:
    world = running()
    world.put(team("new", "/etc/token"))
    assert "default/old/us" in text(world)
    assert "default/new/us" not in text(world)
    world.put(team("old", "/etc/other"))
    assert "default/old/us" not in text(world)


@pytest.mark.parametrize("mode", ["FromAlertmanagerConfigMatcherStrategy", "DenyAll"])
def test_an_explicit_mode_applies_to_loaded_files(mode: str) -> None:
    assert "/etc/token" not in text(running(alertmanagerConfigFileSystemMode=mode))


@pytest.mark.parametrize(
    "data", [b"{}", b"null", b'{"alertmanager.yaml.gz": "YQ=="}', b'{"alertmanager.yaml.gz": "!"}']
)
def test_a_corrupt_secret_allows_no_file(data: bytes) -> None:
    assert loaded_references(data) == frozenset()
