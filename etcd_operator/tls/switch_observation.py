"""The stages in which TLS is turned on for a running cluster.

etcd serves plaintext and TLS on one client port, but only one of them on the peer port. A member may have several peer
URLs, and the others try each in turn. Dialing an https URL takes the peer certificate, which etcd loads at startup.
Verified with 3.5.21, 3.5.35, 3.6.16 and 3.7.3.

Issuing      The certificates are issued. The pod template does not change.
Preparing    The members restart with their certificates. They serve both client protocols, and plaintext to peers.
Advertising  The operator and its Jobs connect with TLS. Each member gets an https peer URL next to its http one.
Encrypting   The members restart to serve TLS to peers, and then lose their http peer URLs.

In each stage, members can reach each other whichever of them have restarted. The stage is stored in the members
ConfigMap and on the StatefulSet, so that either may be deleted.
"""

from __future__ import annotations

from msgspec.structs import replace

from etcd_operator.api.v1_security import TLS
from etcd_operator.api.versions import Version
from etcd_operator.tls.observation import (
    TLS_OFF,
    SwitchStage,
    TlsConfig,
    TlsSwitch,
    desired_tls_config,
    effective_tls_config,
)

BOTH_PROTOCOLS_SINCE = Version(3, 5, 8)
"""In older releases, a race at startup can break plaintext on a port that also serves TLS (etcd-io/etcd #15517)."""
_NEXT_STAGE: dict[SwitchStage | None, SwitchStage] = {
    "Issuing": "Preparing",
    "Preparing": "Advertising",
    "Advertising": "Encrypting",
}


def current_tls_config(
    name: str, tls: TLS, deployed: TlsConfig | None, by_tls: bool | None = None, *, only_volumes: bool = False
) -> TlsConfig:
    """Return the configuration in effect, which starts, continues or calls off a switch as the spec asks.

    Only `plaintextClients` starts one: release 0.1.0 ignored a changed mode, and an upgrade must not act on it.
    `by_tls` is as for `effective_tls_config`. `only_volumes` means that nothing but PVCs is left of the cluster.
    """
    desired = desired_tls_config(name, tls)
    requested = tls.plaintext_clients is not None
    if deployed is None:
        if requested and only_volumes and desired.peer and not by_tls:
            return _at_stage(replace(desired, peer=""), "Advertising", desired)  # all members start with certificates
        return effective_tls_config(desired, None, by_tls)
    switch = deployed.switch
    if switch is not None and switch.stage in ("Advertising", "Encrypting"):  # clients may rely on TLS by now
        return _at_stage(deployed, switch.stage, _edited(switch.target, tls, desired))
    if requested and desired.extends(deployed):
        same = switch is not None and desired.is_compatible_with(switch.target)
        return _at_stage(deployed, "Preparing" if same and deployed.stage == "Preparing" else "Issuing", desired)
    return _edited(replace(deployed, switch=None), tls, desired)


def next_stage(config: TlsConfig) -> TlsConfig:
    """Return the configuration once the current stage is complete."""
    stage = _NEXT_STAGE.get(config.stage)
    if stage is None or (stage == "Encrypting" and config.peer == config.target.peer):
        return config.target
    return _at_stage(config, stage, config.target)


def _edited(config: TlsConfig, tls: TLS, desired: TlsConfig) -> TlsConfig:
    """Apply the edits that need no switch. Asking for no TLS at all is ignored, and must not lock plaintext out."""
    edited = effective_tls_config(desired, config, None)
    allowed = tls.plaintext_clients == "Allow" or (desired == TLS_OFF and config.plaintext_clients)
    return replace(edited, plaintext_clients=allowed and bool(edited.server))


def _at_stage(current: TlsConfig, stage: SwitchStage, target: TlsConfig) -> TlsConfig:
    served = target
    if stage != "Encrypting":
        served = replace(target, peer=target.peer if current.peer else "", plaintext_clients=current.plaintext_clients)
    if stage == "Advertising":
        served = replace(served, plaintext_clients=current.mounted.plaintext_clients)
    elif stage != "Encrypting" and not current.server:
        served = replace(served, server="", client="") if current.peer else TLS_OFF
    return replace(served, switch=TlsSwitch(stage, target))
