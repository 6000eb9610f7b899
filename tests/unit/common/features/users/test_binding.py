"""When a user's Secret is written again, and what changes."""

from dataclasses import replace

import msgspec

from common.features.certificates.generate import generate_ca
from common.features.certificates.spec import Subject
from common.features.users.application import Connection, CopiedCertificate, IssuedCertificate
from common.features.users.binding import Binding
from common.kube.objects import ObjectMeta, Secret
from common.kube.secrets import decode_secret
from common.resources.decode import decode
from tests.integration.control.safe_operator import POLICY

NOW = 1.8e9
DAY = 86400


def ca_secret():
    ca = generate_ca("db", NOW)
    return Secret(ObjectMeta(name="ca"), {"tls.crt": ca.certificate, "tls.key": ca.key, "ca.crt": ca.certificate})


def written(binding):
    assert binding.why_outdated()
    binding = replace(binding, current=decode_secret(msgspec.json.encode(binding.manifest("operator"))))
    assert binding.why_outdated() == ""
    return binding


def first(certificate=None):
    subject = Subject(common_name="", organization="shop", client=True)
    certificate = certificate or IssuedCertificate(ca_secret="ca", subject=subject, lifetime_seconds=90 * DAY)
    binding = Binding(
        user=decode(POLICY.kind, {"metadata": {"namespace": "shop", "name": "app"}, "spec": {"clusterName": "db"}}),
        name="app-safe",
        type="safe",
        identity="one",
        has_password=True,
        connection=Connection(entries={"ca.crt": generate_ca("first", NOW).certificate}, certificate=certificate),
        certificate_source=ca_secret(),
        current=None,
        now=NOW,
    )
    return written(binding)


def changed_keys(before, **changes):
    return {key for key, _ in written(replace(before, **changes)).current.data.items() ^ before.current.data.items()}


def test_a_renewal_after_two_thirds_of_the_lifetime_keeps_the_password():
    before = first()
    assert replace(before, now=NOW + 59 * DAY).why_outdated() == ""
    assert changed_keys(before, now=NOW + 60 * DAY) == {"tls.crt", "tls.key"}


def test_another_ca_signs_a_new_certificate():
    assert changed_keys(first(), certificate_source=ca_secret()) == {"tls.crt", "tls.key"}


def test_a_new_bundle_keeps_the_credentials():
    before = first()
    connection = msgspec.structs.replace(before.connection, entries={"ca.crt": generate_ca("new", NOW).certificate})
    assert changed_keys(before, connection=connection) == {"ca.crt"}


def test_a_private_key_in_the_owners_bundle_is_not_handed_out():
    ca = generate_ca("company", NOW)
    after = written(replace(first(), connection=Connection(entries={"ca.crt": ca.certificate + ca.key})))
    assert after.current.data["ca.crt"] == ca.certificate


def test_a_copy_follows_its_source():
    renewed = Secret(ObjectMeta(name="issued"), {"tls.crt": b"certificate", "tls.key": b"key"})
    after = written(replace(first(CopiedCertificate(secret="issued")), certificate_source=renewed))
    assert renewed.data.items() <= after.current.data.items()
