"""Each backend while single requests fail, stall or lose their answer."""

import os
import threading
import time
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from common.storage.backends import open_storage, s3, transport
from common.storage.failure import Failure
from common.storage.transfer import retry
from common.storage.transfer.remote import PageQuery
from common.storage.transfer.storage import BucketConfig
from tests.support.faulty_storage import (
    FaultyStorage,
    GoogleOnMinIO,
    cut_body,
    error,
    lost_answer,
    lost_request,
    web_page,
)
from tests.support.s3_fixtures import MinIOBucket
from tests.support.storages import ACCOUNT_KEY, s3_destination, secret_folder

PART = 5 << 20
BODY = os.urandom(10_000)
LARGE = os.urandom(PART + 1)
BUSY = error(503, "SlowDown")


@pytest.fixture(params=["s3", "azure", "gcs"])
def proxy(request, tmp_path):
    if request.param == "azure":
        proxy = FaultyStorage(request.getfixturevalue("azurite").destination())
    else:
        bucket = MinIOBucket(request.getfixturevalue("minio"))
        proxy = GoogleOnMinIO(bucket, tmp_path) if request.param == "gcs" else FaultyStorage(s3_destination(bucket))
    with closing(proxy):
        yield proxy
    assert proxy.pending == 0


@pytest.fixture
def storage(proxy, monkeypatch):
    monkeypatch.setenv(retry.RETRY_VARIABLE, "10")
    monkeypatch.setattr(retry, "MAX_DELAY_SECONDS", 0.02)
    return open_storage(proxy.config)


def completion(proxy):
    return ("PUT", "blocklist") if proxy.config.provider == "azure" else ("POST", "uploadId")


def test_every_operation_outlasts_an_outage(proxy, storage):
    for method in ("PUT", "HEAD", "GET", "DELETE"):
        proxy.inject(BUSY, method, "a/b", times=4)
        proxy.inject(lost_request, method, "a/b", times=4)
    proxy.inject(BUSY, "GET", "prefix=", times=8)
    storage.write("a/b", BODY)
    assert (storage.size("a/b"), storage.read("a/b"), storage.folders("")) == (len(BODY), BODY, ["a/"])
    storage.delete("a/b")
    assert storage.list_("") == []


def test_a_denial_is_not_retried(proxy, storage):
    proxy.inject(error(403, "AccessDenied"), "PUT")
    with pytest.raises(Failure, match=r"^AccessDenied"):
        storage.write("a", b"")


def test_a_download_continues_for_as_long_as_it_progresses_even_without_time_for_retries(proxy):
    storage = open_storage(proxy.config, 0)
    storage.write("a", BODY)
    proxy.inject(cut_body(2000), "GET", times=5)
    assert b"".join(storage.stream("a")) == BODY
    proxy.inject(cut_body(2000), "GET", times=2)
    assert storage.read("a", 10, 3000) == BODY[10:3010]
    assert len(proxy.requests) == 1 + 5 + 2


def test_a_download_never_mixes_two_versions(proxy, storage):
    def replace_and_forward(forward):
        storage.write("a", BODY[::-1])
        return forward()

    def interrupted(download):
        storage.write("a", BODY)
        proxy.inject(cut_body(2000), "GET")
        proxy.inject(replace_and_forward, "GET")
        return download("a")

    with pytest.raises(Failure, match=r"^StorageError: .* a was replaced"):
        list(interrupted(storage.stream))
    assert interrupted(storage.read) == BODY[::-1]


def test_a_proxy_may_ignore_the_range(proxy, storage):
    storage.write("a", BODY)
    proxy.inject(cut_body(2000), "GET")
    proxy.inject(lambda forward: (200, BODY, {"ETag": forward()[2]["ETag"]}), "GET", times=2)
    assert b"".join(storage.stream("a", 1500)) == BODY
    assert storage.read("a", 10, 5) == BODY[10:15]


def test_a_silent_connection_is_replaced(proxy, storage, monkeypatch):
    for module in (s3, transport):
        monkeypatch.setattr(module, "READ_SECONDS", 1)
    ended = threading.Event()
    proxy.inject(lambda _: ended.wait(), "PUT")
    open_storage(proxy.config).write("a", BODY)
    ended.set()
    assert storage.read("a") == BODY


@pytest.mark.parametrize("fault", [cut_body(0), cut_body(100), web_page(200), web_page(404)])
def test_a_broken_listing_is_not_an_empty_one(proxy, storage, fault):
    storage.write("a/b", b"")
    proxy.inject(fault, "GET")
    assert [stored.key for stored in storage.scan("a/")] == ["a/b"]


def test_the_404_page_of_a_proxy_is_not_a_missing_object(proxy, storage):
    storage.write("a", BODY)
    proxy.inject(web_page(404), "HEAD")
    proxy.inject(web_page(404), "GET", times=2)
    assert (storage.size("a"), storage.read("a")) == (len(BODY), BODY)


def test_a_conditional_write_knows_whether_it_won_although_its_answer_was_lost(proxy, storage):
    for body, wins in ((b"first", True), (b"other", False)):
        proxy.inject(lost_answer, "PUT")
        assert storage.write("owner", body, only_new=True) is wins
    assert not storage.write("owner", b"first", only_new=True)


@pytest.mark.parametrize("proxy", ["azure"], indirect=True)
def test_a_write_to_an_immutable_container_succeeds_although_its_answer_was_lost(proxy, storage):
    proxy.inject(lost_answer, "PUT")
    proxy.inject(error(409, "BlobImmutableDueToPolicy"), "PUT")
    assert storage.write("a", BODY)


def test_an_upload_repeats_only_the_requests_that_failed(proxy, storage):
    for fault in (BUSY, lost_answer):
        proxy.inject(fault, "PUT")
    proxy.inject(lost_answer, *completion(proxy))
    assert storage.upload("a", iter([LARGE]), PART) == len(LARGE)
    assert sum("blockid" in path or "partNumber" in path for _, path in proxy.requests) == 2 + 2
    assert storage.read("a") == LARGE


def test_an_earlier_object_of_the_same_size_is_not_taken_for_a_completed_upload(proxy, storage):
    storage.write("a", bytes(PART) + LARGE[PART:])
    proxy.inject(lost_request, *completion(proxy))
    proxy.inject(error(404, "NoSuchUpload"), *completion(proxy))
    with pytest.raises(Failure, match=r"^StorageError: .*NoSuchUpload"):
        storage.upload("a", [LARGE], PART)


def test_a_guard_stops_a_stalled_upload(proxy, storage):
    stalled = threading.Event()
    stopped = threading.Event()

    def stall(forward):
        stalled.set()
        stopped.wait()
        return BUSY(forward)

    def guard():
        if stalled.is_set():
            stopped.set()
            raise Failure("GaveWay", "The application needs its volume")

    proxy.inject(stall, "PUT")
    with retry.while_waiting(guard), pytest.raises(Failure, match=r"^GaveWay"):
        storage.upload("a", [LARGE], PART)
    assert storage.size("a") is None


def test_a_small_stream_takes_one_request(proxy, storage):
    storage.upload("a", [BODY, BODY])
    assert [method for method, _ in proxy.requests] == ["PUT"]


def test_a_listing_has_several_pages(proxy, storage):
    for key in "abc":
        storage.write(f"p/{key}", b"")
    pages = storage._pages(PageQuery("p/", limit=2))
    assert [[stored.key for stored in page.objects] for page in pages] == [["p/a", "p/b"], ["p/c"]]


@pytest.mark.parametrize("provider", ["s3", "azure"])
def test_a_slow_upload_may_take_longer_than_any_timeout(provider, tmp_path, monkeypatch):
    for module in (s3, transport):
        monkeypatch.setattr(module, "CONNECT_SECONDS", 0.2)
        monkeypatch.setattr(module, "READ_SECONDS", 2)
    received = []

    class SlowReader(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_PUT(self):
            for _ in range(6):
                time.sleep(0.4)
                received.append(len(self.rfile.read(PART)))
            self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n")

    keys = secret_folder(tmp_path, access_key="a", secret_key="b", account_key=ACCOUNT_KEY)
    with ThreadingHTTPServer(("127.0.0.1", 0), SlowReader) as server:
        threading.Thread(target=server.handle_request, daemon=True).start()
        endpoint = f"http://127.0.0.1:{server.server_port}"
        config = BucketConfig(provider=provider, bucket="b", endpoint=endpoint, credentials=keys)
        open_storage(config).write("a", bytes(6 * PART))
    assert received == [PART] * 6
