from __future__ import annotations

import base64
import json
import traceback
from pathlib import Path
from typing import Any

import pytest
import yaml

from common.kube.config import in_cluster_config, load_client_config
from common.kube.kubeconfig import ConfigError, load
from tests.support.kube.kubeconfig import kubeconfig

Json = dict[str, Any]


def test_relative_paths_start_at_the_kubeconfig_directory(tmp_path: Path) -> None:
    (tmp_path / "pki").mkdir()
    for name in ("ca", "crt", "key"):
        (tmp_path / "pki" / name).write_text(name)
    user = {"client-certificate": "pki/crt", "client-key": str(tmp_path / "pki/key"), "tokenFile": "token"}
    path = kubeconfig(tmp_path / "config", user=user, cluster={"certificate-authority": "pki/ca"})
    access = load_client_config(path)
    assert (access.ca_data, access.certificate, access.key) == (b"ca", b"crt", b"key")
    assert access.token_file == str(tmp_path / "token")
    assert access.server == "https://here:6443"
    assert access.namespace == "ns-here"
    assert not access.insecure


def test_inline_data_takes_precedence_over_files(tmp_path: Path) -> None:
    data = base64.b64encode(b"inline").decode()
    cluster = {"certificate-authority": "missing", "certificate-authority-data": data}
    assert load_client_config(kubeconfig(tmp_path / "config", cluster=cluster)).ca_data == b"inline"


def test_first_file_to_define_an_entry_wins(tmp_path: Path) -> None:
    one = kubeconfig(tmp_path / "one", "x", current="", user={"token": "of-one"})
    two = kubeconfig(tmp_path / "two", "x", current="x", user={"token": "of-two"})
    three = kubeconfig(tmp_path / "three", "y", user={"token": "of-three"})
    environment = {"KUBECONFIG": f"{one}:{tmp_path / 'missing'}:{two}:{three}"}
    assert load_client_config(environment=environment).token == "of-one"
    assert load_client_config(context="y", environment=environment).token == "of-three"


def test_only_boolean_true_disables_verification(tmp_path: Path) -> None:
    assert not load_client_config(kubeconfig(tmp_path / "a", cluster={"insecure-skip-tls-verify": "true"})).insecure
    assert load_client_config(kubeconfig(tmp_path / "b", cluster={"insecure-skip-tls-verify": True})).insecure


@pytest.mark.parametrize("user", [{"auth-provider": {"name": "gcp"}}, {"username": "u"}])
def test_unsupported_authentication_is_explained(tmp_path: Path, user: Json) -> None:
    with pytest.raises(ConfigError, match="use a token or a client certificate"):
        load_client_config(kubeconfig(tmp_path / "config", user=user))


def test_invalid_yaml_is_not_quoted(tmp_path: Path) -> None:
    (tmp_path / "config").write_text("users: [{user: {token: s3cret}}: {")
    with pytest.raises(ConfigError) as raised:
        load_client_config(str(tmp_path / "config"))
    assert "s3cret" not in str(raised.value)


def test_missing_kubeconfig_is_explained(tmp_path: Path) -> None:
    with pytest.raises(ConfigError, match="--kubeconfig or KUBECONFIG"):
        load_client_config(environment={"HOME": str(tmp_path)})


def test_an_unknown_context_is_named(tmp_path: Path) -> None:
    with pytest.raises(ConfigError, match="'other'"):
        load_client_config(kubeconfig(tmp_path / "config"), "other")


def test_rotated_token_is_reread(tmp_path: Path) -> None:
    for name, content in (("token", "first\n"), ("namespace", "home"), ("ca.crt", "")):
        (tmp_path / name).write_text(content)
    access = in_cluster_config("10.0.0.1", "443", tmp_path)
    assert access.headers()["Authorization"] == "Bearer first"
    (tmp_path / "token").write_text("second")
    assert access.headers()["Authorization"] == "Bearer first"
    assert access.refresh()
    assert access.headers()["Authorization"] == "Bearer second"
    assert not access.refresh()
    access._token_read -= 61
    (tmp_path / "token").write_text("third")
    assert access.headers()["Authorization"] == "Bearer third"
    assert access.namespace == "home"


def test_ipv6_addresses_are_bracketed(tmp_path: Path) -> None:
    assert in_cluster_config("fd00::1", "443", tmp_path).server == "https://[fd00::1]:443"


def test_repr_hides_credentials(tmp_path: Path) -> None:
    path = kubeconfig(tmp_path / "config", user={"token": "s3cret", "client-key-data": "czNjcmV0"})
    assert "s3cret" not in repr(load([Path(path)]))
    assert "s3cret" not in repr(load_client_config(kubeconfig(tmp_path / "other", user={"token": "s3cret"})))


def test_empty_files_in_a_list_are_skipped(tmp_path):
    (tmp_path / "empty").write_text("# nothing\n")
    listed = f"{tmp_path / 'empty'}::{kubeconfig(tmp_path / 'config')}"
    assert load_client_config(environment={"KUBECONFIG": listed}).namespace == "ns-here"
    with pytest.raises(ConfigError, match=r"no current-context.*--context"):
        load_client_config(str(tmp_path / "empty"))


def test_stale_entries_of_other_contexts_are_ignored(tmp_path):
    stale = kubeconfig(tmp_path / "a", "old", user={"exec": {"args": 1}}, cluster={"certificate-authority": "gone"})
    assert load_client_config(f"{stale}:{kubeconfig(tmp_path / 'b')}", "here").namespace == "ns-here"


def test_paths_are_relative_to_the_file_that_defines_the_entry(tmp_path):
    (tmp_path / "users").write_text("users: [{name: here, user: {client-certificate: pem, client-key: pem}}]")
    clusters = kubeconfig(tmp_path / "other/config", cluster={"certificate-authority": "pem"})
    (tmp_path / "pem").write_text("user")
    (tmp_path / "other/pem").write_text("cluster")
    access = load_client_config(f"{tmp_path / 'users'}:{clusters}")
    assert (access.certificate, access.ca_data) == (b"user", b"cluster")


def test_json_indented_with_tabs_is_read(tmp_path):
    path = Path(kubeconfig(tmp_path / "config", user={"tokenFile": "token"}))
    path.write_text(json.dumps(yaml.safe_load(path.read_text()), indent="\t"))
    assert load_client_config(str(path)).token_file == str(tmp_path / "token")


def test_json_with_an_escaped_surrogate_pair_is_read(tmp_path):
    path = Path(kubeconfig(tmp_path / "config", user={"token": "t"}))
    path.write_text(json.dumps({**yaml.safe_load(path.read_text()), "preferences": {"icon": "\N{ROCKET}"}}))
    assert load_client_config(str(path)).token == "t"


@pytest.mark.parametrize(
    "text",
    [
        "s3cret",
        "[s3cret]",
        "users: [s3cret]",
        "users: [{name: a, user: s3cret}]",
        "users: [{user: {token: s3cret}}, {name: b}]",
    ],
)
def test_a_malformed_file_is_named_but_not_quoted(tmp_path, text):
    (tmp_path / "config").write_text(text)
    with pytest.raises(ConfigError, match="config is not a kubeconfig") as raised:
        load_client_config(str(tmp_path / "config"))
    assert "s3cret" not in "".join(traceback.format_exception(raised.value))


def test_a_named_context_never_falls_back_to_the_service_account(tmp_path, monkeypatch):
    monkeypatch.setattr("common.kube.config.SERVICE_ACCOUNT", tmp_path)
    (tmp_path / "token").touch()
    kubeconfig(tmp_path / ".kube/config")
    environment = {"HOME": str(tmp_path), "KUBERNETES_SERVICE_HOST": "127.0.0.1"}
    assert load_client_config(context="here", environment=environment).server == "https://here:6443"
