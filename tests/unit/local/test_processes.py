"""Process tracking, external commands and the CLI."""

import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from deploy.local import cli, processes
from deploy.local.settings import TREE, Instance
from deploy.local.shell import Trouble, run, succeeds


@pytest.fixture
def instance(tmp_path: Path) -> Instance:
    (tmp_path / "pid").mkdir()
    return Instance("shop", 0, tmp_path)


@pytest.fixture
def child() -> Iterator[subprocess.Popen[bytes]]:
    with subprocess.Popen(["sleep", "60"]) as process:
        yield process
        process.kill()


def record(instance: Instance, pid: int, started: str) -> None:
    (instance.folder / "pid" / "etcd.pid").write_text(f"{pid} {started}\n")


needs_procfs = pytest.mark.skipif(not Path("/proc/self/stat").exists(), reason="compares with Linux's /proc")


@pytest.mark.parametrize(
    ("state", "started", "expected"), [("S", "777", 42), ("S", "778", None), ("Z", "777", None)], ids=str
)
def test_only_a_live_process_with_the_recorded_start_time_is_running(instance, monkeypatch, state, started, expected):
    """/proc is a fake here. The name in parentheses may contain anything."""
    monkeypatch.setattr(processes, "PROC", instance.folder)
    (instance.folder / "42").mkdir()
    stat = f"42 (a) b) {state} 1 42 42 0 -1 4194304 90 0 0 0 0 0 0 0 20 0 1 0 {started} 2990080 224"
    (instance.folder / "42" / "stat").write_text(stat)
    record(instance, 42, "777")
    assert processes.running(instance, "etcd") == expected


@needs_procfs
def test_process_is_identified_by_pid_and_start_time(instance: Instance, child: subprocess.Popen[bytes]) -> None:
    started = Path(f"/proc/{child.pid}/stat").read_text().rsplit(")", 1)[1].split()[19]
    record(instance, child.pid, started)
    assert processes.running(instance, "etcd") == child.pid
    record(instance, child.pid, str(int(started) - 1))
    assert processes.running(instance, "etcd") is None, "the PID was reused"


@needs_procfs
def test_zombie_process_is_not_running(instance: Instance) -> None:
    process = subprocess.Popen(["sleep", "60"])
    started = Path(f"/proc/{process.pid}/stat").read_text().rsplit(")", 1)[1].split()[19]
    record(instance, process.pid, started)
    process.kill()
    os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOWAIT)
    assert processes.running(instance, "etcd") is None
    process.wait()


@pytest.mark.parametrize("content", ["", "12", "1 2 3"])
def test_malformed_pid_file_means_not_running(instance: Instance, content: str) -> None:
    (instance.folder / "pid" / "etcd.pid").write_text(content)
    assert processes.running(instance, "etcd") is None
    assert processes.started(instance) == ["etcd"]


def test_entering_a_stopped_cluster_fails_with_a_remedy(instance: Instance) -> None:
    with pytest.raises(Trouble, match="not running; start it with `make cluster`"):
        processes.nsenter_command(instance)


def test_failed_command_reports_its_output() -> None:
    with pytest.raises(Trouble, match=r"failed \(3\):\n  no such thing"):
        run(["sh", "-c", "echo no such thing >&2; exit 3"])
    with pytest.raises(Trouble, match="no-such-program is not installed"):
        run(["no-such-program"])
    assert run(["cat"], stdin="given") == "given"
    assert run(["cat"]) == "", "stdin is closed"
    assert not succeeds(["no-such-program"])


def test_up_starts_nothing_if_kubeconfig_is_set(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    monkeypatch.setenv("KUBECONFIG", "/home/me/.kube/config")
    monkeypatch.setenv("TRIAD_STATE", str(tmp_path / "state"))
    monkeypatch.setenv("TRIAD_CACHE", str(tmp_path / "cache"))
    assert cli.main(["up"]) == 0
    assert capsys.readouterr().out == "/home/me/.kube/config\n"
    assert list(tmp_path.iterdir()) == []


def test_error_is_one_line_with_exit_status_1(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.delenv("KUBECONFIG", raising=False)
    monkeypatch.setenv("PARTS", "moon")
    assert cli.main(["up"]) == 1
    out, err = capsys.readouterr()
    assert out == ""
    assert err == "local cluster: PARTS=moon: known parts are control-plane, node\n"


def test_nothing_but_the_standard_library_is_needed() -> None:
    run([sys.executable, "-S", "-c", "import deploy.local.cli, deploy.local.volumes"], cwd=TREE)


def test_kubectl_options_are_passed_through(tmp_path: Path) -> None:
    folder = tmp_path / "shop"
    (folder / "bin").mkdir(parents=True)
    (folder / "instance.json").write_text('{"number": 0}')
    (folder / "bin" / "kubectl").write_text('#!/bin/sh\necho "$@"\n')
    (folder / "bin" / "kubectl").chmod(0o755)
    command = [sys.executable, "-m", "deploy.local", "kubectl", "-n", "kube-system", "get", "pods", "--help"]
    output = run(command, env={"TRIAD_STATE": str(tmp_path), "CLUSTER": "shop"}, cwd=TREE)
    assert output.endswith(" -n kube-system get pods --help\n")
    assert f"--kubeconfig={folder / 'kubeconfig'}" in output


def test_kubeconfig_of_a_deleted_local_cluster_is_ignored(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    monkeypatch.setenv("TRIAD_STATE", str(tmp_path))
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "triad" / "kubeconfig"))
    monkeypatch.delenv("CLUSTER", raising=False)
    assert cli.main(["kubeconfig"]) == 1
    assert "the cluster triad is not running" in capsys.readouterr().err
