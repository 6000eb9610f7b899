"""Offline, a Secret in the files is checked, and any other is named."""

import pytest

from tests.support.cli.gitops import document, elasticsearch, etcd, text

LOGIN = {"name": "login"}


@pytest.mark.parametrize(
    "cluster", [etcd(auth={"rootPasswordSecret": LOGIN}), elasticsearch(auth={"elasticPasswordSecret": LOGIN})]
)
@pytest.mark.parametrize(
    ("name", "expected_code", "message"),
    [("login", 1, "Secret login has no key password"), ("other", 0, "Secret login is not in the input")],
)
def test_password_is_wrong_only_if_its_secret_is_known_to_lack_it(plan, cluster, name, expected_code, message):
    secret = document("v1", "Secret", name, stringData={"word": "example"})
    code, out, _ = plan(text(cluster, secret), "--offline")
    assert code == expected_code
    assert message in out
