"""Spec types of the objects around the nodes: Services, the PodDisruptionBudget, Kibana and the exporter."""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct, field

from common.sdk import Embedded, Resources, ServiceSettings, doc
from common.sdk.resources import Image, Text

PodCount = Annotated[int, Meta(ge=0, le=1000)]


class HttpService(ServiceSettings, frozen=True, kw_only=True):
    """The Service that clients connect to."""


class DisruptionBudget(Struct, rename="camel", frozen=True, kw_only=True):
    """The PodDisruptionBudget of the nodes. By default, it allows one eviction, and only while the cluster is green."""

    enabled: Annotated[bool, doc("Set it to false to use budgets of your own. Defaults to true.")] = True
    max_unavailable: Annotated[
        PodCount | None, doc("Number of pods that may be unavailable, whatever the cluster's health.")
    ] = None
    min_available: Annotated[
        PodCount | None, doc("Number of pods that must stay available, whatever the cluster's health.")
    ] = None

    def __post_init__(self) -> None:
        choices = (not self.enabled, self.max_unavailable is not None, self.min_available is not None)
        if choices.count(True) > 1:
            raise ValueError("set only one of maxUnavailable, minAvailable and enabled: false")


class Kibana(Struct, rename="camel", kw_only=True):
    """Kibana or, for OpenSearch, OpenSearch Dashboards, connected to the cluster."""

    image: Annotated[
        Image | None, doc("Container image. Defaults to the official one, upgraded after all nodes of the cluster.")
    ] = None
    config: Annotated[Embedded, doc("kibana.yml settings. Use ${NAME} and podTemplate for values from Secrets.")] = {}
    resources: Annotated[Resources, doc("Compute resources. Memory defaults to a 1Gi request and a 2Gi limit.")] = (
        field(default_factory=Resources)
    )
    service: HttpService = field(default_factory=HttpService)
    pod_template: Annotated[
        Embedded, doc("Strategic merge patch for the pod template. The container is named kibana.")
    ] = {}
    replicas: Annotated[int, doc("Number of pods. Defaults to 1."), Meta(ge=0, le=100)] = 1


class KibanaStatus(Struct, rename="camel", kw_only=True):
    """The pods of Kibana or OpenSearch Dashboards."""

    replicas: Annotated[int, doc("Desired number of pods.")] = 0
    ready: Annotated[int, doc("Number of pods that accept connections.")] = 0
    version: Annotated[str, doc("Version of the official image. Empty for another image.")] = ""


class Exporter(Struct, rename="camel", kw_only=True):
    """The elasticsearch_exporter of the Prometheus community, with a user that can only read statistics."""

    image: Annotated[Image | None, doc("Container image, of release 1.5 or later. Defaults to the official one.")] = (
        None
    )
    args: Annotated[list[Text], doc("More flags, such as --es.indices."), Meta(max_length=32)] = []
    resources: Annotated[Resources, doc("Compute resources. Memory defaults to a 32Mi request and a 256Mi limit.")] = (
        field(default_factory=Resources)
    )
    pod_template: Annotated[
        Embedded, doc("Strategic merge patch for the pod template. The container is named exporter.")
    ] = {}
