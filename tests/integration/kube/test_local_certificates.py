"""The certificates of a local cluster, which the real openssl issues."""

from pathlib import Path

from deploy.local import pki
from deploy.local.settings import Instance
from deploy.local.shell import run


def test_certificates_are_issued_once_and_cover_all_addresses(tmp_path: Path) -> None:
    instance = Instance("shop", 3, tmp_path)
    pki.make(instance)
    made = {path.name: path.read_bytes() for path in (instance.folder / "pki").iterdir()}
    pki.make(instance)
    assert {path.name: path.read_bytes() for path in (instance.folder / "pki").iterdir()} == made
    shown = run(["openssl", "x509", "-in", instance.folder / "pki" / "apiserver.crt", "-noout", "-text"])
    for address in (instance.address, instance.services[1], "127.0.0.1"):
        assert f"IP Address:{address}" in shown
    assert "id-ecPublicKey" in shown
    checked: list[str | Path] = [
        "openssl",
        "verify",
        "-CAfile",
        instance.folder / "pki" / "ca.crt",
        instance.folder / "pki" / "kubelet.crt",
    ]
    assert "OK" in run(checked)
