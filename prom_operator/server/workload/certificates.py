"""The expiry of the certificates that a server presents, for the alerts."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk.certificates import expiry_metrics
from prom_operator.api.alertmanager import AlertmanagerSpec
from prom_operator.api.shared import SecretOrConfigMap
from prom_operator.config.certificates import validity_period
from prom_operator.config.references import references_in
from prom_operator.server.observation import ServerSpec, Workload


def certificate_metrics(observed: Workload) -> dict[str, float]:
    """Return the gauges of the referenced certificates. The operator cannot read one that is given as a path."""
    references = references_in(tuple(_certificates(observed.spec)), observed.meta.namespace)
    texts = filter(None, map(observed.values.get, references))
    return expiry_metrics(filter(None, map(validity_period, texts)))


def _certificates(spec: ServerSpec) -> Iterator[SecretOrConfigMap | None]:
    if spec.web is not None and spec.web.tls_config is not None:
        yield spec.web.tls_config.cert
    if isinstance(spec, AlertmanagerSpec) and spec.cluster_tls is not None:
        yield spec.cluster_tls.server.cert
        yield spec.cluster_tls.client.cert
