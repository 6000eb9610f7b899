"""Runs all checks in order."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.cli.applications import applications
from common.cli.doctor import buckets, copies, health, images, operators, rbac, secrets, storage
from common.cli.doctor.findings import Check, Finding
from common.cli.doctor.profile import profile_of
from common.cli.doctor.survey import Namespace, Survey, guarded


def run_checks(survey: Survey, *, jobs: bool) -> list[Finding]:
    """Return all findings. Without `jobs`, nothing is created."""
    findings = [
        *operators.check_kubernetes(survey),
        *operators.check_kinds(survey),
        *operators.check_operators(survey),
        *guarded(rbac.USER, rbac.check_user(survey)),
        *rbac.check_operator_accounts(survey),
    ]
    for namespace in survey.namespaces:
        findings += (replace(found, namespace=namespace.name) for found in _check_namespace(namespace, jobs=jobs))
    for application in survey.applications:
        for kind in application.auxiliary:
            findings += guarded(health.HEALTH, health.check_auxiliary(survey, application, kind))
    for application in applications():
        for check in profile_of(application).shared_checks:
            findings += check(survey)
    return findings


def _check_namespace(namespace: Namespace, *, jobs: bool) -> Iterator[Finding]:
    probed: set[str] = set()
    access = list(buckets.check_buckets(namespace, probed, jobs=jobs))  # first, since its Jobs also try their image
    yield from health.check_health(namespace)
    yield from guarded(health.HEALTH, health.check_rehearsals(namespace))
    for application in operators.installed(namespace.survey):
        for name, check in (profile_of(application).checks or {}).items():
            yield from guarded(Check(name), check(namespace))
    yield from guarded(storage.STORAGE, storage.check_storage(namespace))
    yield from guarded(storage.STORAGE, copies.check_leftovers(namespace))
    yield from guarded(storage.QUOTAS, storage.check_quotas(namespace))
    yield from guarded(images.IMAGES, images.check_images(namespace, probed))
    yield from guarded(secrets.SECRETS, secrets.check_secrets(namespace))
    yield from access
