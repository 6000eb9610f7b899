"""A cluster keeps the TLS mode that it was created with, whatever the spec says later."""

from __future__ import annotations

import pytest

from es_operator.api.security import TLS
from es_operator.api.versions import Version, parse_version
from es_operator.cluster.state import TLS_ANNOTATION, TLS_OFF, TlsConfig, decode_tls_config, encode_tls_config
from es_operator.settings.objects import node_settings
from es_operator.tls.mode import effective_tls_config, tls_change_error
from tests.support.es.observations import new, replaced, spec_of

SECURED = TlsConfig(secured=True)
V8 = Version(8, 19, 0)


@pytest.mark.parametrize(
    ("version", "secured"),
    [("6.7.2", False), ("6.8.0", True), ("7.0.1", False), ("7.1.0", True), ("7.17.29", True), ("9.2.0", True)],
)
def test_new_cluster_uses_tls_if_its_version_supports_it(version: str, secured: bool) -> None:
    assert effective_tls_config(TLS(), parse_version(version), None, None).secured is secured


def test_images_without_x_pack_stay_plain() -> None:
    assert (
        effective_tls_config(TLS(), Version(7, 10, 2), "docker.elastic.co/elasticsearch/elasticsearch-oss:7.10.2", None)
        == TLS_OFF
    )
    assert (
        effective_tls_config(TLS(), Version(7, 10, 2), "registry.example.org/my-oss/elasticsearch:7.10.2", None)
        == SECURED
    )


def test_mode_change_is_ignored_and_reported() -> None:
    assert effective_tls_config(TLS(mode="Own"), V8, None, TLS_OFF) == TLS_OFF
    assert "cannot change: the cluster was created without TLS" in tls_change_error(TLS(mode="Own"), TLS_OFF)
    assert effective_tls_config(TLS(mode="Off"), V8, None, SECURED) == SECURED
    assert "cannot change: the cluster was created with TLS" in tls_change_error(TLS(mode="Off"), SECURED)
    assert tls_change_error(TLS(), TLS_OFF) == ""


def test_http_certificate_can_change_but_the_transport_ca_cannot() -> None:
    mine = TLS(mode="Secrets", http_secret="a", transport_secret="b")
    assert effective_tls_config(mine, V8, None, SECURED) == TlsConfig(secured=True, http="a")
    assert "transportSecret" in tls_change_error(mine, SECURED)
    assert effective_tls_config(mine, V8, None, None) == TlsConfig(secured=True, http="a", transport="b")


def test_tls_config_round_trips() -> None:
    terms = TlsConfig(secured=True, http="a")
    assert decode_tls_config(encode_tls_config(terms, TLS_ANNOTATION), TLS_ANNOTATION) == terms
    assert encode_tls_config(TLS_OFF, TLS_ANNOTATION) == {}, "a cluster created before TLS support is not changed"
    assert decode_tls_config({TLS_ANNOTATION: "{"}, TLS_ANNOTATION).secured, (
        "falling back to plain text would split the cluster"
    )


def test_realm_settings_follow_the_version() -> None:
    for version, name in (("6.8.23", "realms.file1.order"), ("8.19.0", "realms.file.file1.order")):
        observed = new(spec_of(version=version))
        observed = replaced(observed, tls=type(observed.tls)(config=SECURED))
        assert observed.version is not None
        settings = node_settings(observed, observed.layout.groups[0], observed.version)
        assert settings[f"xpack.security.authc.{name}"] == -100
        assert settings["xpack.security.enabled"] is True
