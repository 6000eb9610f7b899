"""What `triad migrate` does about the renewal of the HTTP certificate."""

import pytest

from tests.support.certificates import ca, certificate, secret_data
from tests.support.es.migration import migrate
from tests.support.es.sources import secret

ROOT = ca("search-http")
OTHER = ca("search-http")
LEAF = secret_data(certificate("search", ROOT, names=["search"]), ROOT)
ECK_CA = "search-es-http-ca-internal"


def migrated(kind, secrets, given_to_eck=""):
    def edit(source):
        source.objects[:] = [found for found in source.objects if found["metadata"]["name"] not in secrets]
        source.objects.extend(secret(name, {}, data) for name, data in secrets.items())
        if given_to_eck:
            source.get("Elasticsearch", "search")["spec"]["http"] = {
                "tls": {"certificate": {"secretName": given_to_eck}}
            }

    result = migrate(kind, edit)[1]
    assert result.blockers == []
    return result.manifest["spec"]["tls"].get("issuerSecret"), " ".join(result.not_carried_over)


@pytest.mark.parametrize(
    ("pair", "expected", "message"), [(ROOT, ECK_CA, "copy it again"), (OTHER, None, "Renewal of the HTTP")]
)
def test_ca_of_eck_is_used_if_it_issued_the_certificate(pair, expected, message):
    secrets = {"search-es-http-certs-internal": LEAF, ECK_CA: {"tls.crt": pair.certificate, "tls.key": pair.key}}
    issuer, report = migrated("eck", secrets)
    assert issuer == expected
    assert message in report


def test_ca_that_the_user_gave_eck_is_used():
    secrets = {"search-es-http-certs-internal": LEAF, "mine": {"ca.crt": ROOT.certificate, "ca.key": ROOT.key}}
    assert migrated("eck", secrets, "mine")[0] == "mine"


def test_certificate_of_a_chart_is_renewed_only_with_a_key():
    assert migrated("elastic", {"logs-master-certs": {**LEAF, "ca.key": ROOT.key}})[0] == "logs-master-certs"
    issuer, report = migrated("elastic", {})
    assert issuer is None
    assert "tls.crt of Secret search-es-ca" in report


def test_public_certificate_needs_no_ca(tmp_path, monkeypatch):
    (tmp_path / "roots").write_bytes(ROOT.certificate)
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "roots"))
    issuer, report = migrated("eck", {"mine": {key: LEAF[key] for key in ("tls.crt", "tls.key")}}, "mine")
    assert issuer is None
    assert "Updates of Secret search-es-http-certs-public" in report
