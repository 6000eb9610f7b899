"""Certificates, proxies and unusual responses, with scripted servers."""

import json
import traceback
from contextlib import ExitStack, closing
from ipaddress import IPv4Address
from urllib.parse import quote

import pytest

from common.storage.backends import open_storage
from common.storage.failure import Failure
from common.storage.transfer import retry
from common.storage.transfer.multipart import content_md5
from common.storage.transfer.object_lock import Lock
from common.storage.transfer.storage import BucketConfig
from tests.support import certificates
from tests.support.storages import ScriptedServer, secret_folder, service_account_key
from tests.support.tls_server import server_context

SECRET = "hunter2"


@pytest.fixture
def serve(monkeypatch):
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    with ExitStack() as cleanup:
        yield lambda *script: cleanup.enter_context(closing(ScriptedServer(*script))).url


@pytest.fixture
def connect(tmp_path):
    def storage(provider, url, **files):
        files |= {"access_key": "a", "secret_key": "b", "sas_token": f"sp=r&sig={SECRET}"}
        keys = secret_folder(tmp_path / "keys", credentials__json=service_account_key(), **files)
        return open_storage(BucketConfig(provider=provider, bucket="b", endpoint=url, credentials=keys))

    return storage


@pytest.mark.parametrize("provider", ["azure", "gcs"])
def test_an_intermediate_ca_is_trusted_without_its_root(serve, connect, provider):
    root = certificates.ca("root")
    issuer = certificates.ca("issuing", root)
    pair = certificates.certificate("server", issuer, names=[IPv4Address("127.0.0.1")])
    url = serve(lambda _: (200, "data"), server_context(pair))
    assert connect(provider, url, ca__crt=issuer.certificate.decode()).read("a") == b"data"
    with pytest.raises(Failure, match="add the server's CA"):
        connect(provider, url, ca__crt=certificates.ca("other", root).certificate.decode()).read("a")


@pytest.mark.parametrize("encode", [str, quote])
def test_an_error_page_does_not_reveal_the_sas_token(serve, connect, encode):
    url = serve(lambda request: (302, f'<a href="/login?next={encode(request.path)}">Found</a>'))
    with pytest.raises(Failure, match="login") as raised:
        connect("azure", url).read("a")
    assert SECRET not in raised.value.message


def test_a_malformed_header_does_not_log_the_sas_token(serve, connect, caplog):
    assert connect("azure", serve(lambda _: (200, "data", {"scanned by": "proxy"}))).read("a") == b"data"
    assert "Failed to parse headers" in caplog.text
    assert SECRET not in caplog.text


def test_a_malformed_proxy_url_does_not_reveal_its_password(serve, connect, monkeypatch):
    url = serve(lambda _: (200, ""))
    monkeypatch.setenv("http_proxy", url.replace("//", f"//user:{SECRET}#@"))
    monkeypatch.setenv("no_proxy", ".svc")
    with pytest.raises(Failure) as raised:
        connect("azure", url).read("a")
    assert SECRET not in "".join(traceback.format_exception(raised.value))
    assert "proxy" in raised.value.message


@pytest.mark.parametrize("provider", ["s3", "gcs"])
def test_a_truncated_listing_without_a_token_is_not_complete(serve, connect, provider):
    url = serve(lambda _: (200, "<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>"))
    with pytest.raises(Failure, match="does not continue the listing"):
        list(connect(provider, url).scan("p/"))


def test_the_extension_of_a_lock_has_an_md5(serve, connect):
    requests = []

    def answer(request):
        requests.append(request)
        return 200, ""

    connect("s3", serve(answer)).extend_lock("a", Lock("retention", "COMPLIANCE", 4e9))
    (sent,) = requests
    assert sent.headers["Content-MD5"] == content_md5(sent.body)


def test_a_job_waits_for_the_pod_identity_agent(serve, monkeypatch):
    keys = {"AccessKeyId": "a", "SecretAccessKey": "b", "Token": "c", "Expiration": "2100-01-01T00:00:00Z"}
    failures = iter([(503, "")] * 12)
    monkeypatch.setenv("AWS_CONTAINER_CREDENTIALS_FULL_URI", serve(lambda _: next(failures, (200, json.dumps(keys)))))
    for name in ("AWS_SHARED_CREDENTIALS_FILE", "AWS_CONFIG_FILE"):
        monkeypatch.setenv(name, "/nonexistent")
    monkeypatch.delenv("AWS_ACCESS_KEY_ID", raising=False)
    monkeypatch.delenv(retry.RETRY_VARIABLE)
    monkeypatch.setattr(retry, "MAX_DELAY_SECONDS", 0.02)
    monkeypatch.setattr("common.storage.transfer.remote.PROMPT_SECONDS", 0)
    monkeypatch.setattr("botocore.utils.ContainerMetadataFetcher.SLEEP_TIME", 0)
    assert open_storage(BucketConfig(bucket="b", endpoint=serve(lambda _: (200, "data")))).read("a") == b"data"
