"""An operator with users, whose database is a fake: a ConfigMap that lists the accounts."""

from dataclasses import replace

from msgspec import Struct

from common.control.key import owner_key
from common.features.certificates.spec import Subject
from common.features.users.accounts import observe_accounts
from common.features.users.api import AllowedNamespace, UserSpec, user_kind
from common.features.users.application import Connection, IssuedCertificate, UserApplication
from common.features.users.policy import UserPolicy
from common.features.users.reconciler import user_reconciler
from common.kube import informer
from common.sdk import (
    CONFIG_MAP,
    SECRET,
    Key,
    Kind,
    Operator,
    Plan,
    RawObject,
    Reason,
    Reconciler,
    Reconcilers,
    Resource,
    apply_all,
    main,
    owned_object,
    watch_owned,
)

NAME = "safe-operator"
GROUP = "safe.triad.dev"


class Allowed(AllowedNamespace, frozen=True, kw_only=True):
    level: int = 1


class SafeSpec(Struct, frozen=True):
    allowed: list[Allowed] = []
    hint: str = ""


class SafeUserSpec(UserSpec, frozen=True, kw_only=True):
    level: int = 1
    password: bool = True


class Observation(Struct):
    key: Key
    manifest: dict


SAFE = Kind(Resource(GROUP, "v1", "Safe", "safes"), SafeSpec, None, "safe")
USER = user_kind(Resource(GROUP, "v1", "SafeUser", "safeusers"), SafeUserSpec, "A user of a Safe.")
POLICY = UserPolicy(
    application="safe",
    kind=replace(USER, categories=()),  # its CRD stays installed, and other tests list the category triad
    cluster_kinds=(SAFE,),
    allowed_namespaces=lambda safe: safe.spec.allowed,
    validate=lambda spec, safe: None,
    excess=lambda spec, allowed: "spec.level" if spec.level > allowed.level else "",
    has_password=lambda spec: spec.password,
)


def entry(account):
    return f"{account.spec.level}/{account.password_version}"


async def observe(key, safe, world):
    accounts = await observe_accounts(POLICY, safe, world)
    data = {account.username: entry(account) for account in accounts.admitted}
    return Observation(key, owned_object(NAME, safe, CONFIG_MAP, key.name, {"data": data} if data else {}))


async def connection(safe, account, world):
    subject = Subject(common_name=account.username, client=True)
    return Connection(
        entries={"host": safe.metadata.name} | ({"hint": safe.spec.hint} if safe.spec.hint else {}),
        certificate=IssuedCertificate(ca_secret="ca", subject=subject, lifetime_seconds=3600),
    )


async def verify(safe, account, secret, world):
    database = await world.lookup.live(CONFIG_MAP, safe.metadata.namespace, safe.metadata.name, dict) or {}
    applied = database.get("data", {}).get(secret.data["username"].decode()) == entry(account)
    return None if applied else Reason("Provisioning", "The account is not applied")


ROLES = Reconcilers(
    Reconciler((SAFE,), observe, lambda observed: Plan(apply_all([observed.manifest], "Updating the accounts"))),
    user_reconciler(UserApplication(operator=NAME, policy=POLICY, connection=connection, verify=verify)),
)
OPERATOR = Operator(
    name=NAME,
    kinds=ROLES.kinds,
    watches=(watch_owned(NAME, CONFIG_MAP, RawObject), informer.identities(SECRET, own=NAME, key_of=owner_key)),
    observe=ROLES.observe,
    analyze=ROLES.analyze,
    act=ROLES.act,
)

if __name__ == "__main__":
    raise SystemExit(main(OPERATOR))
