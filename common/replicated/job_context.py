"""Passes a cluster's spec and credentials to its Jobs, in variables, which an older Job image ignores. Pure."""

from __future__ import annotations

from collections.abc import Mapping

import msgspec

from common.control.plan import Manifest
from common.control.spec.accepted_spec import json_in_effect
from common.features.backups.workloads.arguments import format_args
from common.features.backups.workloads.jobs import SECRETS_DIRECTORY, SecretMount
from common.replicated.application import Credential
from common.resources.kind import CustomResource

DATA_ID_VARIABLE = "TRIAD_DATA_ID"
OPTIONS_VARIABLE = "TRIAD_OPTIONS"
"""Command-line options that an older Job image would reject."""
SPEC_VARIABLE = "TRIAD_SPEC"
CREDENTIALS_VARIABLE = "TRIAD_CREDENTIALS"
"""The path of each credential's file, by name."""
MAX_SPEC_BYTES = 120 * 1024  # Linux starts no process with a variable of 128 KiB
_OMITTED_FIELDS = ("podTemplate", "jobs")
"""Their environment variables may hold passwords."""


def mounts(credentials: Mapping[str, Credential]) -> dict[str, SecretMount]:
    """Return a mount for each credential, in the order of their names."""
    ordered = (credentials[name] for name in sorted(credentials))
    return {f"credential-{index}": SecretMount(one.secret, (one.key,)) for index, one in enumerate(ordered)}


def variables(resource: CustomResource, credentials: Mapping[str, Credential]) -> list[Manifest]:
    """Return the environment of a Job. An oversized spec is omitted, so that a backup that needs none still runs."""
    fields = msgspec.json.decode(json_in_effect(resource) or b"{}")
    spec = _encode({name: value for name, value in fields.items() if name not in _OMITTED_FIELDS})
    paths = {
        name: f"{SECRETS_DIRECTORY}/{directory}/{credentials[name].key}"
        for name, directory in zip(sorted(credentials), mounts(credentials), strict=True)
    }
    found: list[Manifest] = [{"name": CREDENTIALS_VARIABLE, "value": _encode(paths)}]
    if len(spec.encode()) <= MAX_SPEC_BYTES:
        found.append({"name": SPEC_VARIABLE, "value": spec})
    return found


def option_variables(options: Mapping[str, object]) -> list[Manifest]:
    """Return the variable with these options, unless none is set."""
    words = format_args(options)
    return [{"name": OPTIONS_VARIABLE, "value": _encode(words)}] if words else []


def arguments(environment: Mapping[str, str]) -> list[str]:
    """Return the options in a Job's environment."""
    return msgspec.json.decode(environment.get(OPTIONS_VARIABLE, "[]"), type=list[str])


def _encode(value: object) -> str:
    """The kubelet would expand `$(NAME)` and `$$`."""
    return msgspec.json.encode(value, order="sorted").decode().replace("$", r"\u0024")
