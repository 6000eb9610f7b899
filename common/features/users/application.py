"""What an application supplies for the reconciler of its user kind."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from typing import Any

from msgspec import Struct

from common.control.operator import World
from common.control.plan import Reason
from common.features.certificates.spec import Subject
from common.features.users.api import UserSpec
from common.features.users.observation import Account
from common.features.users.policy import UserPolicy
from common.kube.objects import Secret
from common.resources.kind import CustomResource


class IssuedCertificate(Struct, frozen=True, kw_only=True):
    """A client certificate that the operator signs and renews."""

    ca_secret: str
    """The CA Secret, in the cluster's namespace."""
    subject: Subject
    lifetime_seconds: float


class CopiedCertificate(Struct, frozen=True, kw_only=True):
    """A client certificate that another issuer signs and renews."""

    secret: str
    """The Secret with `tls.crt` and `tls.key`, in the cluster's namespace."""


class Connection(Struct, frozen=True, kw_only=True):
    """How one user connects to a cluster."""

    entries: Mapping[str, str | bytes]
    """Such as `host`, `port`, `uri` and `ca.crt`. The core adds `type`, `provider` and the credentials."""
    certificate: IssuedCertificate | CopiedCertificate | None = None
    warning: Reason | None = None
    """Why clients may be unable to connect although the operator can."""


@dataclass(frozen=True, kw_only=True)
class UserApplication[UserSpecT: UserSpec]:
    """The functions take the cluster's resource, with the spec in effect. An offline plan calls neither."""

    operator: str
    policy: UserPolicy[UserSpecT, Any]
    connection: Callable[[CustomResource, Account[UserSpecT], World], Awaitable[Connection | Reason]]
    """Returns what the Secret must contain, or why it cannot be written. An existing Secret then stays as it is."""
    verify: Callable[[CustomResource, Account[UserSpecT], Secret, World], Awaitable[Reason | None]]
    """Logs in with the Secret and checks the permissions. Returns why that fails, also for an unreachable cluster."""
