"""Set up the production profile: its admission webhook, its unrelated objects, and the check of each connection."""

from __future__ import annotations

import base64
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from string import Template

from . import admission, kubectl
from .api import Api, Body
from .processes import log_tail, nsenter_command, running, start_module
from .settings import SOURCE, Instance
from .shell import Trouble, run, succeeds

UNRESTRICTED = "local.triad.dev/unrestricted"
TEAMS = 20
APPLICATIONS = 25
QUEUE = "100"  # the default of kube-network-policies


def start(instance: Instance) -> None:
    """Create the unrelated objects and start the webhook. This is idempotent."""
    start_module(instance, "admission", inside=True)
    done = instance.folder / "populated"
    if not done.exists():
        api = Api(instance)
        with ThreadPoolExecutor(max_workers=4) as pool:
            list(pool.map(lambda team: [api.request("POST", *one) for one in unrelated_objects(team)], range(TEAMS)))
        done.touch()
    while not run([*nsenter_command(instance), "ss", "--listening", "--tcp", "--no-header", f"sport {admission.PORT}"]):
        if not running(instance, "admission"):
            raise Trouble(f"the admission webhook exited. Its log ends with:\n{log_tail(instance, 'admission')}")
        time.sleep(0.1)
    ca = base64.b64encode((instance.folder / "pki/ca.crt").read_bytes()).decode()
    webhook = Template((SOURCE / "manifests/production/webhook.yaml").read_text())
    run(kubectl.words(instance, "apply", "-f", "-"), stdin=webhook.substitute(port=admission.PORT, ca=ca))


def unrelated_objects(team: int) -> Iterator[tuple[str, Body]]:
    """Yield the collection path and the manifest of each object of another team. None of them starts a pod."""
    namespace = f"team-{team}"
    yield "/api/v1/namespaces", {"metadata": {"name": namespace, "labels": {UNRESTRICTED: "true"}}}
    for number in range(APPLICATIONS):
        labels = {"app.kubernetes.io/name": f"app-{number}", "app.kubernetes.io/managed-by": "Helm"}
        pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "app", "image": "localhost/app"}]}}
        data = {"settings": "x" * 2000}
        for group, plural, suffix, content in (
            ("api", "configmaps", "", {"data": data}),
            ("api", "configmaps", "-dashboard", {"data": data}),
            ("api", "secrets", "", {"stringData": data}),
            ("api", "secrets", "-release", {"stringData": data}),
            ("api", "services", "", {"spec": {"clusterIP": "None"}}),
            (
                "apis/apps",
                "statefulsets",
                "",
                {"spec": {"replicas": 0, "selector": {"matchLabels": labels}, "template": pod}},
            ),
        ):
            metadata = {"name": f"app-{number}{suffix}", "labels": labels}
            yield f"/{group}/v1/namespaces/{namespace}/{plural}", {"metadata": metadata, **content}


def queue_connections(instance: Instance) -> None:
    """Send the first packet of each connection of a pod to kube-network-policies. Without a verdict, it is dropped.

    The program's own nftables rule needs CONFIG_NFT_QUEUE, which some kernels lack. It also leaves out connections to
    the node, and the API server is on the node.
    """
    iptables = [*nsenter_command(instance), "iptables", "--wait", "--table", "mangle"]
    for match in (["FORWARD"], ["INPUT", "--in-interface", "kbr0"]):
        rule = [*match, "--match", "conntrack", "--ctstate", "NEW", "--jump", "NFQUEUE", "--queue-num", QUEUE]
        if not succeeds([*iptables, "--check", *rule]):
            run([*iptables, "--append", *rule])
