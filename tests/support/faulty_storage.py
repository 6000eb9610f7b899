"""An HTTP proxy in front of a real storage server, which lets a test replace or damage single responses."""

import json
import threading
from contextlib import closing
from http.client import HTTPConnection
from urllib.parse import urlsplit

from msgspec.structs import replace

from common.storage.transfer.storage import BucketConfig
from tests.support.storages import ScriptedServer, secret_folder, service_account_key


class FaultyStorage(ScriptedServer):
    """`config` is the destination behind the proxy. A fault gets the function that forwards its request."""

    def __init__(self, config):
        super().__init__(self._answer)
        self._real = urlsplit(config.endpoint)
        self.config = replace(config, endpoint=self.url + self._real.path)
        self.requests = []
        """The method and path of each request."""
        self._faults = []
        self._lock = threading.Lock()

    def inject(self, fault, method, text="", times=1):
        """Apply a fault to the next requests with this method and with this text in their path."""
        self._faults += [(method, text, fault)] * times

    @property
    def pending(self):
        """The number of faults that no request has met."""
        return len(self._faults)

    def handle_error(self, *_):
        """A fault drops its connection by raising an error."""

    def _answer(self, request):
        with self._lock:
            self.requests.append((request.command, request.path))
            due = next((f for f in self._faults if f[0] == request.command and f[1] in request.path), None)
            if due is not None:
                self._faults.remove(due)
        return self._forward(request) if due is None else due[2](lambda: self._forward(request))

    def _forward(self, request):
        with closing(HTTPConnection(self._real.netloc, timeout=60)) as connection:
            connection.request(request.command, request.path, request.body, dict(request.headers))
            response = connection.getresponse()
            del response.headers["Connection"]  # a cut body must end its connection
            return response.status, response.read(), response.headers


class GoogleOnMinIO(FaultyStorage):
    """A fake of Google's XML API, which has S3's listings and multipart uploads. It checks no credentials."""

    def __init__(self, bucket, folder):
        statement = {"Effect": "Allow", "Principal": "*", "Action": "s3:*"}
        resources = [f"arn:aws:s3:::{bucket.bucket}", f"arn:aws:s3:::{bucket.bucket}/*"]
        policy = {"Version": "2012-10-17", "Statement": [statement | {"Resource": resources}]}
        bucket.call("put_bucket_policy", Policy=json.dumps(policy))
        keys = secret_folder(folder / "gcs-keys", credentials__json=service_account_key())
        super().__init__(BucketConfig(provider="gcs", bucket=bucket.bucket, endpoint=bucket.url, credentials=keys))

    def _forward(self, request):
        del request.headers["Authorization"]
        if request.headers["x-goog-if-generation-match"] == "0":
            request.headers["If-None-Match"] = "*"
        return super()._forward(request)


def error(status, code):
    return lambda _: (status, f"<Error><Code>{code}</Code><Message>No.</Message></Error>")


def web_page(status):
    return lambda _: (status, "<html><body>Default backend</body></html>", {"Content-Type": "text/html"})


def lost_request(_):
    raise ConnectionResetError


def lost_answer(forward):
    forward()
    raise ConnectionResetError


def cut_body(size):
    def cut(forward):
        status, body, headers = forward()
        return status, body[:size], {"content-length": len(body), **headers}

    return cut
