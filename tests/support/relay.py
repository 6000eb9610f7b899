"""A TCP relay on loopback that can delay or discard traffic, drop its connections and refuse new ones.

TLS passes through untouched, so clients still verify the server's certificate.
"""

import math
import socket
import threading
import time
from contextlib import asynccontextmanager, contextmanager, suppress
from pathlib import Path
from queue import SimpleQueue
from urllib.parse import urlsplit

import msgspec
import yaml


class Relay:
    """Forwards a local port to `host` and `port`, in threads. A round trip takes `round_trip` seconds longer."""

    def __init__(self, host, port, round_trip=0.0, address=("127.0.0.1", 0)):
        self._target = (host, port)
        self._delay = round_trip / 2
        self._sockets = set()
        self._lock = threading.Lock()
        self._listener = socket.create_server(address)
        self.port = self._listener.getsockname()[1]
        self.cuts = 0
        self.discards_request = self.discards_response = lambda data: False
        """Each decides about a chunk. After the first that it discards, that direction of the connection is dead."""
        self.request_bytes = self.response_bytes = 0
        """How much it has forwarded in each direction."""
        self.connection_limit = math.inf
        """Each connection is dropped when it has carried this many bytes in one direction."""
        self.outages = 0
        self._outage_start = math.inf
        self._outage_seconds = 0.0
        self._allowance = math.inf
        self._accepting = True
        self._discarding = False
        threading.Thread(target=self._accept, daemon=True).start()

    def cut(self):
        """Drop every open connection. `cuts` counts both ends of each."""
        with self._lock:
            self.cuts += len(self._sockets)
            for end in self._sockets:
                _shut_down(end)
            self._sockets.clear()

    def cut_after(self, size):
        """Drop every open connection once, when this many more bytes have arrived."""
        self._allowance = size

    def go_down_after(self, size, seconds):
        """Disconnect once for some seconds, when this many more bytes have been forwarded. `outages` counts it."""
        self._outage_seconds = seconds
        self._outage_start = self.request_bytes + self.response_bytes + size

    def disconnect(self, *, silently=False):
        """Until `reconnect`, drop every connection; or, silently, keep them open and discard their traffic."""
        self._accepting = silently
        self._discarding = silently
        if not silently:
            self.cut()

    def reconnect(self):
        """Forward again. Connections that lost data are dropped, as they are after a lost route."""
        if self._discarding:
            self.cut()
        self._accepting = True
        self._discarding = False

    def close(self):
        self.disconnect()
        _shut_down(self._listener)
        self._listener.close()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def _accept(self):
        with suppress(OSError):
            while True:
                client, _ = self._listener.accept()
                threading.Thread(target=self._serve, args=(client,), daemon=True).start()

    def _serve(self, client):
        with client, suppress(OSError), socket.create_connection(self._target) as server:
            for end in (client, server):
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            with self._lock:
                if not self._accepting:
                    return
                self._sockets |= {client, server}
            upstream = threading.Thread(target=self._forward, args=(client, server, True), daemon=True)
            upstream.start()
            self._forward(server, client, False)
            upstream.join()
            with self._lock:
                self._sockets -= {client, server}

    def _forward(self, source, target, is_request):
        """Reading does not wait for delivery, so the delay does not limit bandwidth."""
        in_flight = SimpleQueue()
        delivery = threading.Thread(target=_deliver, args=(in_flight, target), daemon=True)
        delivery.start()
        dead = False
        carried = 0
        with suppress(OSError):
            while carried < self.connection_limit and (data := source.recv(1 << 20)):
                data = data[: min(len(data), max(0, self.connection_limit - carried))]
                carried += len(data)
                dead = dead or (self.discards_request if is_request else self.discards_response)(data)
                self._allowance -= len(data)
                if self._allowance < 0:
                    self._allowance = math.inf
                    self.cut()
                elif not (self._discarding or dead):
                    in_flight.put((time.monotonic() + self._delay, data))
                    self._count(len(data), is_request)
        in_flight.put(None)
        delivery.join()
        if carried >= self.connection_limit:
            with self._lock:
                self.cuts += 2
            _shut_down(source)
            _shut_down(target)

    def _count(self, size, is_request):
        with self._lock:
            if is_request:
                self.request_bytes += size
            else:
                self.response_bytes += size
            if self.request_bytes + self.response_bytes < self._outage_start:
                return
            self._outage_start = math.inf
            self.outages += 1
        self.disconnect()
        recovery = threading.Timer(self._outage_seconds, self.reconnect)
        recovery.daemon = True
        recovery.start()


def _deliver(in_flight, target):
    with suppress(OSError):
        for due, data in iter(in_flight.get, None):
            time.sleep(max(0, due - time.monotonic()))
            target.sendall(data)
    _shut_down(target, socket.SHUT_WR)


def _shut_down(end, how=socket.SHUT_RDWR):
    with suppress(OSError):
        end.shutdown(how)


@contextmanager
def relayed_url(port, round_trip):
    """An HTTP URL that reaches a loopback port with the given latency."""
    with Relay("127.0.0.1", port, round_trip) as relay:
        yield f"http://127.0.0.1:{relay.port}"


@contextmanager
def relayed_destination(config, round_trip=0.0):
    """A relay in front of a destination on loopback, and the BucketConfig that uses it."""
    real = urlsplit(config.endpoint)
    with Relay(real.hostname, real.port, round_trip) as relay:
        endpoint = real._replace(netloc=f"127.0.0.1:{relay.port}").geturl()
        yield relay, msgspec.structs.replace(config, endpoint=endpoint)


@asynccontextmanager
async def relayed_access(access):
    """A relay in front of the API server, and the client configuration that uses it."""
    real = urlsplit(access.server)
    with Relay(real.hostname, real.port or 443) as relay:
        server = f"https://127.0.0.1:{relay.port}"
        yield relay, msgspec.structs.replace(access, server=server, server_name=real.hostname)


class ApiServerRelay(Relay):
    """A relay in front of the API server of a kubeconfig file."""

    def __init__(self, kubeconfig):
        self._config = yaml.safe_load(Path(kubeconfig).read_text())
        cluster = self._config["clusters"][0]["cluster"]
        real = urlsplit(cluster["server"])
        super().__init__(real.hostname, real.port or 443)
        cluster |= {"server": f"https://127.0.0.1:{self.port}", "tls-server-name": real.hostname}

    def kubeconfig(self, path):
        """Write a kubeconfig that connects through the relay, and return its path."""
        path.parent.mkdir(parents=True, exist_ok=True)
        path.touch(mode=0o600)
        path.write_text(yaml.safe_dump(self._config))
        return str(path)
