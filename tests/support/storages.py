"""A destination on each kind of storage: Azurite, fake-gcs-server, SeaweedFS and a directory."""

from __future__ import annotations

import base64
import hmac
import json
import subprocess
import threading
import uuid
from contextlib import closing, suppress
from functools import cache
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import urlencode
from urllib.request import Request, urlopen

import msgspec
import pytest
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import rsa

from common.storage.backends import open_storage
from common.storage.failure import Failure
from common.storage.transfer.storage import BucketConfig
from deploy.local import azurite as azurite_package
from deploy.local.releases import AGE
from deploy.local.tools import tool
from tests.support.ports import free_port
from tests.support.servers import ACCESS, SECRET, Process, program
from tests.support.waiting import eventually

ACCOUNT = "triadtests"
ACCOUNT_KEY = base64.b64encode(b"the key of the account in tests").decode()
SAS_VERSION = "2020-04-08"
NEVER = "2099-01-01T00:00:00Z"


def secret_folder(folder: Path, **files: str) -> str:
    """Write a mounted Secret. In a name, two underscores stand for a dot, and one for a hyphen."""
    folder.mkdir(parents=True, exist_ok=True)
    for name, text in files.items():
        (folder / name.replace("__", ".").replace("_", "-")).write_text(text)
    return str(folder)


def age_key() -> str:
    """Return the output of Debian's age-keygen."""
    return subprocess.run([AGE.fetch() / "age-keygen"], check=True, capture_output=True, text=True).stdout


def _sas(signed: tuple[str, ...], **fields: str) -> str:
    signature = hmac.digest(base64.b64decode(ACCOUNT_KEY), "\n".join(signed).encode(), "sha256")
    return urlencode(fields | {"sv": SAS_VERSION, "sig": base64.b64encode(signature).decode()})


def container_sas(container: str, permissions: str, expiry: str = NEVER) -> str:
    signed = (permissions, "", expiry, f"/blob/{ACCOUNT}/{container}", "", "", "", SAS_VERSION, "c", *[""] * 6)
    return _sas(signed, sp=permissions, se=expiry, sr="c")


def create_container(endpoint: str, name: str, context=None) -> None:
    token = _sas((ACCOUNT, "c", "b", "c", "", NEVER, "", "", SAS_VERSION, ""), sp="c", ss="b", srt="c", se=NEVER)
    url = f"{endpoint}/{name}?restype=container&{token}"
    urlopen(Request(url, b"", method="PUT"), timeout=30, context=context).close()


@cache
def service_account_key() -> str:
    """Return a key file as Google Cloud issues it. A client signs its own token with it, and contacts nobody."""
    key = rsa.generate_private_key(65537, 2048)
    pem = key.private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    fields = {"private_key": pem.decode(), "private_key_id": "1", "client_id": "1", "client_email": "db@example.com"}
    return json.dumps({"type": "service_account", **fields})


class ScriptedServer(ThreadingHTTPServer):
    """A server on loopback. `answer(request)` returns the status, the body and optionally the headers."""

    def __init__(self, answer, context=None) -> None:
        class Handler(BaseHTTPRequestHandler):
            def respond(self):
                self.body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
                status, body, headers, *_ = (*answer(self), {})
                body = body.encode() if isinstance(body, str) else body
                self.send_response(status)
                defaults = {"content-length": len(body), "etag": '"1"'}
                for name, value in (defaults | {name.lower(): value for name, value in headers.items()}).items():
                    if name != "transfer-encoding":
                        self.send_header(name, value)
                self.end_headers()
                self.wfile.write(body)

            do_GET = do_HEAD = do_PUT = do_POST = do_DELETE = respond

            def log_message(self, *_):
                pass

        super().__init__(("127.0.0.1", 0), Handler)
        self.socket = context.wrap_socket(self.socket, server_side=True) if context else self.socket
        self.url = f"{'https' if context else 'http'}://127.0.0.1:{self.server_port}"
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def close(self) -> None:
        self.shutdown()
        self.server_close()


class Azurite(Process):
    def __init__(self, folder: Path, scheme: str = "http") -> None:
        port = free_port()
        self.url = f"{scheme}://127.0.0.1:{port}/{ACCOUNT}"
        self.keys = secret_folder(folder / "azure-keys", account_key=ACCOUNT_KEY + "\n")
        words = ["node", str(azurite_package.fetch() / azurite_package.PROGRAM), *azurite_package.FLAGS]
        words += ["--blobHost=127.0.0.1", f"--blobPort={port}", f"--location={folder}"]
        super().__init__(words, port, folder / "azurite.log", {"AZURITE_ACCOUNTS": f"{ACCOUNT}:{ACCOUNT_KEY}"})

    def destination(self, context=None) -> BucketConfig:
        create_container(self.url, name := f"snaps-{uuid.uuid4().hex[:8]}", context)
        return BucketConfig(provider="azure", account=ACCOUNT, bucket=name, endpoint=self.url, credentials=self.keys)


class FakeGcs(Process):
    """fake-gcs-server checks no credentials or preconditions, and its XML API has no paging or multipart uploads.

    That API takes a PUT only from a signed URL, and returns no ETag for it. A proxy at `url` makes up for both.
    """

    def __init__(self, folder: Path) -> None:
        port = free_port()

        def forward(request):
            path = request.path + "?X-Goog-Algorithm=none" * (request.command == "PUT")
            with closing(HTTPConnection("127.0.0.1", port, timeout=30)) as connection:
                connection.request(request.command, path, request.body, dict(request.headers))
                response = connection.getresponse()
                return response.status, response.read(), response.headers

        self._proxy = ScriptedServer(forward)
        self.url = self._proxy.url
        self.keys = secret_folder(folder / "gcs-keys", credentials__json=service_account_key())
        words = [str(program("fake-gcs-server", "fake-gcs-server")), "-scheme=http", "-host=127.0.0.1", f"-port={port}"]
        super().__init__([*words, "-backend=memory", "-public-host=127.0.0.1"], port, folder / "gcs.log")

    def stop(self) -> None:
        self._proxy.close()
        super().stop()

    def destination(self) -> BucketConfig:
        body = json.dumps({"name": (name := f"snaps_{uuid.uuid4().hex[:8]}")}).encode()
        urlopen(Request(f"{self.url}/storage/v1/b", body, {"Content-Type": "application/json"}), timeout=30).close()
        return BucketConfig(provider="gcs", bucket=name, endpoint=self.url, credentials=self.keys)


class SeaweedFS(Process):
    """The master, a volume server, the filer and the S3 gateway in one process."""

    def __init__(self, folder: Path) -> None:
        port = free_port()
        self.url = f"http://127.0.0.1:{port}"
        self.keys = secret_folder(folder / "keys", access_key=ACCESS, secret_key=SECRET)
        identity = {"name": "tests", "credentials": [{"accessKey": ACCESS, "secretKey": SECRET}], "actions": ["Admin"]}
        (folder / "s3.json").write_text(json.dumps({"identities": [identity]}))
        flags = {
            "dir": folder,
            "ip": "127.0.0.1",
            "ip.bind": "127.0.0.1",
            "master.telemetry": "false",
            "master.peers": "none",  # otherwise it waits for an election
            "master.volumeSizeLimitMB": 64,
            "volume.max": 1000,  # each bucket has its own
            "volume.minFreeSpace": 0,
            "filer.localSocket": folder / "f",
            "s3": "true",
            "s3.config": folder / "s3.json",
            "s3.localSocket": folder / "s",
            "s3.port": port,
            "s3.port.grpc": free_port(),
            "s3.port.iceberg": 0,
        }
        for server in ("master", "volume", "filer"):
            flags |= {f"{server}.port": free_port(), f"{server}.port.grpc": free_port()}
        words = [str(tool("weed")), f"-logdir={folder}", "server", *(f"-{k}={v}" for k, v in flags.items())]
        super().__init__(words, port, folder / "weed.log")

    def destination(self) -> BucketConfig:
        config = BucketConfig(bucket=f"snaps-{uuid.uuid4().hex[:8]}", endpoint=self.url, credentials=self.keys)
        bucket = open_storage(config)
        bucket._client.create_bucket(Bucket=config.bucket)

        def is_writable():
            with suppress(Failure):
                return bucket.write("probe", bytes(4096))

        eventually(is_writable, lambda: "SeaweedFS has no volume for the bucket", 60)
        bucket.delete("probe")
        return config


def volume(folder: Path) -> BucketConfig:
    folder.mkdir()
    return BucketConfig(provider="volume", bucket=folder.name, directory=str(folder))


def s3_destination(s3) -> BucketConfig:
    return BucketConfig(bucket=s3.bucket, endpoint=s3.url, path_style=True, credentials=str(s3.keys))


def encrypted(config: BucketConfig, keys: Path | str) -> BucketConfig:
    return msgspec.structs.replace(config, encryption_keys=str(keys))


def job_options(config: BucketConfig) -> dict:
    """Return the options with which a Job opens a destination."""
    options = {name.replace("_", "-"): value for name, value in msgspec.structs.asdict(config).items()}
    options["s3-endpoint"] = options.pop("endpoint")
    return {name: value or None for name, value in options.items()}


def stored_keys(config: BucketConfig) -> list[str]:
    return [stored.key for stored in open_storage(config).scan("")]


def _served(server: Process):
    server.start()
    yield server
    server.stop()


@pytest.fixture(scope="module")
def azurite(tmp_path_factory):
    yield from _served(Azurite(tmp_path_factory.mktemp("azurite")))


@pytest.fixture(scope="module")
def fake_gcs(tmp_path_factory):
    yield from _served(FakeGcs(tmp_path_factory.mktemp("gcs")))


@pytest.fixture(scope="module")
def seaweedfs(tmp_path_factory):
    yield from _served(SeaweedFS(tmp_path_factory.mktemp("weed")))
