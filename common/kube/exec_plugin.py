"""Runs the exec credential plugin of a kubeconfig user and caches its credential.

The official client's runner is not used: it blocks, cannot be timed out or cancelled, and hides the plugin's login
prompts unless stdout is a terminal.
"""

from __future__ import annotations

import asyncio
import os
import subprocess
import time
from contextvars import Context
from datetime import datetime

import msgspec

from common.kube.kubeconfig import Cluster, ConfigError, ExecConfig

TIMEOUT_SECONDS = 300.0  # long enough to log in with a browser
EXPIRY_MARGIN_SECONDS = 10.0  # a credential must still be valid when the request arrives


class Credential(msgspec.Struct, frozen=True, rename="camel"):
    """The status of an ExecCredential."""

    token: str | None = None
    client_certificate_data: str | None = None
    client_key_data: str | None = None
    expiration_timestamp: datetime | None = None

    def __repr__(self) -> str:
        return "Credential(…)"

    def expired(self) -> bool:
        """Whether it must be replaced. Without a timestamp, it lasts until the API server rejects it."""
        expires = self.expiration_timestamp
        return expires is not None and time.time() >= expires.timestamp() - EXPIRY_MARGIN_SECONDS


class _ExecCredential(msgspec.Struct, rename="camel"):
    api_version: str
    status: Credential


class ExecPlugin:
    """One plugin. Concurrent callers share a single run and its result."""

    def __init__(self, config: ExecConfig, cluster: Cluster) -> None:
        self._config = config
        self._cluster = cluster
        self._cached: Credential | None = None
        self._running: asyncio.Task[Credential] | None = None

    async def credential(self) -> Credential:
        """Return the cached credential, or run the plugin for a new one. Raises ConfigError."""
        while self._cached is None or self._cached.expired():
            if self._running is None or self._running.done():
                # An empty context, or it would count as a task of kopf, and end with it, if kopf is the first caller.
                self._running = asyncio.create_task(self._run(), name="exec plugin", context=Context())
            running = self._running
            # Cancellation must not propagate: a caller's timeout would abort a login that others wait for.
            await asyncio.wait([running])
            if not running.cancelled():
                return running.result()
        return self._cached

    def invalidate(self) -> None:
        """Discard the cached credential."""
        self._cached = None

    async def _run(self) -> Credential:
        process, output = await self._start()
        try:
            async with asyncio.timeout(TIMEOUT_SECONDS):
                await output.finished.wait()
        except TimeoutError:
            raise self._error(f"did not finish within {TIMEOUT_SECONDS:g} s; log in with kubectl first") from None
        finally:
            process.close()  # kills it if it is still running
            await output.finished.wait()
        if code := process.get_returncode():
            raise self._error(f"failed with exit code {code}; see its stderr and check that you are logged in")
        self._cached = self._parse(output.data)
        return self._cached

    async def _start(self) -> tuple[asyncio.SubprocessTransport, _Output]:
        config = self._config
        interactive = config.interactive_mode != "Never" and os.isatty(0)
        if config.interactive_mode == "Always" and not interactive:
            raise self._error("has interactiveMode Always; run this command in a terminal")
        environment = os.environ | {variable.name: variable.value for variable in config.env or ()}
        try:
            return await asyncio.get_running_loop().subprocess_exec(
                _Output,
                config.command,
                *config.args or (),
                env=environment | {"KUBERNETES_EXEC_INFO": self._exec_info(interactive)},
                stdin=None if interactive else subprocess.DEVNULL,
                stderr=None,
            )
        except FileNotFoundError:
            hint = config.install_hint or ""
            raise self._error(f"was not found; install it or correct exec.command. {hint}".strip()) from None
        except OSError as error:
            raise self._error(f"cannot be started: {error.strerror}; check exec.command") from None
        except ValueError:
            raise self._error("cannot be started; remove illegal characters from exec.args and exec.env") from None

    def _exec_info(self, interactive: bool) -> str:
        spec: dict[str, object] = {"interactive": interactive}
        if self._config.provide_cluster_info:
            cluster = {
                "server": self._cluster.server,
                "certificate-authority-data": self._cluster.ca,
                "insecure-skip-tls-verify": self._cluster.insecure,
                "tls-server-name": self._cluster.server_name,
                "proxy-url": self._cluster.proxy,
                "config": self._cluster.exec_extension,
            }
            spec["cluster"] = {field: value for field, value in cluster.items() if value}
        info = {"apiVersion": self._config.api_version, "kind": "ExecCredential", "spec": spec}
        return msgspec.json.encode(info).decode()

    def _parse(self, output: bytes) -> Credential:
        remedy = "check exec.args, or update the plugin"
        try:
            response = msgspec.json.decode(output, type=_ExecCredential)
        except msgspec.DecodeError, UnicodeDecodeError:
            raise self._error(f"did not print a valid ExecCredential in JSON; {remedy}") from None
        if response.api_version != self._config.api_version:
            raise self._error(f"did not answer with {self._config.api_version}; update the plugin or exec.apiVersion")
        status = response.status
        if bool(status.client_certificate_data) != bool(status.client_key_data):
            raise self._error(f"returned only one of clientCertificateData and clientKeyData; {remedy}")
        if not status.token and not status.client_certificate_data:
            raise self._error(f"returned neither a token nor a client certificate; {remedy}")
        if status.token and not status.token.isprintable():
            raise self._error(f"returned a token with control characters; {remedy}")
        return status

    def _error(self, problem: str) -> ConfigError:
        """Name only the command: its arguments, environment and output can contain credentials."""
        return ConfigError(f"The kubeconfig's exec plugin {self._config.command!r} {problem}")


class _Output(asyncio.SubprocessProtocol):
    """Collects stdout. Unlike asyncio's Process, it can be closed while a child of the plugin holds the pipe open."""

    def __init__(self) -> None:
        self.data = b""
        self.finished = asyncio.Event()

    def pipe_data_received(self, fd: int, data: bytes) -> None:
        self.data += data

    def connection_lost(self, exc: Exception | None) -> None:
        self.finished.set()
