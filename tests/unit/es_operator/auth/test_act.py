"""The file realm: its format, arbitrary passwords, and recovery from a deleted password Secret."""

from __future__ import annotations

import base64
import hashlib

import msgspec
import pytest

from common.control.plan import Refused
from common.workload.volume_refresh import VolumeRefresh
from es_operator.analyze import analyze
from es_operator.auth.objects import parse_users_file
from es_operator.cluster.conditions import user_problems
from es_operator.cluster.validation_security import check_reserved_users, check_tls_supported
from tests.support.es.observations import new, replaced, running, spec_of, waits_for
from tests.support.es.security import Stage, stage

ROLE = {"name": "app", "cluster": ["monitor"], "indices": [{"names": ["app-*"], "privileges": ["read"]}]}
USER = {"name": "app", "passwordSecret": {"name": "mine"}, "roles": ["app"]}
SPEC = spec_of(auth={"roles": [ROLE], "users": [USER]})


def knows(line: str, password: bytes) -> bool:
    """Verify a password the way Elasticsearch does."""
    rounds, salt, key = line.removeprefix("{PBKDF2}").split("$")
    made = hashlib.pbkdf2_hmac("sha512", password, base64.b64decode(salt), int(rounds), 32)
    return made == base64.b64decode(key)


async def hashes(play: Stage) -> dict[str, str]:
    return parse_users_file((await play.secret("c-es-users")).data["users"])


@pytest.mark.parametrize("password", [b"plain", b"a\"b'c\\", b"two\nlines\n", "pässwörd €".encode(), b"a:b,c#d"])
async def test_any_text_password_is_used_verbatim(password: bytes) -> None:
    async with stage(SPEC) as play:
        await play.put("mine", {"password": password})
        await play.turn()
        found = await hashes(play)
        assert set(found) == {"app", "elastic", "triad-operator"}
        assert knows(found["app"], password)
        assert not knows(found["app"], b"another")
        assert (await play.see()).auth.problems == ()


async def test_realm_files_have_the_elasticsearch_format() -> None:
    async with stage(SPEC) as play:
        await play.put("mine", {"password": b"x"})
        await play.turn()
        files = (await play.secret("c-es-users")).data
        assert files["users_roles"].decode().splitlines() == [
            "app:app", "superuser:elastic", "triad-operator:triad-operator",
        ]  # fmt: skip
        lines = files["roles.yml"].decode().splitlines()
        assert lines[0] == (
            'app: {"cluster":["monitor"],"indices":[{"names":["app-*"],"privileges":["read"],'
            '"allow_restricted_indices":false}]}'
        )
        assert '"read"' not in lines[1], "the operator manages indices but cannot read them"


async def test_deleted_password_is_regenerated() -> None:
    async with stage() as play:
        await play.start()
        before = await play.secret("c-es-elastic-user")
        await play.lose("c-es-elastic-user")
        assert await play.turn() == ["WriteUsers elastic"]
        after = await play.secret("c-es-elastic-user")
        assert after.data["username"] == b"elastic"
        assert after.data["password"] != before.data["password"]
        assert knows((await hashes(play))["elastic"], after.data["password"])
        assert await play.turn() == []


async def test_changed_kibana_password_is_detected() -> None:
    old = {"master-node-replicas": 1, "data-node-replicas": 1, "kibana": {"image": "kibana:8.19.0"}}
    async with stage({**old, "elastic-search-image": "elasticsearch:8.19.0"}, "2017") as play:
        await play.start()
        before = (await play.see()).auth.kibana
        await play.lose("es-kibana-user-c")
        await play.turn()
        assert (await play.see()).auth.kibana not in ("", before)


@pytest.mark.parametrize(
    ("data", "problem"),
    [
        (None, "app: Secret mine does not exist; create it with the key password"),
        ({"word": b"x"}, "app: Secret mine has no key password"),
        ({"password": b""}, "app: Secret mine has no key password"),
        ({"password": b"\xff\xfe"}, "app: password in Secret mine is not valid UTF-8"),
    ],
)
async def test_missing_password_is_reported_and_the_previous_one_is_kept(
    data: dict[str, bytes] | None, problem: str
) -> None:
    async with stage(SPEC) as play:
        if data is not None:
            await play.put("mine", data)
        await play.turn()
        assert (await play.see()).auth.problems == (problem,)
        assert "app" not in await hashes(play)
        await play.put("mine", {"password": b"good"})
        assert await play.turn() == ["WriteUsers"]
        assert (await play.see()).auth.problems == ()
        if data is None:
            await play.lose("mine")
        else:
            await play.put("mine", data)
        assert await play.turn() == ["WriteUsers"]
        assert (await play.see()).auth.problems == (problem,)
        assert knows((await hashes(play))["app"], b"good")


async def test_pods_are_refreshed_exactly_twice_after_a_change() -> None:
    async with stage() as play:
        await play.start()
        plan = await play.refresh_plan()
        assert len(plan.steps) == 1
        assert plan.requeue_after == 5
        assert plan.steps[0].quiet


async def test_no_plan_status_or_condition_shows_a_password() -> None:
    async with stage(SPEC) as play:
        await play.put("mine", {"password": b"swordfish"})
        await play.start()
        elastic = (await play.secret("c-es-elastic-user")).data["password"].decode()
        observed = await play.see()
        plan = analyze(observed)
        assert plan.steps
        for secret in ("swordfish", elastic, "PBKDF2", "PRIVATE KEY"):
            assert secret not in repr(plan)
            assert secret not in repr(observed)


def test_unknown_privileges_are_reported() -> None:
    odd = {**ROLE, "cluster": ["monitr", "cluster:admin/*"]}
    observed = running(spec_of(auth={"roles": [odd]}))
    message = user_problems(observed)
    assert message is not None
    assert (message.reason, "monitr in role app" in message.message) == ("PrivilegeUnknown", True)
    assert "cluster:admin" not in message.message


@pytest.mark.parametrize(
    ("spec", "code"),
    [
        (spec_of(version="7.0.1", auth={}), "SecurityNotPossible"),
        (spec_of(version="7.0.1", tls={"mode": "Own"}), "SecurityNotPossible"),
        (spec_of(image="docker.elastic.co/elasticsearch/elasticsearch-oss:7.10.2", auth={}), "SecurityNotPossible"),
        (spec_of(tls={"mode": "Off"}, auth={}), "AuthNotPossible"),
    ],
)
def test_unsupported_auth_spec_is_rejected(spec: dict[str, object], code: str) -> None:
    with pytest.raises(Refused) as refused:
        check_tls_supported(new(spec))
    assert refused.value.reason.code == code


def test_version_without_security_recommends_a_mode_that_yaml_reads_as_text() -> None:
    with pytest.raises(Refused, match="or mode Disabled"):
        check_tls_supported(new(spec_of(version="7.0.1", auth={})))


def test_reserved_user_names_are_rejected() -> None:
    for name in ("elastic", "triad-operator"):
        with pytest.raises(Refused, match=name):
            check_reserved_users(new(spec_of(auth={"users": [{**USER, "name": name}]})))


@pytest.mark.parametrize(("seconds", "reason"), [(10, "PasswordSpreads"), (600, "PasswordRejected")])
def test_wait_for_a_new_operator_password_is_bounded(seconds: int, reason: str) -> None:
    observed = running(rejected=True)
    refreshed = tuple(
        msgspec.structs.replace(p, refresh=VolumeRefresh("x", 1, observed.now - seconds)) for p in observed.pods
    )
    assert waits_for(replaced(observed, cluster=None, pods=refreshed)) == reason
