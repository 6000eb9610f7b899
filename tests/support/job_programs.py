"""Runs the Job commands of an operator as processes, against one destination."""

from __future__ import annotations

import hashlib
import json
import socket
import subprocess
import sys
import uuid
from contextlib import suppress
from pathlib import Path

import msgspec

from common.features.backups.formats.listing import from_log
from common.features.backups.formats.report import Report
from common.features.backups.workloads.arguments import format_args
from common.storage.transfer.storage import BucketConfig
from tests.support.ports import free_port
from tests.support.storages import job_options
from tests.support.waiting import eventually

ROOT = Path(__file__).parents[2]
TOKEN = bytes(range(32))


class Jobs:
    """A result has the fields of the termination message, `exit`, and the `report` of a `backups` command."""

    def __init__(self, package: str, folder: Path, config: BucketConfig, prefix: str = "default/db") -> None:
        self.package = package
        self.folder = folder
        self.config = config
        self.prefix = prefix

    def at(self, config: BucketConfig, prefix: str = "") -> Jobs:
        return Jobs(self.package, self.folder, config, prefix or self.prefix)

    def start(self, *command: str, **options):
        """Start a command, and return the function that waits for its result."""
        message = self.folder / f"termination-{uuid.uuid4().hex[:8]}"
        given = job_options(self.config) | {"prefix": self.prefix, "termination-log": message}
        given |= {name.replace("_", "-"): value for name, value in options.items()}
        words = [sys.executable, "-m", self.package, *command, *format_args(given)]
        process = subprocess.Popen(words, cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.PIPE)

        def end(timeout: float = 100) -> dict:
            output, log = process.communicate(timeout=timeout)
            assert message.exists(), log.decode()
            result = json.loads(message.read_text()) | {"exit": process.returncode}
            return result | {"report": from_log(output, Report) if "backups" in command else None, "log": log.decode()}

        end.process = process
        return end

    def run(self, *command: str, **options) -> dict:
        return self.start(*command, **options)()

    def verify(self, **options) -> dict[str, tuple[str, str]]:
        """Return the result and message of each check."""
        result = self.run("backups", action="verify", **options)
        assert result["exit"] == 0, result
        return {check.name: (check.result, check.message) for check in result["report"].checks}

    def copy(self, target: BucketConfig, prefix: str, **options) -> dict:
        return self.run(
            "backups", action="copy", target=msgspec.json.encode(target).decode(), target_prefix=prefix, **options
        )

    def download(self, *tokens: bytes, select: str = "latest", **options) -> tuple[dict, list[bytes | None]]:
        """Return the result, and what a client with each token receives: None unless the file is complete."""
        port = free_port()
        digest = hashlib.sha256(TOKEN).hexdigest()
        end = self.start("backups", action="download", select=select, port=port, token_sha256=digest, **options)

        def connect():
            with suppress(ConnectionError):
                return socket.create_connection(("127.0.0.1", port))
            return end.process.poll() is not None

        received = []
        for token in tokens or [TOKEN]:
            client = eventually(connect, lambda: "The Job does not listen", 60)
            assert client is not True, end()
            with client, client.makefile("rb") as frames:
                client.sendall(token)
                parts = []
                while (header := frames.read(4)) and (length := int.from_bytes(header, "big")):
                    parts.append(frames.read(length))
                received.append(b"".join(parts) if header else None)
        return end(), received


def failed_checks(result: dict) -> list[str]:
    assert result["exit"] == 0, result
    return [f"{check.name}: {check.message}" for check in result["report"].checks if check.result == "Failed"]
