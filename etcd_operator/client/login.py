"""Attaches an auth token to the operator's calls, and logs in when a member asks for one.

Logging in costs a bcrypt comparison and a Raft entry, and needs a voter with a quorum, so tokens are kept between
reconciles. That also keeps the members observable after they lose their quorum.
"""

from __future__ import annotations

from collections import OrderedDict
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from types import ModuleType
from typing import Any

from etcd_operator.auth.login import PasswordCredentials
from etcd_operator.client.channel import AUTH_DISABLED_ERROR, WRONG_PASSWORD_ERROR, is_denial, token_metadata

MAX_CACHED_TOKENS = 4096


@dataclass
class Token:
    """The token of one cluster. It is valid on every member that was running when it was issued."""

    value: str = field(default="", repr=False)
    timed_out: bool = False
    """True after a timeout. A simple token names a Raft index, and a member waits for that index before it checks the
    token. A restore resets the index, so an older token makes calls hang instead of fail.
    """

    @property
    def kind(self) -> str:
        """The issuer's --auth-token type, `jwt` or `simple`; empty without a token."""
        return "" if not self.value else "jwt" if self.value.count(".") > 1 else "simple"


_TOKENS: OrderedDict[tuple[str, str], Token] = OrderedDict()


def token_of(credentials: PasswordCredentials) -> Token:
    """Return the cache entry for these credentials."""
    key = (credentials.scope, credentials.user)
    token = _TOKENS[key] = _TOKENS.pop(key, Token())
    if len(_TOKENS) > MAX_CACHED_TOKENS:
        _TOKENS.popitem(last=False)
    return token


class LoginChannel:
    """A gRPC channel whose unary calls carry the token. A call that is denied is repeated once after logging in."""

    def __init__(self, rpc: ModuleType, channel: Any, credentials: PasswordCredentials, login_timeout: float) -> None:
        self._rpc = rpc
        self._channel = channel
        self._credentials = credentials
        self._login_timeout = login_timeout
        self._token = token_of(credentials)

    def __getattr__(self, name: str) -> object:
        return getattr(self._channel, name)

    @property
    def without_token(self) -> object:
        """The same connection, for calls that carry no token."""
        return self._channel

    def unary_unary(self, method: str, *args: object, **options: object) -> Callable[..., Awaitable[object]]:
        """Return the function with which a stub calls a method."""
        call: Callable[..., Awaitable[object]] = self._channel.unary_unary(method, *args, **options)
        return call if method.endswith("/Authenticate") else partial(self._call, call)

    async def log_in(self) -> bool:
        """Replace the token, and return False if etcd rejects every password. Raises AioRpcError if it cannot tell."""
        authenticate = self._rpc.AuthStub(self._channel).Authenticate
        for password in self._credentials.passwords:
            request = self._rpc.AuthenticateRequest(name=self._credentials.user, password=password)
            try:
                self._token.value = (await authenticate(request, timeout=self._login_timeout)).token
            except self._rpc.AioRpcError as error:
                if WRONG_PASSWORD_ERROR in (error.details() or ""):
                    continue
                if AUTH_DISABLED_ERROR not in (error.details() or ""):
                    raise
                self._token.value = ""
            self._token.timed_out = False
            return True
        if self._credentials.passwords:
            self._token.value = ""  # so that calls are denied instead of hanging
            self._token.timed_out = False
        return False

    async def _call(self, call: Callable[..., Awaitable[object]], request: object, **options: object) -> object:
        token = self._token
        send = partial(call, request, **options)
        if token.timed_out:
            with suppress(self._rpc.AioRpcError):  # without a quorum, the old token is still the best there is
                await self.log_in()
        try:
            return await send(metadata=token_metadata(token.value))
        except self._rpc.AioRpcError as error:
            if error.code().name == "DEADLINE_EXCEEDED" and token.value and self._credentials.passwords:
                token.timed_out = True
            if not is_denial(error.details() or ""):
                raise
            denial = error
        if token.value and self._credentials.certificate:
            # TLS may have been turned on since the login. A certificate that names root needs no quorum.
            try:
                response = await send()
            except self._rpc.AioRpcError as error:
                if not is_denial(error.details() or ""):
                    raise
            else:
                token.value = ""
                return response
        if not await self.log_in():
            raise denial
        return await send(metadata=token_metadata(token.value))
