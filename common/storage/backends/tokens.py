"""OAuth bearer tokens, which are renewed before they expire.

MSAL and google-auth get them through a Transport, so that its CA and errors and the one retry policy apply.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Callable

from msgspec import Struct

from common.storage.backends.transport import Request, ServiceError

RENEWAL_SECONDS = 200.0
"""How long before its expiry a token is renewed."""


class Token(Struct, frozen=True):
    """The response of a token service."""

    access_token: str
    expires_in: float


class BearerSigner:
    """Signs requests with the token that `issue` returns. Threads share it."""

    def __init__(self, issue: Callable[[], Token]) -> None:
        self._issue = issue
        self._lock = threading.Lock()
        self._token = ""
        self._renewal = float("-inf")

    def __call__(self, request: Request) -> None:
        """Add the Authorization header. Raises a ServiceError that is not blamed on the bucket."""
        with self._lock:
            if (now := time.monotonic()) >= self._renewal:
                token = self._new_token()
                self._token = token.access_token
                self._renewal = now + max(token.expires_in - RENEWAL_SECONDS, token.expires_in / 2)
            request.headers["authorization"] = f"Bearer {self._token}"

    def _new_token(self) -> Token:
        try:
            return self._issue()
        except ServiceError as refused:
            error = refused
        except ValueError, LookupError, TypeError:  # its text may quote a token
            error = ServiceError(ValueError("the response has no token"))
        error.getting_token = True
        raise error
