"""A destination on each kind of storage: Azurite, fake-gcs-server and a directory, besides the two S3 servers."""

from __future__ import annotations

import base64
import hmac
import json
import subprocess
import uuid
from functools import cache
from pathlib import Path
from urllib.parse import urlencode
from urllib.request import Request, urlopen

import msgspec
import pytest
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import rsa

from common.snapshot.backends import open_storage
from common.snapshot.storage import BucketConfig
from deploy.local import azurite as azurite_package
from deploy.local.releases import AGE
from tests.support.ports import free_port
from tests.support.servers import Process, program

ACCOUNT, ACCOUNT_KEY = "triadtests", base64.b64encode(b"the key of the account in tests").decode()


def secret_folder(folder: Path, **files: str) -> str:
    """Write a mounted Secret. In a name, two underscores stand for a dot, and one for a hyphen."""
    folder.mkdir(parents=True, exist_ok=True)
    for name, text in files.items():
        (folder / name.replace("__", ".").replace("_", "-")).write_text(text)
    return str(folder)


def age_key() -> str:
    """Return the output of Debian's age-keygen."""
    return subprocess.run([AGE.fetch() / "age-keygen"], check=True, capture_output=True, text=True).stdout


def account_sas(permissions: str, expiry: str = "2099-01-01T00:00:00Z") -> str:
    """Return a SAS token for the blob service of the account."""
    fields = {"sp": permissions, "ss": "b", "srt": "sco", "se": expiry, "sv": "2019-12-12"}
    signed = "\n".join((ACCOUNT, permissions, "b", "sco", "", expiry, "", "", fields["sv"], ""))
    signature = hmac.digest(base64.b64decode(ACCOUNT_KEY), signed.encode(), "sha256")
    return urlencode(fields | {"sig": base64.b64encode(signature).decode()})


def create_container(endpoint: str, name: str, context=None) -> None:
    url = f"{endpoint}/{name}?restype=container&{account_sas('rwdlc')}"
    urlopen(Request(url, b"", method="PUT"), timeout=30, context=context).close()


@cache
def service_account_key() -> str:
    """Return a key file as Google Cloud issues it. A client signs its own token with it, and contacts nobody."""
    key = rsa.generate_private_key(65537, 2048)
    pem = key.private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    fields = {"private_key": pem.decode(), "private_key_id": "1", "client_id": "1", "client_email": "db@example.com"}
    return json.dumps({"type": "service_account", **fields})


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
    """It checks no credentials, and has no multipart uploads."""

    def __init__(self, folder: Path) -> None:
        port = free_port()
        self.url = f"http://127.0.0.1:{port}"
        self.keys = secret_folder(folder / "gcs-keys", credentials__json=service_account_key())
        words = [str(program("fake-gcs-server", "fake-gcs-server")), "-scheme=http", "-host=127.0.0.1", f"-port={port}"]
        super().__init__([*words, "-backend=memory", f"-public-host=127.0.0.1:{port}"], port, folder / "gcs.log")

    def destination(self) -> BucketConfig:
        body = json.dumps({"name": (name := f"snaps_{uuid.uuid4().hex[:8]}")}).encode()
        urlopen(Request(f"{self.url}/storage/v1/b", body, {"Content-Type": "application/json"}), timeout=30).close()
        return BucketConfig(provider="gcs", bucket=name, endpoint=self.url, credentials=self.keys)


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
