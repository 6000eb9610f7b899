"""The values of prometheus-operator's enums that this release handles. Only `crd-diff` reads them.

Our types declare most enums as strings, so that a new value affects only the resource that uses it.
"""

from __future__ import annotations

from prom_operator.api.drift import Values

_PROTOCOLS = "PrometheusProto OpenMetricsText0.0.1 OpenMetricsText1.0.0 PrometheusText0.0.4 PrometheusText1.0.0"
_KUBERNETES_ROLES = "Pod Endpoints Ingress Service Node EndpointSlice"
_ACTIONS = "Replace Keep Drop HashMod LabelMap LabelDrop LabelKeep Lowercase Uppercase KeepEqual DropEqual"
_ACCEPTED = {
    "action": f"{_ACTIONS} {_ACTIONS.lower()}",
    "apiVersion": "v1 V1 v2 V2",
    "authenticationMethod": "OAuth ManagedIdentity SDK WorkloadIdentity",
    "availability": "Public Admin Internal public admin internal",
    "clientAuthType": (
        "NoClientCert RequestClientCert RequireAnyClientCert VerifyClientCertIfGiven RequireAndVerifyClientCert"
    ),
    "clientType": "http grpc HTTP GRPC",
    "cloud": "AzureChina AzureGovernment AzurePublic",
    "compression": "gzip Gzip",
    "dnsPolicy": "ClusterFirstWithHostNet ClusterFirst Default None",
    "dnsSDConfigs.type": "A AAAA MX NS SRV",
    "dockerSwarmSDConfigs.role": "Services Tasks Nodes",
    "fallbackScrapeProtocol": _PROTOCOLS,
    "floats": "Xor Xor2",
    "group": "monitoring.coreos.com",
    "hetznerSDConfigs.role": "Hcloud Robot hcloud robot",
    "imagePullPolicy": "Always Never IfNotPresent",
    "kubernetesSDConfigs.role": _KUBERNETES_ROLES,
    "logFormat": "logfmt json",
    "logLevel": "debug info warn error",
    "matchType": "!= = =~ !~",
    "messageVersion": "V1.0 V2.0",
    "nameEscapingScheme": "AllowUTF8 Underscores Dots Values",
    "nameValidationScheme": "UTF8 Legacy",
    "openstackSDConfigs.role": "Instance Hypervisor LoadBalancer",
    "parseMode": "MarkdownV2 Markdown HTML",
    "podManagementPolicy": "OrderedReady Parallel",
    "reloadStrategy": "HTTP ProcessSignal",
    "remoteWriteReceiverMessageVersions": "V1.0 V2.0",
    "resource": "prometheusrules servicemonitors podmonitors probes scrapeconfigs",
    "responders.type": "team teams user escalation schedule",
    "scalewaySDConfigs.role": "Instance Baremetal",
    "scheme": "http https HTTP HTTPS",
    "scrapeProtocols": _PROTOCOLS,
    "selectorMechanism": "RelabelConfig RoleSelector",
    "selectors.role": _KUBERNETES_ROLES,
    "service": "VPS DedicatedServer",
    "serviceDiscoveryRole": "Endpoints EndpointSlice",
    "shardingStrategy.mode": "Address Topology",
    "spec.mode": "StatefulSet",
    "translationStrategy": (
        "NoUTF8EscapingWithSuffixes UnderscoreEscapingWithSuffixes NoTranslation UnderscoreEscapingWithoutSuffixes"
    ),
    "whenScaled": "Retain Delete",
    "xContentTypeOptions": "NoSniff",
    "xFrameOptions": "Deny SameOrigin",
}
"""By the name of the field, with that of its parent where the name is ambiguous."""
_UNSUPPORTED = {"spec.mode": ("DaemonSet",)}


def values_of(path: str) -> Values:
    """Return the values of the field with a path such as `spec.endpoints[].scheme`. An empty string means unset."""
    parent, name = ("", *path.replace("[]", "").split("."))[-2:]
    key = qualified if (qualified := f"{parent}.{name}") in _ACCEPTED else name
    return Values(("", *_ACCEPTED.get(key, "").split()), _UNSUPPORTED.get(key, ()))
