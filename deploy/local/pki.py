"""Issue the cluster's certificates with openssl, because the standard library cannot sign certificates.

Keys are ECDSA: every instance generates its own, and an RSA key takes seconds on a small machine.
"""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

from .settings import Host, Instance
from .shell import run

VALID_DAYS = 3650
ADMIN = "/O=system:masters/CN=kubernetes-admin"


def make(instance: Instance) -> None:
    """Create the CA, the service account key and the certificates of all components, unless they exist."""
    folder = instance.folder / "pki"
    folder.mkdir(exist_ok=True)
    if not (folder / "ca.crt").exists():
        _create_ca(folder)
    if not (folder / "service-account.key").exists():
        _generate_key(folder / "service-account.key")
    names = ["localhost", "kubernetes", "kubernetes.default", "kubernetes.default.svc"]
    names.append("kubernetes.default.svc.cluster.local")
    addresses = ["127.0.0.1", instance.address, instance.services[1], instance.node_address]
    serving = [*(f"DNS:{name}" for name in names), *(f"IP:{address}" for address in addresses)]
    _issue(folder, "apiserver", "/CN=kube-apiserver", serving)
    _issue(folder, "admin", ADMIN)
    # As a member of system:masters, the API server needs no RBAC binding to call the kubelet for logs and exec.
    _issue(folder, "apiserver-kubelet", "/O=system:masters/CN=kube-apiserver-kubelet-client")
    _issue(folder, "controller-manager", "/CN=system:kube-controller-manager")
    _issue(folder, "scheduler", "/CN=system:kube-scheduler")
    _issue(folder, "proxy", "/CN=system:kube-proxy")
    issue_kubelet(instance)


def kubelet_user(host: Host) -> str:
    """The file name of the host's kubelet certificate, without its extension."""
    return "kubelet" if isinstance(host, Instance) else f"kubelet-{host.name}"


def issue_kubelet(host: Host) -> None:
    """Issue the client and serving certificate of the host's kubelet."""
    subject = f"/O=system:nodes/CN=system:node:{host.name}"
    _issue(host.cluster.folder / "pki", kubelet_user(host), subject, [f"DNS:{host.name}", f"IP:{host.node_address}"])


def kubeconfig(instance: Instance, user: str, path: Path) -> None:
    """Write a kubeconfig atomically. It refers to credentials by path, since some clients cannot read embedded ones."""
    folder = instance.folder / "pki"
    temporary = path.with_name(f"{path.name}.new")
    temporary.write_text(
        f"""\
apiVersion: v1
kind: Config
current-context: {instance.name}
clusters:
- name: {instance.name}
  cluster:
    server: {instance.server}
    certificate-authority: {folder}/ca.crt
users:
- name: {user}
  user:
    client-certificate: {folder}/{user}.crt
    client-key: {folder}/{user}.key
contexts:
- name: {instance.name}
  context:
    cluster: {instance.name}
    user: {user}
    namespace: default
"""
    )
    temporary.chmod(0o600)
    temporary.rename(path)


def _generate_key(path: Path) -> None:
    run(["openssl", "ecparam", "-genkey", "-name", "prime256v1", "-noout", "-out", path])
    path.chmod(0o600)


def _create_ca(folder: Path) -> None:
    _generate_key(folder / "ca.key")
    temporary = folder / "ca.crt.new"
    extensions = ["basicConstraints=critical,CA:TRUE", "keyUsage=critical,keyCertSign,cRLSign,digitalSignature"]
    added = [argument for extension in extensions for argument in ("-addext", extension)]
    subject = ["-subj", "/CN=triad-local", "-days", str(VALID_DAYS)]
    command: list[str | Path] = ["openssl", "req", "-x509", "-new", "-sha256"]
    run([*command, *subject, *added, "-key", folder / "ca.key", "-out", temporary])
    temporary.rename(folder / "ca.crt")


def _issue(folder: Path, name: str, subject: str, sans: Iterable[str] = ()) -> None:
    """Issue a client and server certificate unless it exists. The file appears atomically."""
    certificate = folder / f"{name}.crt"
    if certificate.exists():
        return
    _generate_key(folder / f"{name}.key")
    request = run(["openssl", "req", "-new", "-sha256", "-key", folder / f"{name}.key", "-subj", subject])
    extensions = "keyUsage=critical,digitalSignature\nextendedKeyUsage=serverAuth,clientAuth\n"
    if sans := ",".join(sans):
        extensions += f"subjectAltName={sans}\n"
    (folder / f"{name}.ext").write_text(extensions)
    signing: list[str | Path] = [
        "-CA",
        folder / "ca.crt",
        "-CAkey",
        folder / "ca.key",
        "-CAcreateserial",
        "-days",
        str(VALID_DAYS),
    ]
    temporary = folder / f"{name}.crt.new"
    command: list[str | Path] = ["openssl", "x509", "-req", "-sha256", *signing]
    run([*command, "-extfile", folder / f"{name}.ext", "-out", temporary], stdin=request)
    temporary.rename(certificate)
