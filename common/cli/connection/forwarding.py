"""A forwarded port with its client's files, for as long as a command runs or the user needs it."""

from __future__ import annotations

import os
import shlex
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress

from common.cli.api import Api
from common.cli.clusters import member_pods
from common.cli.connection.client_files import URL_VARIABLE, ClientFiles, client_files
from common.cli.connection.endpoint import Endpoint, choose_pod
from common.cli.errors import CommandError
from common.cli.features.cluster import Cluster
from common.cli.terminal import note, say, warn, write_data
from common.cli.tunnel import Tunnel, open_stream

URL_PLACEHOLDER = "{url}"
# Exit codes, as in a shell.
NOT_EXECUTABLE = 126
NOT_FOUND = 127
_STOP_SIGNALS = [getattr(signal, name) for name in ("SIGTERM", "SIGHUP") if hasattr(signal, name)]


@contextmanager
def forwarded(
    api: Api, cluster: Cluster, endpoint: Endpoint, pod: str | None, local_port: int
) -> Iterator[tuple[str, ClientFiles]]:
    """Yield the first pod and the client's files. Without `pod`, new connections move on when a pod fails."""
    if pod and pod not in (names := [member["metadata"]["name"] for member in member_pods(api, cluster)]):
        raise CommandError(f"{cluster} has no pod {pod}. Its pods are: {', '.join(names) or 'none'}")
    current = pod or choose_pod(api, cluster, endpoint)

    def next_pod() -> str:
        nonlocal current
        previous = current
        current = pod or choose_pod(api, cluster, endpoint, current)
        if current != previous:
            note(f"Pod {previous} is not ready; forwarding to {current}")
        return current

    open_stream(api, cluster.namespace, current, endpoint.port).close()  # reports a missing permission at once
    for number in _STOP_SIGNALS:  # by default they would leave the key files behind
        signal.signal(number, lambda received, _: sys.exit(128 + received))
    with (
        Tunnel(api, cluster.namespace, next_pod, endpoint.port, local_port, warn) as tunnel,
        tempfile.TemporaryDirectory(prefix="triad-") as folder,
    ):
        client = client_files(endpoint, tunnel.local_port, folder)
        for path, content in client.files.items():
            with open(path, "wb", opener=lambda name, flags: os.open(name, flags, 0o600)) as file:
                file.write(content)
        if not client.verified:
            warn(f"{endpoint.client} cannot verify the server's certificate. The API server identifies the pod.")
        yield current, client


def run_client(command: Sequence[str], client: ClientFiles) -> int:
    """Run a command with the client's variables, and return its exit code."""
    arguments = [argument.replace(URL_PLACEHOLDER, client.url) for argument in command]
    secrets = {name: os.fsdecode(client.files[path]) for name, path in client.secret_variables.items()}
    try:
        process = subprocess.Popen(arguments, env=os.environ | client.variables | secrets)  # noqa: S603 - the user's own
    except OSError as error:
        code = NOT_FOUND if isinstance(error, FileNotFoundError) else NOT_EXECUTABLE
        raise CommandError(f"Cannot run {command[0]}: {error.strerror}", code) from None
    try:
        while process.returncode is None:
            with suppress(KeyboardInterrupt):  # the terminal interrupts the command too, and a shell carries on
                process.wait()
    finally:
        process.terminate()
    return process.returncode if process.returncode >= 0 else 128 - process.returncode


def serve(cluster: Cluster, endpoint: Endpoint, pod: str, client: ClientFiles, output: str | None) -> None:
    """Print how to connect, and wait for an interrupt."""
    if output:
        from_files = {"environmentFromFiles": client.secret_variables} if client.secret_variables else {}
        write_data({"pod": pod, "url": client.url, "environment": client.variables, **from_files}, output)
    else:
        note(f"Forwarding {client.url} to pod {pod} of {cluster}. Press Ctrl-C to stop. In another terminal, run:")
        for name, value in client.variables.items():
            say(f"export {name}={shlex.quote(value)}")
        for name, path in client.secret_variables.items():
            say(f'export {name}="$(cat {shlex.quote(path)})"')
        note(endpoint.example.replace(URL_PLACEHOLDER, f"${URL_VARIABLE}"))
    with suppress(KeyboardInterrupt):
        while True:
            time.sleep(3600)
