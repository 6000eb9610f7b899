"""Denies each kind of write of the operators until a status reports it."""

import threading
from contextlib import contextmanager

from tests.support.webhook import deny, webhook

EXEMPT_RESOURCES = ("events", "leases")
"""With the status subresources, these are how a denial is reported."""
KINDS = (
    *(
        ("data.triad.dev/v1", f"{app}{role}")
        for app in ("Etcd", "Elasticsearch")
        for role in ("Cluster", "Snapshot", "Restore")
    ),
    ("data.triad.dev/v1", "PrometheusSnapshot"),
    ("data.triad.dev/v1", "PrometheusRestore"),
    ("monitoring.coreos.com/v1", "Prometheus"),
)


def conditions(resource):
    return {condition["type"]: condition for condition in resource.get("status", {}).get("conditions", ())}


def is_green(resource):
    found = conditions(resource)
    return (found.get("Ready") or found.get("Reconciled", {})).get("status") == "True"


class Denials:
    """A write is an operator, an operation and a kind, such as ("etcd-operator", "DELETE", "Pod")."""

    def __init__(self):
        self.denied = {}
        """The objects of each write that was denied."""
        self.reported = set()
        self.green = []
        """The resources that were ready although a step had failed."""

    @property
    def unreported(self):
        return self.denied.keys() - self.reported

    def of(self, operator):
        return {f"{operation} {kind}" for name, operation, kind in self.reported if name == operator}

    def review(self, request):
        user = request["userInfo"]["username"].rpartition(":")[2]
        exempt = request["resource"]["resource"] in EXEMPT_RESOURCES or request.get("subResource") == "status"
        write = (user, request["operation"], request["kind"]["kind"])
        if not user.endswith("-operator") or exempt or request["dryRun"] or write in self.reported:
            return None
        self.denied.setdefault(write, set()).add(request["name"])
        return deny("not today")

    def read(self, resource):
        found = conditions(resource)
        messages = " ".join(
            found.get(type_, {}).get("message", "") for type_ in ("ReconcileFailed", "RecordsIncomplete")
        )
        for write in self.unreported:
            verbs = ("delete",) if write[1] == "DELETE" else ("create", "write")
            expected = (
                f"Cannot {verb} {write[2]} {name}: admission webhook"
                for verb in verbs
                for name in tuple(self.denied[write])
            )
            if any(text in messages for text in expected):
                self.reported.add(write)
        if "ReconcileFailed" in found and is_green(resource) and resource["status"].get("phase") != "Succeeded":
            self.green.append(resource)


@contextmanager
def denying_each_write(cluster, namespace):
    """Yield the Denials. A write is allowed once the stored status of a resource has named its object."""
    denials = Denials()
    stop = threading.Event()

    def poll():
        while not stop.wait(0.1):
            for api_version, kind in KINDS if denials.unreported else ():
                for resource in cluster.list_(api_version, kind, namespace):
                    denials.read(resource)

    reader = threading.Thread(target=poll)
    with webhook(cluster, namespace, denials.review):
        reader.start()
        try:
            yield denials
        finally:
            stop.set()
            reader.join()
            print("denied:", *sorted(denials.denied), "not reported:", *sorted(denials.unreported), sep="\n")
