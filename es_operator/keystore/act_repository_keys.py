"""Reads the secure settings of a repository's client from a destination's Secret."""

from __future__ import annotations

import configparser
import json
from collections.abc import Mapping

from common.sdk.storage import (
    CREDENTIAL_SETTINGS,
    KEYS_PROBLEMS,
    azure_key_name,
    gcs_key_name,
    key_names,
    keys_problem,
    service_account_problem,
)
from es_operator.repositories.observation import KeySource, has_only_ca

_S3_SETTINGS = dict(zip(CREDENTIAL_SETTINGS, ("access_key", "secret_key", "session_token"), strict=True))


def client_settings(source: KeySource, data: Mapping[str, bytes]) -> dict[str, str] | str:
    """Return the settings, which are empty for the default client, or a message that says why the Secret has none."""
    present = [key for key, value in data.items() if value]
    if source.provider == "s3":
        if (found := parse_s3_credentials(data)) or has_only_ca(data):
            return found
        needs = "needs the keys access-key and secret-key, or a credentials file with a default profile"
        return keys_problem(source.secret, present) or f"Secret {source.secret} {needs}"
    if source.secret and (problem := KEYS_PROBLEMS[source.provider](source.secret, present)):
        return problem
    if source.provider == "azure":
        key = azure_key_name(present)
        return {"account": source.account} | ({key[0]: _decode(data[key[1]]).removeprefix("?")} if key else {})
    if (name := gcs_key_name(present)) is None:
        return {}
    text = _decode(data[name])
    problem = service_account_problem(text) or _private_key_problem(text)
    return f"{name} in Secret {source.secret} {problem}" if problem else {"credentials_file": text}


def _private_key_problem(service_account: str) -> str:
    """A node parses the file when it starts, and exits if it cannot."""
    from cryptography.exceptions import UnsupportedAlgorithm
    from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey
    from cryptography.hazmat.primitives.serialization import load_pem_private_key

    pem = json.loads(service_account)["private_key"]
    try:
        usable = "BEGIN PRIVATE KEY" in pem and isinstance(load_pem_private_key(pem.encode(), None), RSAPrivateKey)
    except ValueError, TypeError, UnsupportedAlgorithm:
        usable = False
    return "" if usable else "has a damaged private_key; use the file as Google Cloud issued it"


def parse_s3_credentials(data: Mapping[str, bytes]) -> dict[str, str]:
    """Read S3 credentials from individual keys or an AWS `credentials` file. The result is empty if incomplete."""
    names = key_names([key for key, value in data.items() if value])
    found = {_S3_SETTINGS[setting]: _decode(data[key]) for setting, key in names.items()}
    if "credentials" in data and not found:
        found = _parse_aws_file(_decode(data["credentials"]))
    return found if {"access_key", "secret_key"} <= found.keys() else {}


def _parse_aws_file(text: str) -> dict[str, str]:
    parser = configparser.ConfigParser(interpolation=None)
    try:
        parser.read_string(text)
    except configparser.Error:
        return {}
    profile = parser["default"] if parser.has_section("default") else {}
    return {name: profile[word] for word, name in _S3_SETTINGS.items() if profile.get(word)}


def _decode(value: bytes) -> str:
    return value.decode(errors="replace").strip()
