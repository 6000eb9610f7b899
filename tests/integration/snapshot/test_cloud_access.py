"""Credentials and errors of Azure, Google Cloud and volumes.

Azurite checks keys, SAS tokens and the claims of a bearer token. The token services, and the errors that neither
emulator can give, are a scripted server with the responses of the services' references.
"""

import base64
import errno
import json
import os
import ssl
import time
from contextlib import ExitStack, closing
from functools import partial
from ipaddress import IPv4Address
from pathlib import Path
from types import SimpleNamespace
from urllib.parse import parse_qs

import pytest
from msgspec.structs import replace

from common.storage.backends import open_storage, tokens
from common.storage.backends.transport import Request
from common.storage.failure import Failure
from common.storage.transfer.storage import BucketConfig
from etcd_operator.stream.jobs.format.store import StreamStore
from tests.support import certificates
from tests.support.ports import free_port
from tests.support.storages import (
    ACCOUNT,
    ACCOUNT_KEY,
    Azurite,
    ScriptedServer,
    container_sas,
    secret_folder,
    service_account_key,
    volume,
)
from tests.support.tls_server import server_context


@pytest.fixture(autouse=True)
def no_metadata_server(monkeypatch):
    for name in ("GCE_METADATA_HOST", "GCE_METADATA_IP", "GCE_METADATA_ROOT"):
        monkeypatch.setenv(name, f"127.0.0.1:{free_port()}")
    for name in [name for name in os.environ if name.startswith(("AZURE_", "GOOGLE_"))]:
        monkeypatch.delenv(name)
    monkeypatch.setenv("HOME", "/nonexistent")


@pytest.fixture
def scripted():
    with ExitStack() as cleanup:
        yield lambda *script: cleanup.enter_context(closing(ScriptedServer(*script))).url


def failure_of(call):
    with pytest.raises(Failure) as raised:
        call()
    return raised.value


def with_secret(config, folder, **files):
    return replace(config, credentials=secret_folder(folder / "secret", **files))


def test_a_sas_token_works_and_a_denial_names_the_missing_permission(azurite, tmp_path):
    config = azurite.destination()
    storage = open_storage(with_secret(config, tmp_path, sas_token=f"?{container_sas(config.bucket, 'rwdl')}\n"))
    storage.write("a/b", b"x")
    storage.upload("a/c", [bytes(6 << 20)], 5 << 20)
    storage.delete("a/c")
    calls = {"r": lambda: storage.read("a/b"), "w": lambda: storage.write("a/b", b""), "l": lambda: storage.list_("a/")}
    for lacking, call in (calls | {"d": lambda: storage.delete("a/b")}).items():
        secret_folder(
            tmp_path / "secret", sas_token=(token := container_sas(config.bucket, "rwdl".replace(lacking, "")))
        )
        storage.reload_credentials()
        denied = failure_of(call)
        assert (denied.reason, f"({lacking})" in denied.message) == ("AccessDenied", True)
        assert token.rpartition("=")[2] not in denied.message


@pytest.mark.parametrize(
    ("files", "reason", "remedy"),
    [
        ({"account_key": "d3Jvbmc="}, "AccessDenied", "check the account key"),
        ({"account_key": "not base64!"}, "CredentialsMissing", "malformed"),
        ({"sas_token": container_sas("any", "rwdl", "2020-01-01T00:00:00Z")}, "AccessDenied", "has not expired"),
        ({"password": "x"}, "CredentialsMissing", "has the keys password, but needs account-key or sas-token"),
        (None, "CredentialsMissing", "azure.workload.identity/client-id"),
    ],
)
def test_unusable_azure_credentials(azurite, tmp_path, files, reason, remedy):
    config = (
        with_secret(azurite.destination(), tmp_path, **files)
        if files
        else replace(azurite.destination(), credentials="")
    )
    failed = failure_of(lambda: open_storage(config).list_("a/"))
    assert (failed.reason, remedy in failed.message) == (reason, True), failed


def test_azure_workload_identity_over_tls_with_a_private_ca(scripted, tmp_path, monkeypatch):
    ca = certificates.ca("test")
    pair = certificates.certificate("server", ca, names=[IPv4Address("127.0.0.1")])
    certificates.write_secret(tmp_path, {"tls.crt": pair.certificate, "tls.key": pair.key, "token": b"of-the-pod"})
    claims = {
        "aud": "https://storage.azure.com",
        "iss": "https://sts.windows.net/t/",
        "iat": 1,
        "nbf": 1,
        "exp": 4 << 30,
    }
    bearer = ".".join(
        base64.urlsafe_b64encode(json.dumps(p).encode()).decode().rstrip("=") for p in ({"alg": "none"}, claims, {})
    )

    def entra(request):
        if request.path == "/t/v2.0/.well-known/openid-configuration":
            base = f"{request.server.url}/t/oauth2/v2.0"
            return 200, json.dumps({"authorization_endpoint": f"{base}/authorize", "token_endpoint": f"{base}/token"})
        form = parse_qs(request.body.decode())
        if (request.path, form["client_id"], form["client_assertion"]) == (
            "/t/oauth2/v2.0/token",
            ["c"],
            ["of-the-pod"],
        ):
            return 200, json.dumps({"access_token": bearer, "expires_in": 3600})
        return 400, json.dumps({"error_description": "AADSTS700213: No matching federated identity record found"})

    injected = {"CLIENT_ID": "c", "TENANT_ID": "t", "FEDERATED_TOKEN_FILE": tmp_path / "token"}
    for name, value in (injected | {"AUTHORITY_HOST": scripted(entra, server_context(pair))}).items():
        monkeypatch.setenv(f"AZURE_{name}", str(value))
    server = Azurite(tmp_path, "https")
    server.start("--oauth=basic", f"--cert={tmp_path}/tls.crt", f"--key={tmp_path}/tls.key")
    try:
        context = ssl.create_default_context(cadata=ca.certificate.decode())
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        keyed = server.destination(context)
        config = with_secret(keyed, tmp_path, ca__crt=ca.certificate.decode())
        open_storage(config).write("a/b", b"x")
        assert open_storage(config).read("a/b") == b"x"
        assert "add the server's CA" in failure_of(lambda: open_storage(keyed).read("a/b")).message
        monkeypatch.setenv("AZURE_CLIENT_ID", "other")
        rejected = failure_of(lambda: open_storage(config).read("a/b"))
    finally:
        server.stop()
    assert (rejected.reason, "AADSTS700213" in rejected.message) == ("IdentityRejected", True), rejected


def metadata_server(status, request):
    if request.headers["Metadata-Flavor"] != "Google":
        return 403, "Missing required header: Metadata-Flavor"
    token = {"access_token": "of-the-pod", "expires_in": 3600}
    body = token if "/default/token" in request.path else {"email": "project.svc.id.goog"}
    return status, json.dumps(body), {"Content-Type": "application/json"}


def test_gke_workload_identity(scripted, monkeypatch):
    sent = []
    url = scripted(lambda request: (sent.append(request.headers["Authorization"]), (200, ""))[1])
    config = BucketConfig(provider="gcs", bucket="b", endpoint=url)
    assert failure_of(lambda: open_storage(config).write("a", b"")).reason == "EndpointUnreachable"
    for status, expected in ((403, "IdentityRejected"), (200, None)):
        metadata = scripted(partial(metadata_server, status))
        for name in ("GCE_METADATA_HOST", "GCE_METADATA_IP"):
            monkeypatch.setenv(name, metadata.removeprefix("http://"))
        if expected:
            assert failure_of(lambda: open_storage(config).write("a", b"")).reason == expected
    open_storage(config).write("a", b"")
    assert sent == ["Bearer of-the-pod"]


def test_a_failed_connection_names_its_cause(tmp_path):
    failed = failure_of(lambda: scripted_storage("azure", f"http://127.0.0.1:{free_port()}", tmp_path).read("a"))
    assert (failed.reason, "(Connection refused)" in failed.message) == ("EndpointUnreachable", True), failed


def test_a_file_that_is_no_service_account_key_is_not_quoted(tmp_path):
    config = with_secret(BucketConfig(provider="gcs", bucket="b"), tmp_path, key__json='{"token": "hunter2"}')
    failed = failure_of(lambda: open_storage(config))
    assert (failed.reason, "key.json" in failed.message, "hunter2" in failed.message) == (
        "CredentialsMissing",
        True,
        False,
    )


def scripted_storage(provider, url, folder):
    config = BucketConfig(provider=provider, bucket="b", account=ACCOUNT, endpoint=url)
    return open_storage(with_secret(config, folder, account_key=ACCOUNT_KEY, credentials__json=service_account_key()))


def error(code, message="No."):
    return f"<?xml version='1.0' encoding='UTF-8'?><Error><Code>{code}</Code><Message>{message}</Message></Error>"


@pytest.mark.parametrize(
    ("provider", "status", "code", "reason", "remedy"),
    [
        ("gcs", 403, "AccessDenied", "AccessDenied", "storage.objects.create"),
        ("gcs", 401, "AuthenticationRequired", "AccessDenied", "deleted or disabled"),
        ("gcs", 403, "RetentionPolicyNotMet", "ObjectLocked", "retention period"),
        ("gcs", 403, "ObjectUnderActiveHold", "ObjectLocked", "hold"),
        ("gcs", 503, "ServiceUnavailable", "StorageError", "ServiceUnavailable"),
        ("azure", 409, "BlobImmutableDueToPolicy", "ObjectLocked", "retention period"),
        ("azure", 409, "BlobImmutableDueToLegalHold", "ObjectLocked", "legal hold"),
        ("azure", 403, "KeyVaultEncryptionKeyNotFound", "EncryptionFailed", "customer-managed key"),
    ],
)
def test_a_refused_write(scripted, tmp_path, provider, status, code, reason, remedy):
    storage = scripted_storage(provider, scripted(lambda _: (status, error(code))), tmp_path)
    failed = failure_of(lambda: storage.write("a", b""))
    assert (failed.reason, remedy in failed.message) == (reason, True), failed


def test_retention_keeps_an_immutable_object(scripted, tmp_path):
    storage = scripted_storage("gcs", scripted(lambda _: (403, error("RetentionPolicyNotMet"))), tmp_path)
    assert storage.delete_unless_locked("a", 0).kind == "refused"


@pytest.mark.parametrize(("provider", "status"), [("gcs", 429), ("gcs", 503), ("azure", 500), ("azure", 503)])
def test_throttling_is_retried_and_the_condition_is_sent_again(scripted, tmp_path, provider, status):
    conditions = []

    def answer(request):
        conditions.append(request.headers["If-None-Match"] or request.headers["x-goog-if-generation-match"])
        return (status, error("Busy")) if len(conditions) < 3 else (200, "")

    assert scripted_storage(provider, scripted(answer), tmp_path).write("a", b"", only_new=True)
    assert conditions == ["*" if provider == "azure" else "0"] * 3


def test_google_s_multipart_upload_is_completed_or_aborted(scripted, tmp_path):
    requests = []

    def answer(request):
        requests.append((request.command, len(request.body) if request.command == "PUT" else 0))
        return 200, "<Result><UploadId>u</UploadId><ETag>1</ETag></Result>"

    def cut():
        yield bytes(6 << 20)
        raise Failure("StreamCut", "cut")

    storage = scripted_storage("gcs", scripted(answer), tmp_path)
    storage.upload("a", [bytes(11 << 20)], 5 << 20)
    assert sorted(requests) == [("POST", 0), ("POST", 0), ("PUT", 1 << 20), ("PUT", 5 << 20), ("PUT", 5 << 20)]
    requests.clear()
    assert failure_of(lambda: storage.upload("a", cut(), 5 << 20)).reason == "StreamCut"
    assert [method for method, _ in requests if method != "PUT"] == ["POST", "DELETE"]


def test_a_segment_that_an_immutable_container_already_has_counts_as_stored(tmp_path, monkeypatch):
    store = StreamStore(open_storage(volume(tmp_path / "v")), "p")
    stored = store.write_segment("1-a", b"blocks", first=1, last=2, observed=3)

    def refuse(*_, **__):
        raise Failure("ObjectLocked", "immutable")

    monkeypatch.setattr(store.bucket, "write", refuse)
    assert store.write_segment("1-a", b"blocks", first=1, last=2, observed=3) == stored
    assert failure_of(lambda: store.write_segment("1-a", b"", first=3, last=4, observed=5)).reason == "ObjectLocked"


@pytest.mark.parametrize("key", ["../outside", "a/../../outside", "/etc/outside"])
def test_no_key_leaves_the_volume(tmp_path, key):
    storage = open_storage(volume(tmp_path / "v"))
    for call in (lambda: storage.write(key, b""), lambda: storage.read(key), lambda: storage.delete(key)):
        assert "is not a path inside" in failure_of(call).message


def test_files_are_for_the_group_only_and_a_killed_upload_is_cleaned_up(tmp_path):
    config = volume(tmp_path / "v")
    storage = open_storage(config)
    folder = Path(config.directory, "a")
    storage.write("a/b", b"")
    assert [path.stat().st_mode & 0o7777 for path in (folder, folder / "b")] == [0o2770, 0o660]

    (folder / ".1.db.0123456789abcdef.part").touch()
    assert ([o.key for o in storage.list_("a/")], storage.unfinished("a/", time.time() - 60)) == (["a/b"], [])
    (left,) = storage.unfinished("a/", time.time() + 60)
    storage.abort(*left)
    assert (left[0], os.listdir(folder)) == ("a/1.db", ["b"])


def test_a_stale_nfs_handle_means_missing_only_if_the_file_is_gone(tmp_path, monkeypatch):
    storage = open_storage(volume(tmp_path / "v"))
    storage.write("kept", b"")

    def stale(*_):
        raise OSError(errno.ESTALE, "Stale file handle")

    with monkeypatch.context() as patched:
        patched.setattr(Path, "open", stale)
        reasons = [failure_of(partial(storage.read, key)).reason for key in ("kept", "deleted")]
    assert reasons == ["StorageError", "ObjectMissing"]


@pytest.mark.parametrize(("no_proxy", "answer"), [(".svc", b"proxy"), ("127.0.0.1", b"own"), ("127.0.0.0/8", b"own")])
def test_the_proxy_of_the_pod_is_used(scripted, tmp_path, monkeypatch, no_proxy, answer):
    def proxy(request):
        return (200, "proxy") if request.headers["Proxy-Authorization"] == "Basic dTpw" else (407, "")

    monkeypatch.setenv("http_proxy", scripted(proxy).replace("//", "//u:p@"))
    monkeypatch.setenv("no_proxy", no_proxy)
    assert scripted_storage("azure", scripted(lambda _: (200, "own")), tmp_path).read("a") == answer


def test_the_pod_s_service_account_key_signs_a_token_with_a_scope(scripted, tmp_path, monkeypatch):
    (tmp_path / "key").write_text(service_account_key())
    monkeypatch.setenv("GOOGLE_APPLICATION_CREDENTIALS", str(tmp_path / "key"))
    url = scripted(lambda request: (200, request.headers["Authorization"]))
    bearer = open_storage(BucketConfig(provider="gcs", bucket="b", endpoint=url)).read("a")
    claims = json.loads(base64.urlsafe_b64decode(bearer.split(b".")[1] + b"=="))
    assert claims.pop("exp") - claims.pop("iat") == 3600
    scope = "https://www.googleapis.com/auth/cloud-platform"
    assert claims == {"iss": "db@example.com", "sub": "db@example.com", "scope": scope}


def test_a_token_is_renewed_shortly_before_it_expires(monkeypatch):
    now = 0
    monkeypatch.setattr(tokens, "time", SimpleNamespace(monotonic=lambda: now))
    sign = tokens.BearerSigner(lambda: tokens.Token(f"of-{now}", 3600))
    for elapsed, token in ((0, "of-0"), (3000, "of-0"), (3500, "of-3500")):
        now = elapsed
        sign(request := Request("GET", ""))
        assert request.headers == {"authorization": f"Bearer {token}"}
