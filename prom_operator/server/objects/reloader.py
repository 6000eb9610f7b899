"""The config reloader beside a server: it unpacks the configuration, and makes the server read a changed one."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from msgspec import Struct

from common.workload.manifests import container_security
from prom_operator.server.objects.manifests import TEMPLATES

RELOADER_IMAGE = "quay.io/prometheus-operator/prometheus-config-reloader:v0.85.0"


class Reloader(Struct, frozen=True, kw_only=True):
    """What it needs to know of the server."""

    config_file: str = ""
    """The file as it is mounted; empty for a server that has rules alone."""
    output_file: str = ""
    """The file that the server reads, with variables put in."""
    url: str
    """Where the server is told to reload; by a signal, where it says whether it has."""
    by_signal: bool = False
    watched: Sequence[str] = ()
    """Further folders whose files make the server reload."""
    mounts: Sequence[dict[str, Any]]
    pull_policy: str = "IfNotPresent"
    log_level: str = ""
    log_format: str = ""
    listens: bool = True
    """For those who want its metrics; of several in a pod only one can."""
    listen_local: bool = False
    shard: int | None = None
    web: str = ""
    """The file that says how the server answers, and so the reloader too: charts have one scheme for both ports.

    Empty for plain HTTP.
    """

    def container(self) -> dict[str, Any]:
        """Runs beside the server."""
        port = {"name": "reloader-web", "containerPort": 8080, "protocol": "TCP"}
        return self._render(
            "config-reloader",
            [
                *([f"--listen-address={'127.0.0.1' if self.listen_local else ''}:8080"] if self.listens else []),
                # It reads the files once, then tries to reload until the server answers, and only then begins to watch
                # them: a change in between it sees at its next regular look, after three minutes unless said otherwise.
                "--retry-interval=1s",
                "--watch-interval=10s",
                # Of the configuration file it watches what the link points to, which is gone with the first change: so
                # it would hear of one change and no other. It is told of the folder too.
                *([f"--watched-dir={self.config_file.rpartition('/')[0]}"] if self.config_file else []),
                *([f"--web-config-file={self.web}"] if self.web else []),
                *(["--reload-method=signal"] if self.by_signal else []),
                f"--{'runtimeinfo' if self.by_signal else 'reload'}-url={self.url}",
                *self._files(),
                *self._log(),
            ],
            ports=[port] if self.listens and not self.listen_local else [],
        )

    def init_container(self) -> dict[str, Any]:
        """Unpacks the files before the server starts."""
        return self._render(
            "init-config-reloader", ["--watch-interval=0", "--listen-address=:8081", *self._files()], ports=[]
        )

    def _files(self) -> list[str]:
        unpacking = [f"--config-file={self.config_file}", f"--config-envsubst-file={self.output_file}"]
        return [
            *(unpacking if self.config_file else []),
            *(f"--watched-dir={directory}" for directory in self.watched),
        ]

    def _log(self) -> list[str]:
        result = []
        if self.log_level and self.log_level != "info":
            result.append(f"--log-level={self.log_level}")
        if self.log_format and self.log_format != "logfmt":
            result.append(f"--log-format={self.log_format}")
        return result

    def _render(self, name: str, arguments: list[str], ports: list[dict[str, Any]]) -> dict[str, Any]:
        return TEMPLATES.render(
            "reloader",
            name=name,
            image=RELOADER_IMAGE,
            pull_policy=self.pull_policy,
            arguments=arguments,
            shard=None if self.shard is None else str(self.shard),
            ports=ports,
            mounts=self.mounts,
            container_security=container_security(),
        )
