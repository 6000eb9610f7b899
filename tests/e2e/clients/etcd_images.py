"""The images of kube-apiserver and Patroni, under the names that docs/connect.md gives them."""

import sys

from deploy.local.builds import kubernetes_program
from deploy.local.images import operators, postgres
from deploy.local.images.oci import Entry, Image, folder_entries
from deploy.local.images.recipe import cached_layer
from deploy.local.shell import run

PATRONI = (
    "patroni==4.1.6",
    "click==8.5.1",
    "dnspython==2.9.2",
    "prettytable==3.19.0",
    "psutil==7.2.2",
    "psycopg==3.3.11",
    "psycopg-binary==3.3.11",
    "python-dateutil==4.0.0",
    "python-etcd==0.4.5",
    "pyyaml==6.0.5",
    "typing-extensions==4.16.0",
    "urllib3==2.8.1",
    "wcwidth==0.9.7",
)
LIBRARIES = "opt/patroni"


def api_server_image(reference):
    program = kubernetes_program("kube-apiserver").resolve()
    layer = cached_layer("kube-apiserver", [str(program)], lambda _: [Entry("usr/local/bin/kube-apiserver", program)])
    return Image((reference,), (operators.python_layer(), layer))


def patroni_image(reference):
    def entries(scratch):
        install = [sys.executable, "-m", "pip", "install", "--quiet", "--no-deps"]
        run([*install, "--target", scratch / "lib", *PATRONI], timeout=600)
        return folder_entries(scratch / "lib", LIBRARIES)

    base = postgres.postgres(postgres.VERSIONS[-1])
    layers = (operators.python_layer(), *base.layers, cached_layer("patroni", PATRONI, entries))
    return Image((reference,), layers, environment={**base.environment, "PYTHONPATH": f"/{LIBRARIES}"})
