"""The `data.triad.dev/v1` EtcdUser."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta

from common.sdk import Resource, doc
from common.sdk.users import UserSpec, user_kind
from etcd_operator.api.v1_security import Permission


class EtcdUserSpec(UserSpec, rename="camel", frozen=True, kw_only=True):
    """The cluster, the permissions and the login method of a user."""

    permissions: Annotated[
        list[Permission], doc("The keys that the user may access."), Meta(min_length=1, max_length=16)
    ]
    login: Annotated[
        Literal["Certificate", "Password"],
        doc(
            "How the user logs in. Certificate: with a client certificate that has its username as common name. "
            "Password: with a password and, if the cluster requires one, a certificate without a common name, as "
            "etcd's HTTP gateway demands. Immutable.",
            defaulted=True,
        ),
    ] = "Certificate"

    @property
    def has_password(self) -> bool:
        """Whether the user logs in with a password."""
        return self.login == "Password"


KIND = user_kind(
    Resource("data.triad.dev", "v1", "EtcdUser", "etcdusers"),
    EtcdUserSpec,
    "A user of an etcd cluster, with a Secret that its application connects with.",
    immutable=("login",),
    stalled=frozenset({"CertificateNotPossible", "PermissionsNotEnforced"}),
)
