"""Run the containers of a generated pod with the real programs, without a node.

A pod gets its own user, network and PID namespaces, so it reaches nothing outside. A container's root is read-only
and holds only its image's programs and its mounts. Unlike a kubelet, this ignores user IDs and resource limits.
"""

from __future__ import annotations

import base64
import re
import shlex
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from typing import Any

from deploy.local.releases import BUSYBOX, binaries
from tests.support.servers import program
from tests.support.waiting import eventually

Manifest = dict[str, Any]
POD_IP = "10.0.0.2"
START_SECONDS = 30
_HOST_PATH = "/usr/sbin:/usr/bin:/sbin:/bin"
_NETWORK = f"ip link set lo up && ip address add {POD_IP}/32 dev lo && echo ready && exec cat"


@cache
def image_programs(image: str) -> dict[str, Path]:
    """Return the programs in an upstream image by name, its entry point first. The tag selects the build."""
    name, _, tag = image.rpartition("/")[2].partition(":")
    if name == "prometheus-config-reloader":
        folder = program("config-reloader", name).parent
    else:
        folder = binaries(name, tag.removeprefix("v").partition("-")[0])
    programs = {name: folder / name} | {path.name: path for path in folder.iterdir()}
    return programs if "distroless" in tag else {**programs, "wget": BUSYBOX.fetch() / "busybox"}


class Sandbox:
    """The first pod of a StatefulSet. `objects` has the Secrets and ConfigMaps that it may use."""

    def __init__(self, stateful_set: Manifest, objects: Sequence[Manifest], folder: Path, pause: int) -> None:
        self.spec: Manifest = stateful_set["spec"]["template"]["spec"]
        self._name = f"{stateful_set['metadata']['name']}-0"
        self._data = {(item["kind"], item["metadata"]["name"]): _files(item) for item in objects}
        self._folder = folder
        self._enter = ["nsenter", f"--target={pause}", "--user", "--preserve-credentials", "--net", "--pid"]
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        claims = [{"name": item["metadata"]["name"]} for item in stateful_set["spec"].get("volumeClaimTemplates", ())]
        self._volumes = {volume["name"]: volume for volume in (*self.spec["volumes"], *claims)}
        for volume in self._volumes.values():
            self._fill(volume)

    def initialize(self) -> None:
        """Run the init containers."""
        for container in self.spec.get("initContainers", ()):
            assert self._start(container).wait(START_SECONDS) == 0, self.log(container["name"])

    def start(self, container: Manifest) -> None:
        """Start a container and wait until each of its probes succeeds."""
        self._start(container)
        for name in ("startupProbe", "readinessProbe", "livenessProbe"):
            if name in container:
                self._until(container["name"], name, lambda name=name: self._probe(container, container[name]))

    def until_logged(self, container: str, pattern: str) -> None:
        """Wait until the log of a running container matches a regular expression."""
        self._until(container, pattern, lambda: re.search(pattern, self.log(container)))

    def log(self, container: str) -> str:
        """Return the output of a container."""
        return (self._folder / f"{container}.log").read_text()

    def get(self, url: str) -> str | None:
        """Return the body of a successful response, or None. Like the kubelet, this trusts any certificate."""
        command = [*self._enter, "curl", "--silent", "--fail", "--insecure", "--noproxy", "*", "--max-time", "10", url]
        done = subprocess.run(command, capture_output=True, text=True)
        return done.stdout if done.returncode == 0 else None

    def _excerpt(self, container: str) -> str:
        lines = self.log(container).splitlines()
        return "\n".join(lines if len(lines) < 8 else [*lines[:3], "...", *lines[-4:]])

    def _until(self, container: str, what: str, true: Any) -> None:
        def running_and_true() -> Any:
            assert self.processes[container].poll() is None, f"{container} exited:\n{self._excerpt(container)}"
            return true()

        eventually(running_and_true, lambda: f"{what} of {container}:\n{self._excerpt(container)}", START_SECONDS)

    def _probe(self, container: Manifest, probe: Manifest) -> bool:
        if "exec" in probe:
            command = probe["exec"]["command"]
            assert Path(command[0]).name in image_programs(container["image"]), f"the image has no {command[0]}"
            return self._run(container, command, f"{container['name']}-probe").wait(START_SECONDS) == 0
        handler = probe.get("httpGet") or probe["tcpSocket"]
        ports = {port["name"]: port["containerPort"] for port in container.get("ports", ())}
        address = f"{POD_IP}:{ports.get(handler['port'], handler['port'])}"
        if "tcpSocket" in probe:
            connect = f"exec 3<>/dev/tcp/{address.replace(':', '/')}"
            return subprocess.run([*self._enter, "bash", "-c", connect], capture_output=True).returncode == 0
        return self.get(f"{handler.get('scheme', 'HTTP').lower()}://{address}{handler['path']}") is not None

    def _start(self, container: Manifest) -> subprocess.Popen[bytes]:
        environment = self._environment(container)
        entry_point = container.get("command") or [f"/bin/{next(iter(image_programs(container['image'])))}"]
        words = [_expand(word, environment) for word in (*entry_point, *container.get("args", ()))]
        self.processes[container["name"]] = self._run(container, words, container["name"])
        return self.processes[container["name"]]

    def _run(self, container: Manifest, words: Sequence[str], log: str) -> subprocess.Popen[bytes]:
        root = self._folder / "roots" / container["name"]
        steps = [*self._mounts(container, root), ["exec", "unshare", f"--root={root}", "--wd=/", *words]]
        command = [*self._enter, "unshare", "--mount", "sh", "-ec", "\n".join(map(shlex.join, steps))]
        environment = {"PATH": _HOST_PATH, "AWS_EC2_METADATA_DISABLED": "true", **self._environment(container)}
        with (self._folder / f"{log}.log").open("ab") as output:
            return subprocess.Popen(command, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output)

    def _mounts(self, container: Manifest, root: Path) -> Iterator[list[str]]:
        for directory in ("bin", "dev", "etc", "proc"):
            (root / directory).mkdir(parents=True, exist_ok=True)
        (root / "etc/hosts").write_text(f"127.0.0.1 localhost\n{POD_IP} {self._name}\n")
        yield ["mount", "--bind", str(root), str(root)]
        yield ["mount", "--rbind", "/dev", f"{root}/dev"]
        yield ["mount", "-t", "proc", "proc", f"{root}/proc"]
        for libraries in filter(Path.exists, map(Path, ("/lib", "/lib64"))):  # Debian's builds are linked dynamically
            yield ["mount", "-o", "bind,X-mount.mkdir,ro", str(libraries), f"{root}{libraries}"]
        for name, path in image_programs(container["image"]).items():
            (root / "bin" / name).touch()
            yield ["mount", "--bind", str(path), f"{root}/bin/{name}"]
        for mount in sorted(container.get("volumeMounts", ()), key=lambda item: item["mountPath"]):
            source = self._folder / "volumes" / mount["name"] / mount.get("subPath", "")
            source.mkdir(exist_ok=True)
            read_only = mount.get("readOnly") or any(_sources(self._volumes[mount["name"]]))
            options = f"bind,X-mount.mkdir,{'ro' if read_only else 'rw'}"
            yield ["mount", "-o", options, str(source), f"{root}{mount['mountPath']}"]
        if container.get("securityContext", {}).get("readOnlyRootFilesystem"):
            yield ["mount", "-o", "remount,bind,ro", str(root)]

    def _environment(self, container: Manifest) -> dict[str, str]:
        values: dict[str, str] = {}
        for item in container.get("env", ()):
            match item.get("valueFrom"):
                case {"fieldRef": {"fieldPath": path}}:
                    values[item["name"]] = {"metadata.name": self._name, "status.podIP": POD_IP}[path]
                case {"secretKeyRef": {"name": name, "key": key}}:
                    values[item["name"]] = self._data["Secret", name][key].decode()
                case _:
                    values[item["name"]] = _expand(item.get("value", ""), values)
        return values

    def _fill(self, volume: Manifest) -> None:
        directory = self._folder / "volumes" / volume["name"]
        directory.mkdir(parents=True)
        for kind, source in _sources(volume):
            name = source.get("secretName") or source["name"]
            assert (kind, name) in self._data or source.get("optional"), f"{kind} {name} does not exist"
            files = self._data.get((kind, name), {})
            for item in source.get("items") or [{"key": key, "path": key} for key in files]:
                (directory / item["path"]).write_bytes(files[item["key"]])


@contextmanager
def sandbox(stateful_set: Manifest, objects: Sequence[Manifest], folder: Path) -> Iterator[Sandbox]:
    """Create the namespaces and volumes of a pod. Its processes end with the first one, which waits for our pipe."""
    command = ["unshare", "--map-root-user", "--net", "--pid", "--fork", "--kill-child", "sh", "-c", _NETWORK]
    with subprocess.Popen(command, env={"PATH": _HOST_PATH}, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as parent:
        assert parent.stdin and parent.stdout and parent.stdout.readline() == b"ready\n", "cannot create namespaces"
        pause = int(Path(f"/proc/{parent.pid}/task/{parent.pid}/children").read_text())
        pod = Sandbox(stateful_set, objects, folder, pause)
        try:
            yield pod
        finally:
            parent.stdin.close()
            for process in pod.processes.values():
                process.wait(START_SECONDS)


def _sources(volume: Manifest) -> Iterator[tuple[str, Manifest]]:
    for source in (volume, *volume.get("projected", {}).get("sources", ())):
        for field, kind in (("secret", "Secret"), ("configMap", "ConfigMap")):
            if field in source:
                yield kind, source[field]


def _files(item: Manifest) -> dict[str, bytes]:
    decode = base64.b64decode if item["kind"] == "Secret" else str.encode
    stored = {key: decode(value) for key, value in (item.get("data") or {}).items()}
    return stored | {key: value.encode() for key, value in item.get("stringData", {}).items()}


def _expand(text: str, environment: Mapping[str, str]) -> str:
    """Replace $(NAME) and $$ as the kubelet does."""
    return re.sub(r"\$\$|\$\(([^)]*)\)", lambda found: environment.get(found[1], found[0]) if found[1] else "$", text)
