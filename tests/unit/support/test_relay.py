"""The TCP relay forwards, disconnects, discards silently and reconnects."""

from __future__ import annotations

import socket
import threading
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from tests.support.relay import ApiServerRelay


@pytest.fixture
def server() -> Iterator[int]:
    """Sends back what it hears."""
    listening = socket.create_server(("127.0.0.1", 0))

    def echo(connection: socket.socket) -> None:
        with connection:
            try:
                while heard := connection.recv(100):
                    connection.sendall(heard)
            except OSError:
                pass

    def serve() -> None:
        while True:
            try:
                connection, _ = listening.accept()
            except OSError:
                return
            threading.Thread(target=echo, args=(connection,), daemon=True).start()

    threading.Thread(target=serve, daemon=True).start()
    yield listening.getsockname()[1]
    listening.shutdown(socket.SHUT_RDWR)
    listening.close()


@pytest.fixture
def relay(server: int, tmp_path: Path) -> Iterator[ApiServerRelay]:
    config = tmp_path / "kubeconfig"
    config.write_text(yaml.safe_dump({"clusters": [{"cluster": {"server": f"https://127.0.0.1:{server}"}}]}))
    relay = ApiServerRelay(str(config))
    yield relay
    relay.close()


def dial(relay: ApiServerRelay, tmp_path: Path) -> socket.socket:
    config = yaml.safe_load(Path(relay.kubeconfig(tmp_path / "through")).read_text())
    cluster = config["clusters"][0]["cluster"]
    assert cluster["tls-server-name"] == "127.0.0.1"
    connection = socket.create_connection(("127.0.0.1", int(cluster["server"].rpartition(":")[2])))
    connection.settimeout(2)
    return connection


def answers(connection: socket.socket) -> bool:
    try:
        connection.sendall(b"hello")
        return connection.recv(100) == b"hello"
    except TimeoutError:
        return False
    except OSError:
        return False


def test_it_forwards_except_while_disconnected(relay: ApiServerRelay, tmp_path: Path) -> None:
    with dial(relay, tmp_path) as first:
        assert answers(first)
        relay.disconnect(silently=False)
        assert not answers(first)
    with dial(relay, tmp_path) as refused:
        assert not answers(refused)
    relay.reconnect()
    with dial(relay, tmp_path) as second:
        assert answers(second)


def test_a_silent_disconnect_keeps_connections_open_and_forwards_nothing(relay: ApiServerRelay, tmp_path: Path) -> None:
    with dial(relay, tmp_path) as connection:
        assert answers(connection)
        relay.disconnect(silently=True)
        connection.settimeout(0.3)
        connection.sendall(b"hello")
        with pytest.raises(TimeoutError):
            connection.recv(100)
        relay.reconnect()
        connection.settimeout(2)
        assert not answers(connection), "what was swallowed must not be followed by more, as if nothing were missing"
