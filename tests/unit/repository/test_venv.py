"""`make venv` installs the lock file, whatever has been released since."""

import hashlib
import os
import subprocess
import zipfile

from deploy.install.kubeconfig import ROOT


def write_wheel(folder, name, version, *metadata):
    """Write an empty package, and return its line of a lock file."""
    wheel = folder / f"{name}-{version}-py3-none-any.whl"
    info = f"{name}-{version}.dist-info"
    headers = ["Metadata-Version: 2.1", f"Name: {name}", f"Version: {version}", *metadata]
    with zipfile.ZipFile(wheel, "w") as archive:
        archive.writestr(f"{info}/METADATA", "\n".join(headers))
        archive.writestr(f"{info}/WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any")
        archive.writestr(f"{info}/RECORD", "")
    return f"{name}=={version} --hash=sha256:{hashlib.sha256(wheel.read_bytes()).hexdigest()}\n"


def test_newer_release_of_a_dependency_with_an_extra_is_ignored(tmp_path):
    client = write_wheel(tmp_path, "client", "1", "Requires-Dist: tokens[crypto]")
    tokens = write_wheel(tmp_path, "tokens", "1", "Provides-Extra: crypto")
    write_wheel(tmp_path, "tokens", "2", "Provides-Extra: crypto")
    (tmp_path / "requirements").mkdir()
    (tmp_path / "requirements/dev.lock").write_text(client + tokens)
    (tmp_path / "requirements/docs.lock").touch()
    environment = {"PATH": os.environ["PATH"], "PIP_NO_INDEX": "1", "PIP_FIND_LINKS": str(tmp_path)}

    command = ["make", "-f", ROOT / "Makefile", "-I", ROOT, "venv"]
    done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True)

    assert done.returncode == 0, done.stderr
    assert [path.name for path in tmp_path.glob(".venv/lib/*/site-packages/tokens-*")] == ["tokens-1.dist-info"]
