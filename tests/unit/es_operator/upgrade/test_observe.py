"""The checks before a major upgrade, with responses from real servers."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest

from es_operator.api.versions import Version
from es_operator.client.cluster import Client
from es_operator.upgrade.observation import UpgradeObservation
from es_operator.upgrade.observe import critical_deprecations, observe_upgrade
from es_operator.upgrade.rules import target_release
from tests.support.es.observations import asks_for, running, spec_of, with_cluster

INDICES: dict[str, Any] = {
    "by-6": {"settings": {"index.version.created": "6082399"}},
    "by-7": {"settings": {"index.version.created": "7172999"}},
    "by-7-read-only": {"settings": {"index.version.created": "7172999", "index.verified_read_only": "true"}},
    "by-8": {"settings": {"index.version.created": "8536000"}},
    "archive": {"settings": {"index.version.created": "6082399", "index.version.compatibility": "8536000"}},
}


class Server:
    """Responds to requests by a part of their path, and rejects all others."""

    def __init__(self, refusal: int = 405, **answers: Any) -> None:
        self._answers = answers
        self._refusal = refusal

    async def perform_request(self, method: str, path: str, **_: Any) -> SimpleNamespace:
        body = next((answer for name, answer in self._answers.items() if name in path), None)
        status = self._refusal if body is None else 200
        return SimpleNamespace(meta=SimpleNamespace(status=status), body=body or {"error": "no such thing"})


@pytest.mark.parametrize(
    ("desired", "incompatible_indices"),
    [(Version(7, 17, 29), ()), (Version(8, 19, 0), ("by-6",)), (Version(9, 2, 0), ("by-6", "by-7"))],
)
async def test_indices_from_two_majors_earlier_are_incompatible_unless_read_only_on_9(
    desired: Version, incompatible_indices: tuple[str, ...]
) -> None:
    assert await observe_upgrade(Client(Server(_settings=INDICES)), Version(7, 17, 0), desired) == UpgradeObservation(
        incompatible_indices=incompatible_indices
    )


async def test_missing_apis_do_not_block_an_upgrade() -> None:
    assert await observe_upgrade(Client(Server()), Version(7, 17, 0), Version(8, 19, 0)) == UpgradeObservation()


@pytest.mark.parametrize("busy", [403, 429, 500, 503])
async def test_failed_check_is_not_treated_as_passed(busy: int) -> None:
    """The first upgraded node would exit because of an old index, and nodes cannot be downgraded."""
    found = await observe_upgrade(Client(Server(busy, _migration={})), Version(8, 19, 0), Version(9, 2, 0))
    assert "_settings" in found.error
    observed = asks_for(with_cluster(running(spec_of(version="8.19.0")), survey=found), spec_of(version="9.2.0"))
    assert target_release(observed).blocker is not None


async def test_failed_deprecation_check_keeps_the_result_of_the_index_check() -> None:
    found = await observe_upgrade(Client(Server(500, _settings=INDICES)), Version(7, 17, 0), Version(8, 19, 0))
    assert (found.incompatible_indices, found.error) == (("by-6",), "")
    assert "deprecations: 500" in found.migration_error


def test_a_setting_of_the_user_is_reported_although_its_replacement_is_the_operators() -> None:
    def item(setting: str, details: str = "") -> dict[str, str]:
        return {"level": "critical", "message": f"Setting [{setting}] is deprecated", "details": details}

    answer = {
        "node_settings": [item("cluster.remote.connect", "Set [node.roles] to [master]"), item("node.master")],
        "cluster_settings": [item("discovery.zen.publish_timeout"), item("discovery.zen.minimum_master_nodes")],
    }
    assert list(critical_deprecations(answer)) == [
        "Setting [cluster.remote.connect] is deprecated",
        "Setting [discovery.zen.publish_timeout] is deprecated",
    ]


def test_only_deprecations_that_need_manual_action_are_reported() -> None:
    ours = {
        "level": "critical",
        "message": "Security is enabled by default for all licenses",
        "details": "The [xpack.security.enabled] setting will always default to true",
        "resolve_during_rolling_upgrade": False,
    }
    theirs = {"level": "critical", "message": "Fractional byte settings", "details": "[indices.x]"}
    answer = {
        "cluster_settings": [{"level": "warning", "message": "soon"}],
        "node_settings": [ours, theirs, {**theirs, "resolve_during_rolling_upgrade": True}],
        "index_settings": {"logs": [{"level": "critical", "message": "Index created before 7.0"}]},
    }
    assert list(critical_deprecations(answer)) == ["Fractional byte settings", "logs: Index created before 7.0"]
