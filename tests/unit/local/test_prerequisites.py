"""`make demo` and `make integration` name all that they lack in one message, and fetch the rest."""

import ast
import os
import shutil
import subprocess
import sys

import pytest

from deploy.install import preflight
from deploy.local import builds, conda, declared, machine, settings, toolchains
from deploy.local.shell import Trouble
from tests.integration import prerequisites, programs

FAKE_CONDA = """
[ "$1 $2 $3 $4 $5 $6" = "create --yes --override-channels --channel conda-forge --prefix" ] || exit 2
/bin/mkdir -p "$7/bin"
for name in go openssl; do printf '#!/bin/sh\\necho go1.26.3\\n' >"$7/bin/$name"; /bin/chmod +x "$7/bin/$name"; done
"""


def refusal(check, target):
    with pytest.raises(SystemExit) as refused:
        check(target)
    assert not settings.cache_folder().exists()
    return refused.value.code


def problems(message):
    return [line.removeprefix("- ") for line in message.splitlines() if line.startswith("- ")]


@pytest.mark.parametrize(("check", "target"), [(preflight.check, "demo"), (prerequisites.check, "integration")])
def test_conda_client_is_all_that_root_needs_on_debian(host, check, target):
    assert "Install micromamba" in refusal(check, target)
    host.script("micromamba", "exit 1")
    check(target)
    assert not (host.folder / "apt.log").exists(), "the check installs nothing"


@pytest.mark.parametrize(
    ("system", "uid", "needed"), [("debian", 1000, "root"), ("ubuntu", 0, "Debian"), ("macOS", 0, "Debian")]
)
def test_unsupported_machine_is_sent_to_kind(host, system, uid, needed):
    host.set_system(system, uid)
    message = refusal(preflight.check, "demo")
    assert f"needs {needed}" in message
    assert "kind is not installed" in message


def test_demo_names_every_problem_and_the_alternative(host):
    host.set_system("debian", uid=1000)
    host.set_free_gigabytes(3)
    message = refusal(preflight.check, "demo")
    expected = ["needs root", "python, Go 1.27", "needs 8 GB", "needs 8 GB", "Docker is not", "kind is not"]
    assert all(text in problem for text, problem in zip(expected, problems(message), strict=True))
    assert "micromamba" in message


def test_demo_on_macos_asks_for_python_docker_and_kind_only(host, monkeypatch):
    host.set_system("macOS", uid=501)
    monkeypatch.setattr(machine, "has_supported_python", lambda: False)
    python, docker, kind = problems(refusal(preflight.check, "demo"))
    assert python.startswith("Python 3.15 or later is required")
    assert (docker, kind) == ("Docker is not installed.", "kind is not installed.")


def test_make_integration_on_macos_names_make_test(host):
    host.set_system("macOS", uid=501)
    message = refusal(prerequisites.check, "integration")
    assert problems(message) == ["The local cluster needs Debian, whose packages it uses, but this system is macOS."]
    assert "`make test`" in message


def test_make_integration_names_every_problem(host):
    host.set_system("fedora", uid=1000)
    (host.bin / "apt-get").unlink()
    system, root, installed, downloads = problems(refusal(prerequisites.check, "integration"))
    assert "needs Debian" in system
    assert "needs root" in root
    assert all(program in installed for program in programs.INSTALLED)
    assert all(name in downloads for name in ("conda client", "rclone", "Node.js 26", "Go 1.27"))


def test_make_test_asks_for_nothing_that_is_cached(host):
    host.set_system("ubuntu")
    host.set_free_gigabytes(3)
    folders = [
        *(conda.bin_folder([package]) for package in programs.FROM_CONDA_FORGE),
        *(each.folder for each in programs.FROM_DEBIAN),
        *(builds.BUILDS[name].output for name in ("kubernetes", *programs.COMPILED)),
        toolchains.NODE.folder / "bin",
    ]
    for folder in folders:
        folder.mkdir(parents=True)
    assert prerequisites.problems() == []


@pytest.mark.parametrize(
    ("variables", "text"),
    [
        ({"DEMO_ON": "minikube"}, "use local or kind"),
        ({"DEMO_ON": "local", "KUBECONFIG": "/mine", "IMAGE": "triad:dev"}, "KUBECONFIG names another cluster"),
    ],
)
def test_unusable_choice_is_refused(host, monkeypatch, variables, text):
    for name, value in variables.items():
        monkeypatch.setenv(name, value)
    assert text in refusal(preflight.check, "demo")


@pytest.mark.parametrize(
    ("version", "switching", "is_usable", "compiler"),
    [
        ("go1.27.1", "local", True, "go1.27.1"),
        ("go1.24.4", "auto", True, "go1.27.5"),
        ("go1.26.8", "local", False, "go1.27.5"),
        ("go1.19.8", "", False, "go1.27.5"),
    ],
)
def test_installed_go_is_used_if_it_can_build_the_modules(host, version, switching, is_usable, compiler):
    host.script("go", f"echo {version}; echo {switching}")
    assert toolchains.GO.is_installed() == is_usable
    assert toolchains.go_version() == compiler


def test_missing_toolchain_is_downloaded_once_and_only_its_programs_are_exposed(host, monkeypatch):
    """conda is a fake that writes two programs."""
    monkeypatch.delenv(declared.VARIABLE, raising=False)
    host.script("micromamba", f"{FAKE_CONDA}exit 1")
    with pytest.raises(Trouble, match="failed"):
        toolchains.GO.provide()
    assert not toolchains.GO.is_cached()
    host.script("micromamba", FAKE_CONDA)
    toolchains.GO.provide()
    monkeypatch.setenv("PATH", str(host.bin))
    (host.bin / "micromamba").unlink()
    toolchains.GO.provide()
    assert toolchains.GO.is_installed()
    assert shutil.which("openssl") is None


def test_maven_and_the_jdk_come_from_debian_without_a_conda_client(host):
    toolchains.MAVEN.provide()
    toolchains.JDK.provide()
    installed = [line.split()[-1] for line in (host.folder / "apt.log").read_text().splitlines()]
    assert installed == ["maven", "default-jdk-headless"]
    with pytest.raises(Trouble, match=r"Node\.js 26 or later is not installed"):
        toolchains.NODE.provide()


def test_maven_comes_from_debian_even_with_a_conda_client(host):
    host.script("micromamba", "exit 1")
    toolchains.MAVEN.provide()
    assert (host.folder / "apt.log").read_text().split()[-1] == "maven"


def test_checks_import_only_what_python_3_9_can_run():
    script = (
        "import sys, tests.integration.prerequisites\n"
        "print(*(getattr(m, '__file__', '') for m in sys.modules.values()), sep='\\n')"
    )
    loaded = subprocess.check_output([sys.executable, "-S", "-c", script], cwd=settings.TREE, text=True).splitlines()
    own = [name for name in loaded if name.startswith(str(settings.TREE))]
    assert machine.__file__ in own
    assert not any("tomllib" in name for name in loaded)
    for name in own:
        with open(name) as file:
            module = ast.parse(file.read(), name, feature_version=(3, 9))
        aliases = [node.value for node in module.body if isinstance(node, ast.Assign)]
        assert not any(isinstance(getattr(value, "op", None), ast.BitOr) for value in aliases), f"a union in {name}"


@pytest.fixture
def old_python(tmp_path):
    """The environment of a machine whose only Python fails every version check."""
    for name in ("make", "bash", "cksum", "date", "env"):
        (tmp_path / name).symlink_to(shutil.which(name))
    (tmp_path / "python3").write_text('#!/bin/sh\n[ "$1" = -c ] || echo Traceback >&2\nexit 1\n')
    (tmp_path / "python3").chmod(0o755)
    return {"PATH": str(tmp_path), "HOME": os.environ["HOME"]}


def make(target, environment, *options):
    command = ["make", *options, target, f"VENV={environment['PATH']}/venv"]
    return subprocess.run(command, cwd=settings.TREE, env=environment, capture_output=True, text=True)


@pytest.mark.parametrize(
    "target",
    "demo test integration install rare version lock cluster cluster-down cluster-status image programs".split(),  # noqa: SIM905
)
def test_old_python_gets_one_message(old_python, target):
    done = make(target, old_python, "--keep-going")
    assert done.returncode != 0
    assert done.stderr.count("Python 3.15 or later is required") == 1
    assert "Traceback" not in done.stderr


def test_newer_python_on_the_path_is_used(old_python, tmp_path):
    (tmp_path / "python3.15").symlink_to(sys.executable)
    assert "python3.15 -m deploy.version" in make("version", old_python, "--dry-run").stdout
