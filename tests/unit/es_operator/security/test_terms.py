"""A cluster keeps what it was made with, whatever its resource says later."""

from __future__ import annotations

import pytest

from es_operator.api.security import TLS
from es_operator.rules.settings import settings_of
from es_operator.tls.terms import ANNOTATION, OFF, Terms, agreed, objection, read, written
from es_operator.versions import Version, version_of
from tests.support.es.observations import new, replaced, spec_of

SECURED = Terms(secured=True)
V8 = Version(8, 19, 0)


@pytest.mark.parametrize(
    ("version", "secured"),
    [("6.7.2", False), ("6.8.0", True), ("7.0.1", False), ("7.1.0", True), ("7.17.29", True), ("9.2.0", True)],
)
def test_a_new_cluster_is_encrypted_where_its_version_can(version: str, secured: bool) -> None:
    assert agreed(TLS(), version_of(version), None, None).secured is secured


def test_images_without_x_pack_stay_plain() -> None:
    assert agreed(TLS(), Version(7, 10, 2), "docker.elastic.co/elasticsearch/elasticsearch-oss:7.10.2", None) == OFF
    assert agreed(TLS(), Version(7, 10, 2), "registry.example.org/my-oss/elasticsearch:7.10.2", None) == SECURED


def test_it_stays_as_it_was_made_and_says_so() -> None:
    assert agreed(TLS(mode="Own"), V8, None, OFF) == OFF
    assert "made without TLS and stays so" in objection(TLS(mode="Own"), OFF)
    assert agreed(TLS(mode="Off"), V8, None, SECURED) == SECURED
    assert "made with TLS and stays so" in objection(TLS(mode="Off"), SECURED)
    assert objection(TLS(), OFF) == ""


def test_what_clients_see_may_change_and_whom_nodes_trust_may_not() -> None:
    mine = TLS(mode="Secrets", http_secret="a", transport_secret="b")
    assert agreed(mine, V8, None, SECURED) == Terms(secured=True, http="a")
    assert "transportSecret" in objection(mine, SECURED)
    assert agreed(mine, V8, None, None) == Terms(secured=True, http="a", transport="b")


def test_terms_are_read_as_they_were_written() -> None:
    terms = Terms(secured=True, http="a")
    assert read(written(terms, ANNOTATION), ANNOTATION) == terms
    assert written(OFF, ANNOTATION) == {}, "a cluster from before there was TLS is not touched"
    assert read({ANNOTATION: "{"}, ANNOTATION).secured, "never plain by mistake: nodes would part"


def test_realms_are_named_as_the_version_does() -> None:
    for version, name in (("6.8.23", "realms.file1.order"), ("8.19.0", "realms.file.file1.order")):
        seen = new(spec_of(version=version))
        seen = replaced(seen, tls=type(seen.tls)(terms=SECURED))
        assert seen.version is not None
        settings = settings_of(seen, seen.layout.groups[0], seen.version)
        assert settings[f"xpack.security.authc.{name}"] == -100
        assert settings["xpack.security.enabled"] is True
