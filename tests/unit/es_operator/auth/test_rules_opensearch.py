"""When OpenSearch gets its security plugin, what is refused, and when users are loaded into the security index."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.control.plan import Refused
from es_operator.analyze import analyze
from es_operator.api.security import TLS
from es_operator.api.versions import Version
from es_operator.auth.observation import AuthObservation, LoadedUsers, LoadUsers, SecurityIndex
from es_operator.auth.rules import load_users
from es_operator.auth.security_config import REQUIRED_DOCUMENTS
from es_operator.cluster.conditions import user_problems
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import TLS_OFF, TlsConfig
from es_operator.tls.mode import effective_tls_config
from es_operator.tls.observation import TlsObservation
from tests.support.es.observations import NOW, calls, next_calls, replaced, running, spec_of
from tests.support.es.security import stage

VERSIONS = dict.fromkeys(REQUIRED_DOCUMENTS, 1)
LOADED = LoadedUsers(digest="d", versions=VERSIONS, nodes=tuple(f"id-c-es-all-{i}" for i in range(3)))
LOAD = LoadUsers("c-es-users")


def opensearch(version: str = "2.19.4", **more: Any) -> dict[str, Any]:
    return spec_of(version=version, distribution="opensearch", **{"tls": {"mode": "Own"}, **more})


def role(**fields: Any) -> dict[str, Any]:
    return opensearch(auth={"roles": [{"name": "app", **fields}]})


def with_index(index: SecurityIndex | None, spec: dict[str, Any] | None = None, written: str = "d") -> Observation:
    auth = AuthObservation(desired_digest="d", current_digest=written, index=index)
    return running(spec or opensearch(), tls=TlsObservation(config=TlsConfig(secured=True)), auth=auth)


@pytest.mark.parametrize(
    ("mode", "existing", "secured"),
    [(None, None, True), ("Off", None, False), ("Own", TLS_OFF, False), (None, TLS_OFF, False)],
)
def test_plugin_is_enabled_by_default_at_creation(mode: Any, existing: TlsConfig | None, secured: bool) -> None:
    assert effective_tls_config(TLS(mode=mode), Version(2, 19, 4), None, existing).secured is secured


def test_running_cluster_without_tls_is_neither_refused_nor_changed_by_the_mode() -> None:
    plain, asking = (analyze(running(opensearch(tls=tls))) for tls in ({}, {"mode": "Own"}))
    assert asking.steps == plain.steps


@pytest.mark.parametrize(
    ("spec", "code", "names"),
    [
        (opensearch("1.3.20"), "SecurityNotPossible", "from 2.0.0"),
        (opensearch(tls={"mode": "Disabled"}, auth={}), "AuthNotPossible", "set spec.tls.mode: Own"),
        (role(runAs=["other"]), "AuthNotPossible", "runAs"),
        (role(name="readall"), "AuthNotPossible", "readall"),
        (role(cluster=["manage_ilm"]), "AuthNotPossible", "manage_ilm"),
        (role(indices=[{"names": ["a"], "privileges": ["create_doc"]}]), "AuthNotPossible", "create_doc"),
        (
            role(indices=[{"names": ["a"], "privileges": ["read"], "allowRestrictedIndices": True}]),
            "AuthNotPossible",
            "allowRestrictedIndices",
        ),
        (
            role(applications=[{"application": "a", "privileges": ["read"], "resources": ["*"]}]),
            "AuthNotPossible",
            "applications",
        ),
        (opensearch(auth={"users": [{"name": "_meta", "passwordSecret": {"name": "p"}}]}), "AuthNotPossible", "_meta"),
        (opensearch(config={"plugins.security.disabled": True}), "SettingReserved", "plugins.security.disabled"),
    ],
)
async def test_what_the_plugin_cannot_honor_is_refused_by_name(spec: dict[str, Any], code: str, names: str) -> None:
    async with stage(spec) as play:
        with pytest.raises(Refused) as refused:
            analyze(await play.see())
    assert refused.value.reason.code == code
    assert names in refused.value.reason.message


def test_transport_secret_is_refused_without_hot_reload() -> None:
    spec = opensearch("2.18.0", tls={"mode": "Secrets", "transportSecret": "t"})
    tls = TlsObservation(config=TlsConfig(secured=True, transport="t"))
    with pytest.raises(Refused, match=r"transportSecret requires OpenSearch 2\.19\.1"):
        analyze(replaced(running(spec), tls=tls, workloads=()))


def test_only_privileges_that_opensearch_does_not_know_are_reported() -> None:
    condition = user_problems(with_index(None, role(cluster=["monitor", "cluster_monitor", "cluster:*", "monitr"])))
    assert condition is not None
    assert condition.message.startswith("Unknown privilege: monitr in role app.")


def test_loaded_users_are_left_alone() -> None:
    assert load_users(with_index(SecurityIndex(versions=VERSIONS, loaded=LOADED))) is None


@pytest.mark.parametrize(
    "index",
    [
        pytest.param(SecurityIndex(versions=VERSIONS), id="never loaded, or interrupted"),
        pytest.param(SecurityIndex(versions=VERSIONS | {"roles": 2}, loaded=LOADED), id="changed by someone else"),
        pytest.param(SecurityIndex(versions=VERSIONS, loaded=msgspec.structs.replace(LOADED, digest="c")), id="edited"),
        pytest.param(SecurityIndex(versions=VERSIONS, loaded=msgspec.structs.replace(LOADED, nodes=())), id="missed"),
        pytest.param(SecurityIndex(), id="lost"),
    ],
)
def test_users_are_loaded_last(index: SecurityIndex) -> None:
    assert next_calls(with_index(index))[-1] == LOAD


def test_users_are_not_loaded_before_their_secret_is_written() -> None:
    assert load_users(with_index(SecurityIndex(versions=VERSIONS), written="c")) is None


def test_starting_nodes_get_time_to_create_the_index() -> None:
    plan = load_users(replaced(with_index(SecurityIndex()), now=NOW - 30))
    assert plan is not None
    assert (calls(plan), plan.reasons[0].code) == ([], "PasswordSpreads")


def test_index_without_a_started_copy_is_reported_and_not_replaced() -> None:
    plan = load_users(with_index(SecurityIndex(readable=False)))
    assert plan is not None
    assert (calls(plan), plan.reasons[0].code) == ([], "SecurityIndexUnavailable")
