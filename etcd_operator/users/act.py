"""The Kubernetes requests that accompany a change to the accounts of EtcdUser resources."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import groupby

from msgspec.structs import replace

from common.sdk import SECRET, ApiError, Client, CustomResource, Object, World
from common.sdk.kube import CERTIFICATE
from common.sdk.users import confirm_revocation, read_password
from etcd_operator.auth.observation import EtcdAccounts
from etcd_operator.users.objects import user_certificate_name
from etcd_operator.users.policy import USER_POLICY

_CERTIFICATE_NAME = "cert-manager.io/certificate-name"


async def read_passwords(accounts: EtcdAccounts, world: World) -> tuple[EtcdAccounts, dict[str, str]]:
    """Return the accounts, without the versions of passwords that have changed meanwhile, and the other passwords."""
    passwords = {}
    for account in accounts.admitted:
        if account.password_version and (password := await read_password(account, world)):
            passwords[account.username] = password
    admitted = tuple(
        account if account.username in passwords else replace(account, password_version="")
        for account in accounts.admitted
    )
    return replace(accounts, admitted=admitted), passwords


async def confirm_revocations(
    cluster: CustomResource, usernames: Iterable[str], world: World, client: Client
) -> tuple[list[str], ApiError | None]:
    """Return the accounts that may be deleted, and why any others may not. One namespace cannot block another."""
    confirmed = []
    failure = None
    for _, group in groupby(sorted(usernames), lambda name: name.partition(".")[0]):
        names = list(group)
        try:
            await confirm_revocation(USER_POLICY, cluster, names, world, client)
        except ApiError as error:
            failure = error
        else:
            confirmed += names
    return confirmed, failure


async def delete_certificate(cluster: CustomResource, username: str, client: Client) -> None:
    """Delete the Certificate that the cluster requested for an account, and the Secret that cert-manager leaves."""
    namespace = cluster.metadata.namespace
    name = user_certificate_name(cluster.metadata.name, username)
    certificate = await client.get_as(CERTIFICATE, namespace, name, Object)
    if certificate is None or all(o.uid != cluster.metadata.uid for o in certificate.metadata.owner_references):
        return
    await client.delete(CERTIFICATE, namespace, name, uid=certificate.metadata.uid)
    secret = await client.get_as(SECRET, namespace, name, Object)
    if secret is not None and secret.metadata.annotations.get(_CERTIFICATE_NAME) == name:
        await client.delete(SECRET, namespace, name, uid=secret.metadata.uid)
