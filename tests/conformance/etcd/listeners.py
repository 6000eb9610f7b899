"""The ports of a fake member. It reads its trusted CAs at startup and its certificates at each handshake, like etcd."""

from functools import lru_cache

from common.features.certificates.parse import parse_chain
from common.kube.resource import SECRET
from common.testing.kubernetes.pods import data_of


@lru_cache(maxsize=256)
def certificates(pem):
    return parse_chain(pem.encode() if isinstance(pem, str) else pem) if pem else ()


def key_ids(pem):
    return {certificate.key_id for certificate in certificates(pem)}


def secret_file(pod, path):
    """Return the name and key of the Secret that is mounted at a path, or None for an empty path."""
    if not path:
        return None
    folder, _, file = path.rpartition("/")
    mount = next(mount for mount in pod.container["volumeMounts"] if mount["mountPath"] == folder)
    secret = next(volume["secret"] for volume in pod.manifest["spec"]["volumes"] if volume["name"] == mount["name"])
    return secret["secretName"], next((item["key"] for item in secret.get("items", ()) if item["path"] == file), file)


def read_file(api, file):
    return "" if file is None else data_of(api, SECRET, file[0]).get(file[1], "")


class Listener:
    """The client or peer port of a pod. Without a pod, it is a plaintext port of an unmanaged member."""

    def __init__(self, api, pod=None, port="client"):
        prefix = "peer-" if port == "peer" else ""
        urls = pod.option(f"listen-{port}-urls") if pod else "http:"
        self.schemes = {url.partition(":")[0] for url in urls.split(",")}
        self.trusted = key_ids(read_file(api, pod and secret_file(pod, pod.option(f"{prefix}trusted-ca-file"))))
        self._api = api
        self._file = pod and secret_file(pod, pod.option(f"{prefix}cert-file"))
        self._secret = None
        self._certificate = None

    @property
    def certificate(self):
        """The current certificate. The kubelet keeps the files of a deleted Secret."""
        secret = self._file and self._api.get(SECRET, self._file[0])
        if secret is not None and secret is not self._secret:
            self._secret = secret
            self._certificate = certificates(read_file(self._api, self._file))[0]
        return self._certificate

    def accepts_tls(self, certificate, trusted):
        """Whether the handshake succeeds with a client that has this certificate and trusts these CAs."""
        if "https" not in self.schemes or self.certificate.issuer_key_id not in trusted:
            return False
        return self.accepts_client(certificate)

    def accepts_client(self, certificate):
        return not self.trusted or (certificate is not None and certificate.issuer_key_id in self.trusted)

    def accepts(self, authorities, certificate):
        """Whether a client with these PEM files can connect. Without authorities, it uses plaintext."""
        if not authorities:
            return "http" in self.schemes
        return self.accepts_tls(next(iter(certificates(certificate)), None), key_ids(authorities))
