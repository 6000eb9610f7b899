"""Exceptions for failed Kubernetes API requests."""

from __future__ import annotations

import re

import msgspec


class ApiError(Exception):
    """A failed API request, with a machine-readable `reason` and a human-readable `message`."""

    def __init__(self, status: int, reason: str, message: str) -> None:
        super().__init__(f"{status} {reason}: {message}")
        self.status = status
        self.reason = reason
        self.message = message
        self.request = ""
        """What was attempted, such as `write Service db`, if the API server answered."""


class NotFound(ApiError):
    """404: the object does not exist."""


class Conflict(ApiError):
    """409: the object already exists, has changed since it was read, or fails a precondition."""


class NameTaken(ApiError):
    """An object with the required name exists and belongs to something else."""

    def __init__(self, what: str, owner: str) -> None:
        message = f"belongs to {owner};" if owner else "is not managed by this operator; delete it or"
        super().__init__(409, "NameTaken", f"{what} already exists and {message} choose another name")
        self.what = what
        """The object's kind and name, separated by a space."""


class Invalid(ApiError):
    """400 or 422: the object is invalid, so retrying does not help."""


class Forbidden(ApiError):
    """403: RBAC, a quota or an admission policy denied the request."""


class Gone(ApiError):
    """410: the resourceVersion is too old, and the client must list again."""


class Unauthorized(ApiError):
    """401: the credentials are missing, expired or invalid."""


class TooManyRequests(ApiError):
    """429 after all retries: the API server is overloaded, or a PodDisruptionBudget blocks an eviction."""


class Unreachable(ApiError):
    """The connection failed or timed out. A write may still have succeeded."""

    def __init__(self, message: str) -> None:
        super().__init__(0, "Unreachable", message)


_BY_STATUS: dict[int, type[ApiError]] = {
    400: Invalid, 401: Unauthorized, 403: Forbidden, 404: NotFound, 409: Conflict, 410: Gone, 422: Invalid,
    429: TooManyRequests,
}  # fmt: skip


class Cause(msgspec.Struct, frozen=True):
    """One cause of a failure, such as an invalid field."""

    reason: str = ""
    message: str = ""
    field: str = ""


class Details(msgspec.Struct, frozen=True, rename="camel"):
    """The details of a Status."""

    causes: tuple[Cause, ...] | None = None
    retry_after_seconds: int | None = None


class Status(msgspec.Struct, frozen=True):
    """The body of an error response, or the object of a watch ERROR event."""

    message: str = ""
    reason: str = ""
    code: int = 0
    details: Details | None = None


_STATUS = msgspec.json.Decoder(Status)
TYPE_ERROR_PREFIXES = ("failed to create typed patch object", "failed to convert new ")
"""Errors for an apply with an unknown field or a malformed value, such as the quantity `4GB`. The API server returns
them as a 500 without a reason, although the object is invalid (kubernetes/kubernetes#122480).
"""
NOT_YET_KNOWN = ("status unknown for quota", "cannot find RESTMapping for APIVersion")
"""Admission answers 403 until a new ResourceQuota has a status, and for up to 30 s after an owner's CRD is created."""
MAX_MESSAGE_LENGTH = 1000  # the error for a rejected CRD can quote its whole schema
_SECRET_SAFE = re.compile(
    r'(secrets( "[^"]*")? is forbidden: )?('
    r'(exceeded quota: |status unknown for quota: |User "[^"]*" cannot |unable to create new content in namespace ).*'
    r"|cannot set (blockOwnerDeletion|an ownerRef) .*"
    r"|ValidatingAdmissionPolicy '[^']*' with binding '[^']*' denied request"
    r'|admission webhook "[^"]*" denied the request'
    r'|Internal error occurred: failed calling webhook "[^"]*")'
)
"""The beginnings of messages that cannot quote a Secret. The explanation that follows a policy's name can."""


def error_from_response(code: int, body: bytes | msgspec.Raw, *, secret: bool = False) -> ApiError:
    """Return the exception for an error response.

    The API server quotes rejected values, so with `secret` only field paths, reasons and who denied it are kept.
    """
    try:
        status = _STATUS.decode(body)
    except msgspec.DecodeError:
        status = Status(message=bytes(body[:200]).decode(errors="replace").strip())
    code = status.code or code
    if code == 500 and status.message.startswith(TYPE_ERROR_PREFIXES):
        code = 422
    if secret:
        causes = (status.details and status.details.causes) or ()
        message = ", ".join(f"{c.field}: {c.reason}" for c in causes) or "details hidden to protect Secret data"
        if safe := _SECRET_SAFE.match(status.message):
            message = safe[0][:MAX_MESSAGE_LENGTH]
    else:
        message = status.message[:MAX_MESSAGE_LENGTH]
    pending = code == 403 and any(text in status.message for text in NOT_YET_KNOWN)
    error_class = ApiError if pending else _BY_STATUS.get(code, ApiError)
    return error_class(code, status.reason or error_class.__name__, message)
