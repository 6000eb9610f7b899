"""A setting is carried over if it works with the operator, and blocks if it does not."""

import pytest

from tests.support.es.migration import add_settings, migrate
from tests.support.es.sources import SOURCES

HTTP = "xpack.security.http.ssl"
REALMS = "xpack.security.authc.realms"


@pytest.mark.parametrize("kind", SOURCES)
def test_settings_that_work_are_carried_over(kind):
    settings = {
        f"{HTTP}.supported_protocols": ["TLSv1.3"],
        f"{HTTP}.cipher_suites": ["TLS_AES_256_GCM_SHA384"],
        f"{REALMS}.native.native1.cache.ttl": "1m",
        f"{REALMS}.ldap.corp.bind_password": "${FROM_A_SECRET}",
        "network.tcp.keep_idle": 60,
    }
    _, migration = migrate(kind, lambda source: add_settings(source, settings))
    assert migration.blockers == []
    assert migration.manifest["spec"]["nodeSets"][0]["config"].items() >= settings.items()


@pytest.mark.parametrize("kind", SOURCES)
def test_settings_that_cannot_work_block(kind):
    settings = {
        f"{HTTP}.client_authentication": "required",
        f"{HTTP}.supported_protocols": ["TLSv1.1"],
        f"{HTTP}.cipher_suites": ["TLS_RSA_WITH_AES_128_CBC_SHA"],
        f"{HTTP}.truststore.path": "trust.p12",
        f"{REALMS}.native.other.order": 0,
        f"{REALMS}.file.file1.enabled": False,
        f"{REALMS}.ldap.corp.bind_password": "not-to-be-shown",
        "http.host": "127.0.0.1",
    }
    _, migration = migrate(kind, lambda source: add_settings(source, settings))
    assert {line.split()[2] for line in migration.blockers} == settings.keys()
    assert settings.keys().isdisjoint(migration.manifest["spec"]["nodeSets"][0].get("config", {}))
    assert "not-to-be-shown" not in str(migration)
