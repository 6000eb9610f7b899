"""Mistakes after which a valid monitor collects nothing. Each case has its own objects, which share its name."""

from typing import NamedTuple

MONITORING = "monitoring.coreos.com"
RELEASE = {"release": "stack"}
ADDRESS = "192.0.2.1"
"""Endpoints may not be on loopback. A scrape class rewrites this address, so nothing connects to it."""
NODE = "without-kubelet"
"""Kubernetes lists a pod in the Endpoints of a Service only if it is on a node."""


class Case(NamedTuple):
    reason: str
    """Empty if nothing is wrong."""
    words: str
    """A part of the message or the remedy."""
    objects: list
    """The monitor comes first."""
    result: str = "failed"
    is_scraped: bool = False
    """Whether Prometheus stores a sample of the exporter."""


class Objects:
    """Builds the objects of one case. By default they work together."""

    def __init__(self, name, port):
        self.name = name
        self.port = port

    def manifest(self, api_version, kind, labels=None, namespace=None, **fields):
        metadata = {"name": self.name, "labels": labels or {}} | ({"namespace": namespace} if namespace else {})
        return {"apiVersion": api_version, "kind": kind, "metadata": metadata, **fields}

    def service_monitor(self, selects=None, labels=RELEASE, namespace=None, spec=None, **endpoint):
        endpoint = {name: value for name, value in {"port": "metrics", **endpoint}.items() if value is not None}
        spec = {"selector": {"matchLabels": selects or {"service": self.name}}, "endpoints": [endpoint], **(spec or {})}
        return self.manifest(f"{MONITORING}/v1", "ServiceMonitor", labels, namespace, spec=spec)

    def pod_monitor(self, port="web"):
        spec = {"selector": {"matchLabels": {"app": self.name}}, "podMetricsEndpoints": [{"port": port}]}
        return self.manifest(f"{MONITORING}/v1", "PodMonitor", RELEASE, spec=spec)

    def service(self, labels=None, namespace=None, port=None, **spec):
        ports = [port or {"name": "metrics", "port": 80, "targetPort": self.port}]
        spec = {"selector": {"app": self.name}, "ports": ports, **spec}
        return self.manifest("v1", "Service", labels or {"service": self.name}, namespace, spec=spec)

    def pod(self, labels=None, namespace=None, *, declares=True, runs=True):
        spec = self._pod_spec(declares=declares) | {"nodeName": NODE, "tolerations": [{"operator": "Exists"}]}
        status = {"phase": "Running", "podIP": ADDRESS, "podIPs": [{"ip": ADDRESS}]} if runs else {}
        return self.manifest("v1", "Pod", labels or {"app": self.name}, namespace, spec=spec, status=status)

    def deployment(self, replicas):
        template = {"metadata": {"labels": {"app": self.name}}, "spec": self._pod_spec(declares=True)}
        spec = {"replicas": replicas, "selector": {"matchLabels": {"app": self.name}}, "template": template}
        return self.manifest("apps/v1", "Deployment", spec=spec)

    def _pod_spec(self, *, declares):
        ports = [{"name": "web", "containerPort": self.port}] if declares else []
        return {"containers": [{"name": "app", "image": "app.example/app", "ports": ports}]}

    def application(self, namespace=None):
        return [self.service(namespace=namespace), self.pod(namespace=namespace)]


def selector_cases(port, elsewhere):
    """`elsewhere` is a namespace whose monitors Prometheus does not select, and whose objects it may not list."""
    o = Objects("works", port)
    yield Case("", "1 of 1 targets", [o.service_monitor(), *o.application()], "ok", True)

    o = Objects("lacks-release-label", port)
    yield Case("NotSelected", "release=stack", [o.service_monitor(labels={}), *o.application()])

    o = Objects("namespace-not-selected", port)
    objects = [o.service_monitor(namespace=elsewhere), *o.application(elsewhere)]
    yield Case("NamespaceNotSelected", "serviceMonitorNamespaceSelector", objects)

    o = Objects("selects-pod-labels", port)
    objects = [o.service_monitor({"app": o.name}), *o.application()]
    yield Case("SelectsPodLabels", f"label services {o.name} app={o.name}", objects)

    o = Objects("label-has-another-key", port)
    objects = [o.service_monitor({"app.kubernetes.io/name": o.name}), *o.application()]
    yield Case("NothingMatches", f"and has service={o.name}", objects)

    o = Objects("service-in-another-namespace", port)
    yield Case("OtherNamespace", f"Add {elsewhere} to", [o.service_monitor(), *o.application(elsewhere)])

    o = Objects("may-not-discover", port)
    monitor = o.service_monitor(spec={"namespaceSelector": {"matchNames": [elsewhere]}})
    yield Case("DiscoveryForbidden", f"in namespace {elsewhere}", [monitor, *o.application(elsewhere)])


def service_cases(port):
    o = Objects("port-of-the-pod", port)
    service = o.service(port={"name": "metrics", "port": 80, "targetPort": "web"})
    yield Case("PortNotFound", ".port to metrics", [o.service_monitor(port="web"), service, o.pod()])

    o = Objects("unnamed-port", port)
    service = o.service(port={"port": 80, "targetPort": port})
    yield Case("PortNotFound", "Add `name: metrics` to port 80", [o.service_monitor(), service, o.pod()])

    o = Objects("target-port-not-declared", port)
    objects = [o.service_monitor(port=None, targetPort=port), o.service(), o.pod(declares=False)]
    yield Case("PortNotFound", f"`containerPort: {port}`", objects)

    o = Objects("service-targets-unknown-name", port)
    service = o.service(port={"name": "metrics", "port": 80, "targetPort": "http"})
    yield Case("PortNotFound", "names container port http", [o.service_monitor(), service, o.pod()])

    o = Objects("service-selects-no-pod", port)
    objects = [o.service_monitor(), o.service(), o.pod({"name": o.name})]
    yield Case("ServiceSelectsNoPod", f"and has name={o.name}", objects)

    o = Objects("pod-is-pending", port)
    yield Case("NoRunningPods", "describe pod", [o.service_monitor(), o.service(), o.pod(runs=False)])

    o = Objects("scaled-to-zero", port)
    yield Case("ScaledToZero", "Deployment", [o.service_monitor(), o.service(), o.deployment(0)], "note")

    o = Objects("external-name", port)
    service = o.service(selector=None, type="ExternalName", externalName="db.example")
    yield Case("ExternalName", "ScrapeConfig", [o.service_monitor(), service])

    o = Objects("no-endpoints", port)
    yield Case("NoEndpoints", "has no selector", [o.service_monitor(), o.service(selector=None)])

    o = Objects("endpoints-name-another-port", port)
    subsets = [{"addresses": [{"ip": ADDRESS}], "ports": [{"name": "http", "port": port}]}]
    objects = [o.service_monitor(), o.service(selector=None), o.manifest("v1", "Endpoints", subsets=subsets)]
    yield Case("PortNotFound", "it has http", objects)

    o = Objects("only-an-endpoint-slice", port)
    fields = {"endpoints": [{"addresses": [ADDRESS]}], "ports": [{"name": "metrics", "port": port}]}
    labels = {"kubernetes.io/service-name": o.name}
    addresses = o.manifest("discovery.k8s.io/v1", "EndpointSlice", labels, addressType="IPv4", **fields)
    objects = [o.service_monitor(), o.service(selector=None), addresses]
    yield Case("WrongDiscoveryRole", "serviceDiscoveryRole to EndpointSlice", objects)


def job_cases(port):
    o = Objects("lists-no-endpoint", port)
    objects = [o.service_monitor(spec={"endpoints": []}), *o.application()]
    yield Case("NoEndpointsListed", "spec.endpoints is empty", objects)

    o = Objects("secret-is-missing", port)
    objects = [o.service_monitor(bearerTokenSecret={"name": "absent", "key": "token"}), *o.application()]
    yield Case("ReferenceMissing", "absent", objects)

    o = Objects("relabeling-drops-all", port)
    source = "__meta_kubernetes_pod_annotation_prometheus_io_scrape"
    monitor = o.service_monitor(relabelings=[{"action": "keep", "sourceLabels": [source], "regex": "true"}])
    yield Case("DroppedByRelabeling", f"{source} is not set", [monitor, *o.application()])

    o = Objects("address-is-a-url", port)
    monitor = o.service_monitor(relabelings=[{"targetLabel": "__address__", "replacement": "http://127.0.0.1/a"}])
    yield Case("InvalidTarget", "without a scheme", [monitor, *o.application()])

    o = Objects("one-endpoint-of-two", port)
    monitor = o.service_monitor(spec={"endpoints": [{"port": "metrics"}, {"port": "admin"}]})
    yield Case("PortNotFound", "no port named admin", [monitor, *o.application()], "warning", True)

    o = Objects("pods-work", port)
    yield Case("", "1 of 1 targets", [o.pod_monitor(), o.pod()], "ok", True)

    o = Objects("pods-lack-the-port", port)
    yield Case("PortNotFound", f"declares web ({port})", [o.pod_monitor("metrics"), o.pod()])

    o = Objects("pods-scaled-to-zero", port)
    yield Case("ScaledToZero", "Deployment", [o.pod_monitor(), o.deployment(0)], "note")

    o = Objects("no-ingress", port)
    spec = {"prober": {"url": f"127.0.0.1:{port}"}, "targets": {"ingress": {"selector": {"matchLabels": RELEASE}}}}
    yield Case("NothingMatches", "No Ingress", [o.manifest(f"{MONITORING}/v1", "Probe", RELEASE, spec=spec)])


def scrape_cases(ports, *, is_v3):
    def case(name, reason, words, port=ports.http, **endpoint):
        o = Objects(name, port)
        return Case(reason, words, [o.service_monitor(**endpoint), *o.application()])

    yield case("nothing-listens", "ConnectionRefused", "127.0.0.1", ports.closed)
    yield case("packets-are-dropped", "ScrapeTimeout", "NetworkPolicies", ports.silent)
    yield case("wrong-path", "PathNotFound", "path", path="/actuator/metrics")
    yield case("web-page", "NotMetrics", "web page", path="/login")
    yield case("no-credentials", "ScrapeUnauthorized", "basicAuth", path="/private")
    yield case("no-permission", "ScrapeForbidden", "nodes/metrics", path="/denied")
    yield case("https-to-http", "SchemeMismatch", "scheme to http.", scheme="https")
    yield case("http-to-https", "ConnectionClosed", "may expect TLS", ports.https)
    yield case("certificate-name", "CertificateNameMismatch", "serverName", ports.https, scheme="https")
    tls = {"serverName": "exporter.example"}
    yield case("unknown-ca", "CertificateNotTrusted", "tlsConfig.ca", ports.https, scheme="https", tlsConfig=tls)
    yield case("file-not-mounted", "FileNotMounted", "spec.secrets", bearerTokenFile="/etc/prometheus/absent/token")
    yield case("sample-limit", "LimitExceeded", "sample limit", spec={"sampleLimit": 1})
    keep = [{"action": "keep", "sourceLabels": ["__name__"], "regex": "orders"}]
    yield case("samples-dropped", "SamplesDropped", "as a whole", metricRelabelings=keep)

    untyped = case("content-type", "ContentTypeRejected", "fallbackScrapeProtocol", path="/untyped")
    yield untyped if is_v3 else Case("", "1 of 1 targets", untyped.objects, "ok", True)

    o = Objects("static-target-is-down", ports.closed)
    spec = {"staticConfigs": [{"targets": [f"127.0.0.1:{ports.closed}"]}]}
    static = o.manifest(f"{MONITORING}/v1alpha1", "ScrapeConfig", RELEASE, spec=spec)
    yield Case("ConnectionRefused", "Nothing listens", [static])
