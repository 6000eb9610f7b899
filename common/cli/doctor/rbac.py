"""Checks the user's permissions for each command, and the permissions of the operators."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress

from common.cli.backup.copy_removal import GENERATED_KINDS
from common.cli.doctor.findings import Check, Finding, join_first
from common.cli.doctor.operators import deployment_name, installations, installed
from common.cli.doctor.permissions import (
    Account,
    Permission,
    denied_permissions,
    describe_permissions,
    describe_scope,
    permissions,
)
from common.cli.doctor.profile import profile_of
from common.cli.doctor.survey import Survey, Unreadable
from common.cli.features.application import Application
from common.kube.resource import (
    CONFIG_MAP,
    CORE_EVENT,
    DISRUPTION_BUDGET,
    EVENT,
    JOB,
    LEASE,
    NAMESPACE,
    NETWORK_POLICY,
    POD,
    PVC,
    ROLE_BINDING,
    SECRET,
    SERVICE,
    STATEFUL_SET,
)

USER = Check("Your RBAC")
OPERATOR = Check("Operator RBAC")
Grant = tuple[Account, str | None, list[Permission]]
"""What an account needs in a namespace, or in all."""


def command_permissions(applications: Sequence[Application]) -> dict[str, list[Permission]]:
    """Return what each command needs for its complete result."""
    clusters = [application.clusters[0].resource for application in applications]
    rehearsals = [application.rehearsal.resource for application in applications if application.rehearsal]
    restores = [application.restore for application in applications if application.has_backups]
    read = permissions("get list", *clusters)
    inspect = [*read, *permissions("list", POD, PVC, STATEFUL_SET, CORE_EVENT)]
    connect = [*read, *permissions("list", POD), *permissions("get", SECRET)]
    forward = permissions("get create", POD, subresource="portforward")
    connect += forward
    edit = [*read, *permissions("patch", *clusters)]
    logs = permissions("get", POD, subresource="log")
    job = [*permissions("create get delete", JOB), *permissions("list", POD), *logs]
    return {
        "status": inspect,
        "why": inspect,
        "report": read,
        "plan": [*edit, *connect, *permissions("create", *clusters)],
        "rehearse": [*read, *permissions("create", *clusters), *permissions("create get", *rehearsals)],
        "backup": [*read, *permissions("create get", *(a.snapshot for a in applications if a.has_backups))],
        "backups": [*read, *job],
        "history": [*read, *job, *forward, *permissions("create", *restores)],
        "restore": [*read, *job, *permissions("create get delete", *restores)],
        "delete-copy": [
            *read,
            *permissions("delete", *clusters),
            *permissions("list delete", *restores, *GENERATED_KINDS),
        ],
        "restart": edit,
        "pause": edit,
        "hibernate": edit,
        "resume": edit,
        "maintain": edit,
        "connect": connect,
        "migrate": [
            *permissions("list", STATEFUL_SET, SERVICE, PVC, DISRUPTION_BUDGET),
            *permissions("get", SECRET, CONFIG_MAP),
        ],
        "doctor": [*inspect, *job, *permissions("get", SECRET)],
        "support-bundle": [*inspect, *logs, *permissions("list", SECRET)],
    }


def check_user(survey: Survey) -> Iterator[Finding]:
    """Check which commands the user can run. A read-only user is no fault, so nothing fails."""
    needs = command_permissions(installed(survey))
    missing = denied_permissions(survey.api, (p for needed in needs.values() for p in needed), survey.scope)
    limited = [command for command, needed in needs.items() if set(needed).intersection(missing)]
    if usable := [command for command in needs if command not in limited]:
        yield USER.ok(f"You may use {', '.join(usable) if limited else 'all commands'} {describe_scope(survey.scope)}")
    if limited:
        denied = describe_permissions(missing, limit=len(missing))
        yield USER.warning(
            f"You lack permissions for {', '.join(limited)}",
            f"Ask for the edit role {describe_scope(survey.scope)}. You may not {denied}.",
        )


def operator_permissions(application: Application) -> list[Permission]:
    """Return what an operator needs in a namespace that it watches. Some watches are optional."""
    operator = application.operator()
    kinds = [kind.resource for kind in operator.kinds if kind.resource.namespaced]
    watches = [watch for watch in operator.watches if watch.fallback is None and not watch.optional]
    owned = (w for w in watches if w.label_selector or w.resource == DISRUPTION_BUDGET)
    applied = [w.resource for w in owned if not w.only_metadata and w.resource not in (POD, PVC)]
    return [
        *permissions("list watch", *kinds, *(watch.resource for watch in watches)),
        *permissions("patch", *kinds, PVC),
        *permissions("patch", *kinds, subresource="status"),
        *permissions("create patch", *applied),
        *permissions("get create patch", SECRET),
        *permissions("delete", STATEFUL_SET),
        *permissions("create", EVENT),
        *profile_of(application).permissions,
        *_for_copies(application),
    ]


def _for_copies(application: Application) -> list[Permission]:
    removal = permissions("delete", application.clusters[0].resource) if application.rehearsal else []
    isolation = permissions("get list create patch delete", NETWORK_POLICY) if application.has_backups else []
    return [*removal, *isolation]


def _is_optional(application: Application, permission: Permission) -> bool:
    """Whether the operator manages its clusters without a permission."""
    operator = application.operator()
    kinds = [kind.resource for kind in operator.kinds if kind.optional]
    is_watched = permission.resource == NETWORK_POLICY and any(w.resource == NETWORK_POLICY for w in operator.watches)
    return permission.resource in kinds or (permission in _for_copies(application) and not is_watched)


def check_operator_accounts(survey: Survey) -> Iterator[Finding]:
    """Check the ServiceAccount of each operator, if the user can find and review it."""
    sufficient = []
    hidden = defaultdict(list)
    for application in installed(survey):
        name = deployment_name(application)
        try:
            grants = list(_grants(survey, application))
            lacking = [
                (who, scope, denied_permissions(survey.api, needed, scope, who)) for who, scope, needed in grants
            ]
        except Unreadable as error:
            hidden[str(error)].append(name)
            continue
        for account, scope, missing in lacking:
            if missing and _is_deleted(survey, scope):
                remedy = "Recreate it with the operator's Role and RoleBinding, or remove it from watchNamespaces."
                yield OPERATOR.failed(f"{name} watches namespace {scope}, which does not exist", remedy)
            elif missing:
                remedy = f"Apply the RBAC objects of {name} again, from its manifest or the Helm chart."
                report = OPERATOR.warning if all(_is_optional(application, p) for p in missing) else OPERATOR.failed
                yield report(f"{account} may not {describe_permissions(missing)} {describe_scope(scope)}", remedy)
        if not grants:
            hidden["No Deployment was found for this namespace"].append(name)
        elif not any(missing for _, _, missing in lacking):
            sufficient.append(name)
    if sufficient:
        yield OPERATOR.ok(f"{join_first(sufficient)} may watch and manage clusters")
    for reason, names in hidden.items():
        yield OPERATOR.not_checked(reason if len(names) == len(installed(survey)) else f"{join_first(names)}: {reason}")


def _is_deleted(survey: Survey, namespace: str | None) -> bool:
    with suppress(Unreadable):
        return namespace is not None and survey.get(NAMESPACE, "", namespace) is None
    return False


def _grants(survey: Survey, application: Application) -> Iterator[Grant]:
    needed = operator_permissions(application)
    try:
        found = installations(survey, application)
    except Unreadable:
        if not (accounts := _bound_accounts(survey, deployment_name(application))):
            raise
        yield from ((account, survey.scope, needed) for account in accounts)
        return
    for installation in (candidate for candidate in found if candidate.watches(survey.scope)):
        account = installation.account
        if "--all-namespaces" in installation.container["args"]:
            yield account, None, needed
        else:
            scopes = [survey.scope] if survey.scope else installation.watched or [n.name for n in survey.namespaces]
            yield from ((account, scope, needed) for scope in scopes)
        if installation.elects_leader:
            yield account, installation.namespace, permissions("get create patch", LEASE)


def _bound_accounts(survey: Survey, name: str) -> list[Account]:
    """Find an operator that is limited to some namespaces by its RoleBinding in the user's."""
    subjects = []
    with suppress(Unreadable):
        bindings = survey.namespaces[0].all(ROLE_BINDING) if survey.scope else []
        subjects = [subject for binding in bindings for subject in binding.get("subjects", ())]
    named = (s for s in subjects if (s["kind"], s["name"]) == ("ServiceAccount", name))
    return sorted({Account(subject.get("namespace") or str(survey.scope), name) for subject in named})
