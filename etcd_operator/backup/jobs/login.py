"""Password login for the blocking client of Jobs."""

from __future__ import annotations

import argparse
import time
from collections.abc import Callable, Iterable
from functools import partial
from pathlib import Path

import grpc  # type: ignore[import-untyped]
from aetcd import rpc

from common.sdk import Failure
from etcd_operator.auth.login import password_text
from etcd_operator.auth.observation import ROOT
from etcd_operator.client.channel import AUTH_DISABLED_ERROR, WRONG_PASSWORD_ERROR, is_denial, token_metadata

ETCD_REFUSED = "EtcdRefused"
LOGIN_TIMEOUT_SECONDS = 10.0
TOKEN_TRUSTED_SECONDS = 5.0


def add_login_options(command: argparse.ArgumentParser) -> None:
    """Add the options that SnapshotClient takes as `user` and `password_file`."""
    command.add_argument("--user", default=ROOT, help="etcd user for --password-file (default: root)")
    command.add_argument("--password-file", default="", metavar="FILE", help="file that holds exactly the password")


class Login:
    """A user's token. The password file is read at each login, because the kubelet updates it with its Secret."""

    def __init__(self, user: str, password_file: Path) -> None:
        self._user = user
        self._password_file = password_file
        self.token = ""
        self.worked_at = float("-inf")
        """When etcd last issued the token or accepted a call, on the monotonic clock."""

    def forget(self) -> None:
        """Discard the token."""
        self.token = ""
        self.worked_at = float("-inf")

    def renew(self, channel: grpc.Channel) -> None:
        """Log in. Raises Failure for a wrong password, and RpcError on a learner or without a quorum."""
        self.forget()
        try:
            password = password_text(self._password_file.read_bytes())
        except OSError as error:
            raise Failure(
                ETCD_REFUSED, f"Cannot read --password-file {self._password_file}: {error.strerror}"
            ) from None
        request = rpc.AuthenticateRequest(name=self._user, password=password)
        try:
            self.token = rpc.AuthStub(channel).Authenticate(request, timeout=LOGIN_TIMEOUT_SECONDS).token
        except grpc.RpcError as error:
            if WRONG_PASSWORD_ERROR in (error.details() or ""):
                message = f"etcd rejects the password of user {self._user}; put the current one in its Secret"
                raise Failure(ETCD_REFUSED, message) from None
            if AUTH_DISABLED_ERROR not in (error.details() or ""):
                raise
            self.token = ""
        self.worked_at = time.monotonic()


class BlockingLoginChannel:
    """A gRPC channel whose calls carry a token.

    A unary call that is denied is repeated once after logging in. A stream cannot be repeated, so it logs in first,
    unless the token has just worked.
    """

    def __init__(self, channel: grpc.Channel, login: Login) -> None:
        self._channel = channel
        self._login = login

    def __getattr__(self, name: str) -> object:
        return getattr(self._channel, name)

    def unary_unary(self, *args: object, **options: object) -> Callable[..., object]:
        """Return the function with which a stub calls a method."""
        return partial(self._call, self._channel.unary_unary(*args, **options))

    def unary_stream(self, *args: object, **options: object) -> Callable[..., object]:
        """Return the function with which a stub opens a stream of responses."""
        return partial(self._open, self._channel.unary_stream(*args, **options))

    def stream_stream(self, *args: object, **options: object) -> Callable[..., object]:
        """Return the function with which a stub opens a bidirectional stream."""
        return partial(self._open, self._channel.stream_stream(*args, **options))

    def _call(self, call: Callable[..., object], request: object, **options: object) -> object:
        try:
            response = call(request, metadata=token_metadata(self._login.token), **options)
        except grpc.RpcError as error:
            if error.code() == grpc.StatusCode.DEADLINE_EXCEEDED:
                self._login.forget()  # a token from before a restore makes every call hang
            if not is_denial(error.details() or ""):
                raise
            self._login.renew(self._channel)
            return call(request, metadata=token_metadata(self._login.token), **options)
        if self._login.token:  # some calls succeed without one
            self._login.worked_at = time.monotonic()
        return response

    def _open(
        self, call: Callable[..., object], request: object, metadata: Iterable[object] = (), **options: object
    ) -> object:
        if time.monotonic() - self._login.worked_at > TOKEN_TRUSTED_SECONDS:
            self._login.renew(self._channel)
        return call(request, metadata=(*metadata, *token_metadata(self._login.token)), **options)
