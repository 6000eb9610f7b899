import pytest

from common.cli.preview.assumptions import named_secrets


@pytest.mark.parametrize(
    ("message", "secrets"),
    [
        ("There is no certificate in Secret db.tls.", {("default", "db.tls")}),
        ("Secret monitoring/alertmanager-main, alertmanager.yaml: no route", {("monitoring", "alertmanager-main")}),
        ("Secret a does not match Secret other/b", {("default", "a"), ("other", "b")}),
    ],
)
def test_a_secret_is_named_with_or_without_its_namespace(message, secrets):
    assert named_secrets(message, "default") == secrets
