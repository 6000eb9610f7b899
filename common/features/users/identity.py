"""A user's name in the database, and the parts of its Secret that determine it.

A certificate cannot be revoked, but its account can be deleted. A recreated resource therefore gets another username.
The identity is stored in the Secret, so that a namespace that is restored with its Secrets keeps its usernames.
"""

from __future__ import annotations

import hashlib
import re

from common.features.certificates.spec import MAX_COMMON_NAME_LENGTH
from common.features.users.api import ROTATE_CREDENTIALS
from common.keys import core_keys
from common.kube.objects import ObjectMeta, Secret
from common.resources.kind import CustomResource
from common.workload.manifests import has_previous_owner
from common.workload.names import INSTANCE_LABEL, KIND_LABEL

IDENTITY = core_keys.USER_IDENTITY
ROTATION = core_keys.ROTATION
USERNAME_KEY = "username"
PASSWORD_KEY = "password"  # noqa: S105
PASSWORD_BYTES = 24

_DIGEST_LENGTH = 16
_MAX_PREFIX_LENGTH = MAX_COMMON_NAME_LENGTH - _DIGEST_LENGTH - 1
_USERNAME = re.compile(rf"[a-z0-9][-a-z0-9.]*\.[0-9a-f]{{{_DIGEST_LENGTH}}}")
_PASSWORD = re.compile(rb"[0-9a-f]{%d}" % (2 * PASSWORD_BYTES))


def belongs_to(secret: ObjectMeta, user: CustomResource) -> bool:
    """Whether the operator wrote a Secret for a user of this kind and name."""
    if (owner := secret.controller) is not None:
        return (owner.kind, owner.name) == (user.kind.resource.kind, user.metadata.name)
    return (secret.labels.get(KIND_LABEL), secret.labels.get(INSTANCE_LABEL)) == (user.kind.key, user.metadata.name)


def is_current(secret: ObjectMeta, user: CustomResource) -> bool:
    """Whether a Secret is this user's, and not that of a deleted resource with the same name."""
    return belongs_to(secret, user) and not has_previous_owner(secret, user.metadata)


def identity_of(user: CustomResource, secret: ObjectMeta | None) -> str:
    """Return the identity in effect, given the user's current Secret."""
    stored = "" if secret is None else secret.annotations.get(IDENTITY, "")
    return stored or user.status.get("identity") or user.metadata.uid


def has_lost_certificate(user: CustomResource, secret: ObjectMeta | None, *, has_password: bool) -> bool:
    """Whether the Secret of a user who logs in with a certificate was deleted, which counts as a rotation."""
    return secret is None and not has_password and bool(user.status.get("binding"))


def next_identity(identity: str) -> str:
    """Return an identity that the user never had."""
    return _digest(identity)


def rotation_of(user: CustomResource, secret: ObjectMeta | None) -> str:
    """Return the rotation request that the credentials were generated for."""
    reported: str = user.status.get("rotation", "")
    return reported if secret is None else secret.annotations.get(ROTATION, reported)


def pending_rotation(user: CustomResource, secret: ObjectMeta | None) -> str:
    """Return the rotation request that has not been carried out, or an empty string."""
    request = user.metadata.annotations.get(ROTATE_CREDENTIALS, "")
    return "" if request == rotation_of(user, secret) else request


def desired_identity(user: CustomResource, secret: ObjectMeta | None, *, has_password: bool) -> str:
    """Return the identity after any pending rotation, which changes that of a user without a password."""
    identity = identity_of(user, secret)
    return next_identity(identity) if not has_password and pending_rotation(user, secret) else identity


def username(user: ObjectMeta, identity: str) -> str:
    """Return a name that fits a certificate. No identity gives one resource the name of another."""
    return f"{username_prefix(user.namespace, user.name)}.{_digest(user.namespace, user.name, identity)}"


def username_prefix(namespace: str, name: str = "") -> str:
    """Return how the usernames of a resource begin or, without a name, those of a whole namespace."""
    return f"{namespace}.{name}"[:_MAX_PREFIX_LENGTH]


def is_generated(name: str) -> bool:
    """Whether a name has the form of `username`. That alone does not prove that triad created the account."""
    return _USERNAME.fullmatch(name) is not None


def password_of(secret: Secret | None) -> str:
    """Return the password, or an empty string if it does not have the generated form, which every database accepts."""
    value = b"" if secret is None else secret.data.get(PASSWORD_KEY, b"")
    return value.decode() if _PASSWORD.fullmatch(value) else ""


def password_version(name: str, password: str) -> str:
    """Return a value that changes only with the password. A generated password cannot be guessed from it."""
    return _digest(name, password) if password else ""


def _digest(*parts: str) -> str:
    return hashlib.sha256("/".join(parts).encode()).hexdigest()[:_DIGEST_LENGTH]
