"""Users and roles: what nodes read, whatever a password holds, and that a lost Secret locks nobody out."""

from __future__ import annotations

import base64
import hashlib

import msgspec
import pytest

from common.control.plan import Refused
from common.workload.volume_refresh import VolumeRefresh
from es_operator.analyze import analyze
from es_operator.objects.auth import parse_users_file
from es_operator.rules.conditions import user_problems
from es_operator.rules.validation_security import check_reserved_users, check_tls_supported
from tests.support.es.observations import new, replaced, running, spec_of, waits_for
from tests.support.es.security import Stage, stage

ROLE = {"name": "app", "cluster": ["monitor"], "indices": [{"names": ["app-*"], "privileges": ["read"]}]}
USER = {"name": "app", "passwordSecret": {"name": "mine"}, "roles": ["app"]}
SPEC = spec_of(auth={"roles": [ROLE], "users": [USER]})


def knows(line: str, password: bytes) -> bool:
    """As Elasticsearch checks it."""
    rounds, salt, key = line.removeprefix("{PBKDF2}").split("$")
    made = hashlib.pbkdf2_hmac("sha512", password, base64.b64decode(salt), int(rounds), 32)
    return made == base64.b64decode(key)


async def hashes(play: Stage) -> dict[str, str]:
    return parse_users_file((await play.secret("c-es-users")).data["users"])


@pytest.mark.parametrize("password", [b"plain", b"a\"b'c\\", b"two\nlines\n", "pässwörd €".encode(), b"a:b,c#d"])
async def test_any_password_that_is_text_works_as_it_is(password: bytes) -> None:
    async with stage(SPEC) as play:
        await play.put("mine", {"password": password})
        await play.turn()
        found = await hashes(play)
        assert set(found) == {"app", "elastic", "triad-operator"}
        assert knows(found["app"], password)
        assert not knows(found["app"], b"another")
        assert (await play.see()).auth.problems == ()


async def test_the_files_are_as_elasticsearch_reads_them() -> None:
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
        assert '"read"' not in lines[1], "the operator looks after indices and reads none"


async def test_a_deleted_password_is_made_anew() -> None:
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


async def test_another_password_of_kibana_is_noticed() -> None:
    old = {"master-node-replicas": 1, "data-node-replicas": 1, "kibana": {"image": "kibana:8.19.0"}}
    async with stage({**old, "elastic-search-image": "elasticsearch:8.19.0"}, "2017") as play:
        await play.start()
        before = (await play.see()).auth.kibana
        await play.lose("es-kibana-user-c")
        await play.turn()
        assert (await play.see()).auth.kibana not in ("", before)


@pytest.mark.parametrize(
    ("data", "said"),
    [
        (None, "app: the Secret mine is not there"),
        ({"word": b"x"}, "app: the Secret mine has no password"),
        ({"password": b""}, "app: the Secret mine has no password"),
        ({"password": b"\xff\xfe"}, "app: password in the Secret mine is no text in UTF-8"),
    ],
)
async def test_a_password_that_is_missing_is_named_and_its_user_keeps_the_one_he_had(
    data: dict[str, bytes] | None, said: str
) -> None:
    async with stage(SPEC) as play:
        if data is not None:
            await play.put("mine", data)
        await play.turn()
        assert (await play.see()).auth.problems == (said,)
        assert "app" not in await hashes(play)
        await play.put("mine", {"password": b"good"})
        assert await play.turn() == ["WriteUsers"]
        assert (await play.see()).auth.problems == ()
        if data is None:
            await play.lose("mine")
        else:
            await play.put("mine", data)
        assert await play.turn() == ["WriteUsers"]
        assert (await play.see()).auth.problems == (said,)
        assert knows((await hashes(play))["app"], b"good")


async def test_nodes_are_told_twice_of_a_change_and_then_no_more() -> None:
    async with stage() as play:
        await play.start()
        plan = await play.told()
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


def test_unknown_privileges_are_named() -> None:
    odd = {**ROLE, "cluster": ["monitr", "cluster:admin/*"]}
    observed = running(spec_of(auth={"roles": [odd]}))
    said = user_problems(observed)
    assert said is not None
    assert (said.reason, "monitr in role app" in said.message) == ("PrivilegeUnknown", True)
    assert "cluster:admin" not in said.message


@pytest.mark.parametrize(
    ("spec", "code"),
    [
        (spec_of(version="7.0.1", auth={}), "SecurityNotPossible"),
        (spec_of(version="7.0.1", tls={"mode": "Own"}), "SecurityNotPossible"),
        (spec_of(image="docker.elastic.co/elasticsearch/elasticsearch-oss:7.10.2", auth={}), "SecurityNotPossible"),
        (spec_of(tls={"mode": "Off"}, auth={}), "AuthNotPossible"),
    ],
)
def test_what_cannot_be_had_is_refused(spec: dict[str, object], code: str) -> None:
    with pytest.raises(Refused) as refused:
        check_tls_supported(new(spec))
    assert refused.value.reason.code == code


def test_users_of_the_operator_cannot_be_named() -> None:
    for name in ("elastic", "triad-operator"):
        with pytest.raises(Refused, match=name):
            check_reserved_users(new(spec_of(auth={"users": [{**USER, "name": name}]})))


@pytest.mark.parametrize(("seconds", "reason"), [(10, "PasswordSpreads"), (600, "PasswordRejected")])
def test_the_operator_waits_while_its_new_password_spreads_and_not_for_ever(seconds: int, reason: str) -> None:
    observed = running(rejected=True)
    told = tuple(msgspec.structs.replace(p, told=VolumeRefresh("x", 1, observed.now - seconds)) for p in observed.pods)
    assert waits_for(replaced(observed, cluster=None, pods=told)) == reason
