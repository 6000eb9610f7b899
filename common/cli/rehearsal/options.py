"""The fields of a rehearsal that flags set."""

from __future__ import annotations

from copy import deepcopy

import msgspec

from common.cli import terminal
from common.cli.api import Object
from common.cli.errors import USAGE, CommandError
from common.cli.features.values import mappings, value
from common.features.rehearsal.api import CHECK_CONTAINER, RehearsalOptions
from common.kube.resource import JOB
from common.manifests.read import read_manifests


def flag_options(members: int | None, check_file: str | None, deadline: float | None) -> Object:
    """Return the fields of the flags that are given. Raises CommandError or InputError."""
    fields: Object = {}
    if members is not None:
        fields["members"] = members
    if check_file is not None:
        fields["check"] = _read_check(check_file)
    if deadline is not None:
        fields["deadlineSeconds"] = int(deadline)
        try:
            msgspec.convert({"deadlineSeconds": int(deadline)}, RehearsalOptions)
        except msgspec.ValidationError:
            raise CommandError("--deadline: Expected a duration from 30s to 168h", USAGE) from None
    return fields


def _read_check(file: str) -> Object:
    documents = read_manifests([file])
    if [(document.api_version, document.kind) for document in documents] != [(JOB.api_version, JOB.kind)]:
        raise CommandError(f"--check: {file} must have one Job of batch/v1 and nothing else. Apply the rest first.")
    job = value(documents[0].object, dict, "spec")
    template = deepcopy(value(job, dict, "template"))
    containers = list(mappings(template, "spec", "containers"))
    if len(containers) != 1 or not value(containers[0], str, "image"):
        raise CommandError(f"--check: {file}: spec.template.spec.containers must have one container, with an image.")
    if ignored := [f"spec.{field}" for field in job if field != "template" and job[field]]:
        terminal.warn(f"{file}: Ignoring {', '.join(ignored)}. The check runs once, within the rehearsal's deadline.")
    template["spec"].pop("restartPolicy", None)
    container = containers[0]
    container["name"] = CHECK_CONTAINER
    own: Object = {field: container.pop(field) for field in ("image", "command", "args") if field in container}
    return {**own, "podTemplate": template}
