"""Record the output of prometheus-operator on the API server in KUBECONFIG."""

from __future__ import annotations

import os
from pathlib import Path

from tests.parity.alertmanager import fields
from tests.parity.alertmanager.cases import cases
from tests.parity.alertmanager.live import created
from tests.parity.alertmanager.outputs import record
from tests.parity.live import prometheus_operator, types

if __name__ == "__main__":
    kubeconfig = os.environ["KUBECONFIG"]
    with created(kubeconfig, cases()) as namespaces:
        with prometheus_operator(kubeconfig, Path(".out/parity/alertmanager.log")):
            namespaces.until_reported("Reconciled")
        record(namespaces.outputs())
    fields.RECORDED.write_text("".join(f"{path}\n" for path in fields.declared(types())))
