"""A machine whose operating system, user, PATH and cache a test controls, with fakes of Docker and kind.

The fakes run no container. They accept only flags that Docker 28's `--help` and kind's source define, and fail where
the real programs do: without an engine, for a missing image or cluster, and for a cluster name that is taken.
"""

import json
import os
import platform
import re
import shutil
import sys
from argparse import ArgumentParser
from pathlib import Path

IMAGE_ID = "sha256:" + "ab" * 32
VARIABLES = (
    "KUBECONFIG",
    "IMAGE",
    "BASE_IMAGE",
    "CLUSTER",
    "DEMO_ON",
    "KUBERNETES",
    "PROFILE",
    "GOROOT",
    "GOTOOLCHAIN",
)


class FakeMachine:
    """Debian, as root, with apt, an empty cache, enough disk space and nothing else on the PATH."""

    def __init__(self, folder, monkeypatch):
        from deploy.local import builds, machine, toolchains

        self.folder = folder
        self.bin = folder / "bin"
        self.bin.mkdir()
        self._monkeypatch = monkeypatch
        for name in VARIABLES:
            monkeypatch.setenv(name, "")  # so that a value set by the code under test is restored too
        monkeypatch.setenv("PATH", str(self.bin))
        for name in ("HOME", "TRIAD_CACHE", "TRIAD_STATE", "XDG_STATE_HOME"):
            monkeypatch.setenv(name, str(folder / name))
        monkeypatch.setattr(machine, "OS_RELEASE", folder / "os-release")
        monkeypatch.setattr(toolchains, "JVM_FOLDER", folder / "jvm")
        monkeypatch.setattr(builds, "go_version", toolchains.go_version)  # without its cache
        self.set_free_gigabytes(100)
        self.set_system("debian")
        self.script("apt-get", f'echo "$@" >>{folder}/apt.log')

    def set_system(self, system, uid=0):
        self._monkeypatch.setattr(platform, "system", lambda: "Darwin" if system == "macOS" else "Linux")
        self._monkeypatch.setattr(os, "geteuid", lambda: uid)
        (self.folder / "os-release").write_text(f'VERSION_ID="12"\nID={system}\n')

    def set_free_gigabytes(self, free):
        usage = shutil.disk_usage(self.folder)._replace(free=free * 1e9)
        self._monkeypatch.setattr(shutil, "disk_usage", lambda _: usage)

    def script(self, name, body=""):
        (self.bin / name).write_text(f"#!/bin/sh\n{body}\n")
        (self.bin / name).chmod(0o755)

    def install_docker_and_kind(self, **state):
        initial = {"engine": True, "creation_fails": False, "images": {}, "clusters": {}, "calls": []}
        (self.folder / "docker.json").write_text(json.dumps(initial | state))
        for name in ("docker", "kind"):
            self.script(name, f'exec "{sys.executable}" -I -S "{__file__}" "{self.folder}/docker.json" {name} "$@"')

    @property
    def docker(self):
        """The state of the fakes. `clusters` has the images that were loaded into each."""
        return json.loads((self.folder / "docker.json").read_text())


def _parse(words, *flags, positional=""):
    parser = ArgumentParser(allow_abbrev=False)
    for flag in flags:
        parser.add_argument(flag)
    for name in positional.split():
        parser.add_argument(name)
    return parser.parse_args(words)


def _require(condition, error):
    if not condition:
        sys.exit(f"ERROR: {error}")


def _docker(state, words):
    match words:
        case ["info"]:
            pass
        case ["build", *rest]:
            options = _parse(rest, "--tag", "--build-arg", positional="context")
            _require(Path(options.context, "Dockerfile").is_file(), "the context has no Dockerfile")
            state["images"][options.tag] = IMAGE_ID
        case ["image", "inspect", "--format", "{{.Id}}", image]:
            _require(image in state["images"], "no such image")
            print(state["images"][image])
        case ["tag", source, target]:
            _require(source in state["images"], "no such image")
            _require(re.fullmatch(r"[a-z0-9-]+:\w[\w.-]{0,127}", target), "invalid reference")
            state["images"][target] = state["images"][source]
        case _:
            sys.exit(f"the fake does not know: docker {words}")


def _kubeconfig(options):
    return Path(options.kubeconfig or os.environ.get("KUBECONFIG") or Path.home() / ".kube/config")


def _write_kubeconfig(options):
    config = {
        "current-context": f"kind-{options.name}",
        "contexts": [{"name": f"kind-{options.name}", "context": {"cluster": "kind"}}],
        "clusters": [{"name": "kind", "cluster": {"server": "https://127.0.0.1:1"}}],
    }
    _kubeconfig(options).parent.mkdir(parents=True, exist_ok=True)
    _kubeconfig(options).write_text(json.dumps(config))


def _kind(state, words):
    clusters = state["clusters"]
    match words:
        case ["get", "clusters"]:
            print("\n".join(clusters) or "No kind clusters found.", file=sys.stdout if clusters else sys.stderr)
        case ["create", "cluster", *rest]:
            options = _parse(rest, "--name", "--kubeconfig", "--wait")
            _require(re.fullmatch(r"[a-z0-9.-]+", options.name), "invalid name")
            _require(re.fullmatch(r"\d+[smh]", options.wait or "0s"), "invalid duration")
            _require(options.name not in clusters, "the name is taken")
            _require(not state["creation_fails"], "failed to create cluster")
            clusters[options.name] = []
            _write_kubeconfig(options)
        case ["export", "kubeconfig", *rest]:
            options = _parse(rest, "--name", "--kubeconfig")
            _require(options.name in clusters, "no such cluster")
            _write_kubeconfig(options)
        case ["load", "docker-image", *rest]:
            options = _parse(rest, "--name", positional="image")
            _require(options.image in state["images"], "no such image")
            _require(options.name in clusters, "no such cluster")
            clusters[options.name].append(options.image)
        case ["delete", "cluster", *rest]:
            options = _parse(rest, "--name", "--kubeconfig")
            clusters.pop(options.name, None)
            if _kubeconfig(options).exists():
                _kubeconfig(options).write_text("{}")
        case _:
            sys.exit(f"the fake does not know: kind {words}")


def _main(file, program, *words):
    state = json.loads(Path(file).read_text())
    _require(state["engine"], "cannot connect to the Docker daemon")
    state["calls"].append(" ".join((program, *words)))
    {"docker": _docker, "kind": _kind}[program](state, words)
    Path(file).write_text(json.dumps(state))


if __name__ == "__main__":
    _main(*sys.argv[1:])
