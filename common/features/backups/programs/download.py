"""Sends data from a Job to the `triad` command through a port forward, because a log is no place for it."""

from __future__ import annotations

import argparse
import hashlib
import hmac
import socket
import sys
from collections.abc import Iterable, Iterator
from contextlib import suppress

import msgspec

from common.features.backups.formats.listing import to_log
from common.features.backups.formats.report import DOWNLOAD_PORT, FRAME_HEADER_BYTES, Report
from common.features.backups.formats.result import BaseResult
from common.storage.failure import Failure
from common.storage.transfer.storage import HashingStream

DOWNLOAD_INTERRUPTED = "DownloadInterrupted"
CLIENT_SECONDS = 300.0
"""How long a download waits for the `triad` command to connect, or to take more data."""
_TOKEN_BYTES = 32


def add_download_options(command: argparse.ArgumentParser) -> None:
    """Add the options of `send_download`."""
    add = command.add_argument
    add("--token-sha256", default="", metavar="DIGEST", help="digest of the token that a download's client must send")
    add("--port", type=int, default=DOWNLOAD_PORT, help="loopback port of a download (default: %(default)s)")


def send_download(options: argparse.Namespace, chunks: Iterable[bytes]) -> Report:
    """Wait for the command, and send it the data. Return its size and digest. Raises Failure."""
    sent = HashingStream(chunks)
    with _await_client(options.port, options.token_sha256) as client:
        for frame in _frames(sent):
            try:
                client.sendall(frame)
            except OSError as error:
                raise Failure(DOWNLOAD_INTERRUPTED, f"The connection ended after {sent.size} bytes: {error}") from None
        with suppress(OSError):
            client.recv(1)  # a port forward can drop data that is still in transit when the pod ends
    return Report(size=sent.size, sha256=sent.sha256)


def write_report(report: msgspec.Struct) -> BaseResult:
    """Write a report to the log, from which the command reads it."""
    sys.stdout.buffer.write(to_log(report))
    sys.stdout.flush()
    return BaseResult()


def _frames(chunks: Iterable[bytes]) -> Iterator[bytes]:
    yield from (len(chunk).to_bytes(FRAME_HEADER_BYTES, "big") + chunk for chunk in chunks if chunk)
    yield bytes(FRAME_HEADER_BYTES)


def _await_client(port: int, token_sha256: str) -> socket.socket:
    """Return the first connection that sends the token. Others may also forward ports, but not read the backup."""
    with socket.create_server(("127.0.0.1", port)) as listener:
        listener.settimeout(CLIENT_SECONDS)
        while True:
            try:
                client = listener.accept()[0]
            except TimeoutError:
                raise Failure(DOWNLOAD_INTERRUPTED, "The triad command did not connect") from None
            client.settimeout(10)
            with suppress(OSError), client.makefile("rb") as received:
                if hmac.compare_digest(hashlib.sha256(received.read(_TOKEN_BYTES)).hexdigest(), token_sha256):
                    client.settimeout(CLIENT_SECONDS)
                    return client
            client.close()
