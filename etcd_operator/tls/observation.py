"""A cluster's TLS configuration, its observed certificates and the operator's client credentials.

All members must share one peer URL scheme and CA, so the only change of mode is turning TLS on; see `switch_rules`.
The configuration is recorded on the StatefulSet and in the members ConfigMap, and the use of peer TLS also on the PVCs.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Literal

import msgspec
from msgspec import Struct, field
from msgspec.structs import replace

from common.sdk.certificates import FIRST_TRUST_REVISION, STANDARD_KEYS, ManagedCertificates, SecretKeys
from common.sdk.resources import etcd_keys
from common.sdk.workload import decode_or
from etcd_operator.api.v1_security import TLS
from etcd_operator.tls.keys import CertRole

TlsMode = Literal["Own", "Secrets", "CertManager", "Off"]
TLS_ANNOTATION = etcd_keys.TLS
"""Holds the TlsConfig on the StatefulSet, and PVC_PEER_TLS on the PVCs."""
PVC_PEER_TLS = "peers"
DEFAULT_TLS_MODE: TlsMode = "Own"
SwitchStage = Literal["Issuing", "Preparing", "Advertising", "Encrypting"]


class TlsSwitch(Struct, frozen=True):
    """The progress of turning TLS on for a running cluster."""

    stage: SwitchStage
    target: TlsConfig


class TlsConfig(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The TLS mode of a cluster and the names of its Secrets. An empty name means that the certificate is not used.

    During a switch, these fields say how to reach any member, whether or not it has restarted yet.
    """

    mode: TlsMode = "Off"
    peer: str = ""
    server: str = ""
    client: str = ""
    """The Secret that the operator and its Jobs connect with."""
    client_authentication: bool = True
    plaintext_clients: bool = False
    """True if the client port accepts plaintext as well as TLS."""
    switch: TlsSwitch | None = None

    @property
    def stage(self) -> SwitchStage | None:
        """The stage of the switch, if one is in progress."""
        return None if self.switch is None else self.switch.stage

    @property
    def target(self) -> TlsConfig:
        """The configuration whose certificates must exist."""
        return self if self.switch is None else self.switch.target

    @property
    def mounted(self) -> TlsConfig:
        """The certificates and client protocols of the pod template. Its peer port still follows `peer_scheme`."""
        if self.stage not in ("Preparing", "Advertising"):
            return self
        plaintext = self.plaintext_clients or self.target.plaintext_clients or not self.server
        return replace(self.target, plaintext_clients=plaintext and bool(self.target.server))

    @property
    def peer_scheme(self) -> str:
        """The scheme of the peer URLs."""
        return "https" if self.peer else "http"

    @property
    def client_scheme(self) -> str:
        """The scheme of the client URLs."""
        return "https" if self.server else "http"

    @property
    def secrets_by_role(self) -> dict[CertRole, str]:
        """The name of the Secret of each certificate in use."""
        names: dict[CertRole, str] = {"peer": self.peer, "server": self.server, "client": self.client}
        return {role: name for role, name in names.items() if name}

    @property
    def secrets(self) -> tuple[str, ...]:
        """The names of all Secrets in use."""
        return tuple(self.secrets_by_role.values())

    def is_compatible_with(self, other: TlsConfig) -> bool:
        """Whether a rolling restart can move the members from one configuration to the other."""
        return (self.mode, bool(self.peer), bool(self.server)) == (other.mode, bool(other.peer), bool(other.server))

    def extends(self, other: TlsConfig) -> bool:
        """Whether this configuration adds peer TLS, client TLS or both to the other, and takes nothing away."""
        keeps = bool(self.peer) >= bool(other.peer) and bool(self.server) >= bool(other.server)
        return other.mode in ("Off", self.mode) and keeps and not self.is_compatible_with(other)


TLS_OFF = TlsConfig()


def desired_tls_config(name: str, tls: TLS) -> TlsConfig:
    """Return the configuration that the spec asks for, with the defaults of a new cluster."""
    mode = tls.mode or DEFAULT_TLS_MODE
    if mode == "Off" or mode == "Disabled":
        return TLS_OFF
    if mode == "Secrets":
        return TlsConfig(
            mode=mode,
            peer=tls.peer_secret or "",
            server=tls.server_secret or "",
            client=(tls.client_secret or "") if tls.server_secret else "",
            client_authentication=tls.client_authentication,
            plaintext_clients=tls.plaintext_clients == "Allow" and bool(tls.server_secret),
        )
    return TlsConfig(
        mode=mode,
        peer=f"{name}-peer-tls",
        server=f"{name}-server-tls",
        client=f"{name}-client-tls",
        client_authentication=tls.client_authentication,
        plaintext_clients=tls.plaintext_clients == "Allow",
    )


def ca_secret_name(name: str) -> str:
    """Return the name of the CA Secret in mode Own."""
    return f"{name}-ca"


def effective_tls_config(desired: TlsConfig, deployed: TlsConfig | None, by_tls: bool | None) -> TlsConfig:
    """Return the desired configuration if the cluster can move to it, or else the one that it must keep.

    Without a StatefulSet, `by_tls` says whether existing members use peer TLS, and is None if there are none.
    """
    if deployed is not None:
        return desired if desired.is_compatible_with(deployed) else deployed
    if by_tls is False and desired.peer:
        return TLS_OFF
    return desired


def tls_change_blocker(tls: TLS, desired: TlsConfig, effective: TlsConfig, *, can_switch: bool = True) -> str:
    """Return why the desired TLS mode is not applied; empty if it is or the spec sets no mode.

    `can_switch` is False for the legacy kinds, which have no field to request a switch.
    """
    current = effective.target
    if tls.mode is None or desired.is_compatible_with(current):
        return ""
    if not desired.extends(current):
        why = "TLS cannot be turned off" if desired.mode in ("Off", current.mode) else "the mode cannot change"
        return f"spec.tls (the cluster uses mode {current.mode}, and {why}; restore a snapshot into a new cluster)"
    lacking = "TLS" if current.mode == "Off" else "peer TLS" if current.server else "client TLS"
    if not can_switch:
        remedy = "restore a snapshot into a new cluster"
    elif effective.switch is not None:
        remedy = "it is added next if spec.tls.plaintextClients is set"
    else:
        remedy = f"to turn it on, set spec.tls.plaintextClients to {'Deny' if current.server else 'Allow'}"
    return f"spec.tls (the cluster runs without {lacking}; {remedy})"


def encode_tls_config(tls_config: TlsConfig) -> str:
    """Encode the configuration as an annotation value."""
    return msgspec.json.encode(tls_config).decode()


def decode_tls_config(annotation: str) -> TlsConfig:
    """Decode the annotation. A StatefulSet without it does not use TLS."""
    return decode_or(annotation, TLS_OFF) if annotation else TLS_OFF


class TlsObservation(ManagedCertificates, frozen=True, kw_only=True):
    """The observed certificates of one cluster."""

    config: TlsConfig = TLS_OFF
    keys: Mapping[CertRole, SecretKeys] = field(default_factory=dict)
    """The Secret keys of each certificate, if they are not the standard ones."""
    problems: tuple[str, ...] = ()
    """Problems with user-provided Secrets that require manual action."""
    issuer_problem: str = ""
    """Why `spec.tls.issuerSecret` is unusable. The members do not depend on it."""
    pending: tuple[str, ...] = ()
    """Secrets that cert-manager has not issued yet, or must issue again for the current spec."""
    outdated: tuple[str, ...] = ()
    """Secrets that cert-manager issued with a previous CA, which conflict with the newer ones."""
    outdated_for_users: tuple[str, ...] = ()
    """The same for the certificates of EtcdUsers."""
    deployed_trust: str = ""
    """The value of `trust` in the StatefulSet's pod template; empty if there is no StatefulSet."""
    cert_manager_installed: bool = False
    rejecting_peers: tuple[str, ...] = ()
    """Pods that were started with other CAs, and whose peer port rejects the current peer certificate."""

    def keys_of(self, role: CertRole) -> SecretKeys:
        """Return the Secret keys that hold a certificate."""
        return self.keys.get(role, STANDARD_KEYS)

    @property
    def trust(self) -> str:
        """Identifies the CAs that the members must trust. It changes when they must restart to load them."""
        mounted = self.config.mounted
        if mounted.mode == "Own":
            return (
                str(self.authority.trust) if self.authority is not None else self.deployed_trust or FIRST_TRUST_REVISION
            )
        if self.pending and self.deployed_trust:
            return self.deployed_trust  # deleting a Secret to have it issued again must not restart the members
        secrets = {"peer": mounted.peer, "server": mounted.server}
        return "-".join(leaf.trust for role, leaf in sorted(self.leaves.items()) if secrets.get(role))


NO_CERTIFICATES = TlsObservation()


class Credentials(Struct, frozen=True, kw_only=True):
    """The operator's TLS client credentials. The repr omits the key."""

    ca_bundle: bytes
    """The CA bundle (PEM) that verifies the members."""
    server_name: str
    """A name in every member's server certificate."""
    certificate: bytes = b""
    """The client certificate (PEM); empty if the members require none."""
    key: bytes = b""

    def __repr__(self) -> str:
        return f"Credentials({self.server_name})"


PeerCredentials = tuple[Credentials | None, ...]
"""The credentials to try on a member's peer port, in order. None stands for plaintext."""
