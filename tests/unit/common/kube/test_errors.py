"""What an error about a Secret may say."""

import json

import pytest

from common.kube.errors import error_from_response

FORBIDDEN = 'secrets "db" is forbidden: '


@pytest.mark.parametrize(
    ("safe", "rest"),
    [
        (f"{FORBIDDEN}exceeded quota: team, requested: secrets=1, used: secrets=9, limited: secrets=9", ""),
        ('secrets is forbidden: User "operator" cannot create resource "secrets" in API group ""', ""),
        (f"{FORBIDDEN}ValidatingAdmissionPolicy 'p' with binding 'b' denied request", ": hunter2 is too short"),
        ('admission webhook "policy.example.com" denied the request', ": exceeded quota: hunter2"),
        ('Internal error occurred: failed calling webhook "policy.example.com"', ": cannot parse hunter2"),
    ],
)
def test_names_who_denied_it_without_quoting_data(safe, rest):
    assert error_from_response(403, json.dumps({"message": safe + rest}).encode(), secret=True).message == safe


def test_hides_any_other_message():
    body = json.dumps({"message": "hunter2: exceeded quota: team"}).encode()
    assert "hunter2" not in error_from_response(403, body, secret=True).message
