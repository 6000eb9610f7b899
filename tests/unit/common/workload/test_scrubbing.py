"""What the scrubber removes from text, and what it must leave."""

import base64
import json
from urllib.parse import quote, quote_plus

import pytest

from common.workload.scrubbing import Scrubber
from tests.support.cli.reports import Unpacked

VALUE = 'n0t/Public+ "é<&>?~'


def b64(text):
    return base64.b64encode(text.encode()).decode()


@pytest.mark.parametrize(
    "form",
    [
        VALUE,
        quote(VALUE),
        quote_plus(VALUE),
        json.dumps(VALUE),
        VALUE.encode().hex(),
        *(b64(f"{user}:{VALUE}!") for user in ("a", "ab", "abc")),
        base64.urlsafe_b64encode(f"me:{VALUE}".encode()).decode(),
    ],
)
def test_a_known_value_is_removed_in_each_encoding_that_the_leak_search_undoes(form):
    archive = Unpacked.__new__(Unpacked)
    archive.update(before=f"got {form} here", after=Scrubber([f"{VALUE}\n"]).text(f"got {form} here"))
    assert archive.leaks(["Public"]) == {"Public": ["before"]}
    assert archive["after"].startswith("got ") and archive["after"].endswith(" here")


@pytest.mark.parametrize(
    ("text", "scrubbed"),
    [
        ("POST https://hooks.example.com/T1/B2/x3: 404", "POST https://hooks.example.com/[redacted]: 404"),
        ("http://me:p@ss@proxy:3128 refused", "http://[redacted]@proxy:3128 refused"),
        ("http://me:p/ss@proxy", "http://[redacted]"),
        ("https://host/hook?to=a@b.c&k=v", "https://[redacted]"),
        ("dial me:hunter2@db:5432", "dial [redacted]@db:5432"),
        ('{"password":"two words","user":"me"}', '{"password":"[redacted]","user":"me"}'),
        (r'"{\"api_key\": \"abc\"}"', r'"{\"api_key\": \"[redacted]\"}"'),
        ("AWS_SECRET_ACCESS_KEY=abc/def ok", "AWS_SECRET_ACCESS_KEY=[redacted] ok"),
        ("key AKIAIOSFODNN7EXAMPLE is unknown", "key [redacted] is unknown"),
        ("map[Authorization:[Basic dTpw]]\nnext", "map[Authorization[redacted]\nnext"),
        ("me:$2a$10$" + "N9qo8uLOick" * 5, "me:[redacted]"),
        ("a\n-----BEGIN PRIVATE KEY-----\nMIGH\n-----END PRIVATE KEY-----\nb", "a\n[redacted]\nb"),
        ("-----BEGIN RSA PRIVATE KEY-----\nMIGH", "[redacted]"),
        ("MIGHAgEA" * 8 + "\nb", "[redacted]\nb"),
        ("spec has SHA-256 " + "ab" * 32, "spec has SHA-256 [redacted]"),
    ],
)
def test_shapes_of_credentials_are_removed(text, scrubbed):
    assert Scrubber(()).text(text) == scrubbed


@pytest.mark.parametrize(
    "text",
    [
        "a=https://db-0.db.shop.svc:2380,b=https://db-1.db.shop.svc:2380",
        "https://metrics.example.com/api/v1/write",
        "Access denied to s3://backups/shop/db. Check Secret s3-keys.",
        "quay.io/coreos/etcd:v3.6.16@sha256:af6f68904075",
        '"client-cert-auth":true, secretName: db-ca',
        "administrator",
    ],
)
def test_ordinary_text_stays(text):
    assert Scrubber(["admin", "true", "db"]).text(text) == text


def test_overlapping_and_short_values_leave_no_rest():
    assert Scrubber(["12345678ab", "78abcdefgh", "admin"]).text("12345678abcdefgh admin") == "[redacted] [redacted]"


def test_keys_are_scrubbed_without_losing_entries():
    scrubbed = Scrubber(["first-one", "second-one"]).data({"first-one": [1], "second-one": None})
    assert scrubbed == {"[redacted]": [1], "[redacted] 1": None}
