"""The config reloader sidecar, which unpacks the configuration and reloads the server when it changes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from msgspec import Struct

from common.sdk import JsonDict
from common.sdk.workload import container_security
from prom_operator.server.observation import ServerSpec
from prom_operator.server.workload.objects import TEMPLATES
from prom_operator.server.workload.pod import log_flags

RELOADER_IMAGE = "quay.io/prometheus-operator/prometheus-config-reloader:v0.95.2"


class Reloader(Struct, frozen=True, kw_only=True):
    """The settings of a config reloader."""

    spec: ServerSpec
    """Of the server, whose pull policy, log settings and listenLocal it shares."""
    config_file: str = ""
    """The mounted file; empty for a server that has only rules."""
    output_file: str = ""
    """The file that the server reads, with variables substituted."""
    url: str
    """The reload endpoint or, with `by_signal`, the endpoint that reports the reload status."""
    by_signal: bool = False
    watched: Sequence[str] = ()
    """Additional directories in which a change triggers a reload."""
    mounts: Sequence[Mapping[str, object]]
    listens: bool = True
    """Whether it serves metrics. Only one reloader in a pod can."""
    shard: int | None = None
    web: str = ""
    """The server's web configuration file, shared because charts use one scheme for both ports. Empty for HTTP."""
    variables: Mapping[str, str] = {}
    """Further variables that the configuration file refers to."""

    def container(self) -> JsonDict:
        """Build the sidecar container."""
        port = {"name": "reloader-web", "containerPort": 8080, "protocol": "TCP"}
        return self._render(
            "config-reloader",
            [
                *([f"--listen-address={'127.0.0.1' if self.spec.listen_local else ''}:8080"] if self.listens else []),
                # The reloader starts watching only after its first successful reload. It misses earlier changes until
                # the next periodic check, which defaults to three minutes.
                "--retry-interval=1s",
                "--watch-interval=10s",
                # A watch on the file follows the symlink and ends with the first change, so watch the directory too.
                *([f"--watched-dir={self.config_file.rpartition('/')[0]}"] if self.config_file else []),
                *([f"--web-config-file={self.web}"] if self.web else []),
                *(["--reload-method=signal"] if self.by_signal else []),
                f"--{'runtimeinfo' if self.by_signal else 'reload'}-url={self.url}",
                *self._files(),
                *(f"--{name.replace('.', '-')}={value}" for name, value in log_flags(self.spec)),
            ],
            ports=[port] if self.listens and not self.spec.listen_local else [],
        )

    def init_container(self) -> JsonDict:
        """Build the init container that unpacks the files before the server starts."""
        return self._render(
            "init-config-reloader", ["--watch-interval=0", "--listen-address=:8081", *self._files()], ports=[]
        )

    def _files(self) -> list[str]:
        unpacking = [f"--config-file={self.config_file}", f"--config-envsubst-file={self.output_file}"]
        return [
            *(unpacking if self.config_file else []),
            *(f"--watched-dir={directory}" for directory in self.watched),
        ]

    def _render(self, name: str, arguments: list[str], ports: list[JsonDict]) -> JsonDict:
        return TEMPLATES.render(
            "reloader",
            name=name,
            image=RELOADER_IMAGE,
            pull_policy=self.spec.image_pull_policy or "IfNotPresent",
            arguments=arguments,
            shard=None if self.shard is None else str(self.shard),
            variables=self.variables,
            ports=ports,
            mounts=self.mounts,
            container_security=container_security(),
        )
