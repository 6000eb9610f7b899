"""Names and paths in the Elasticsearch and OpenSearch images. Feature differences are in versions.py."""

from __future__ import annotations

from typing import Literal

from msgspec import Struct

DistributionName = Literal["elasticsearch", "opensearch"]
DISABLE_SECURITY_PLUGIN = "DISABLE_SECURITY_PLUGIN"
"""The variable of the OpenSearch image that a cluster with TLS goes without."""


class Distribution(Struct, frozen=True, kw_only=True):
    """The image layout of one distribution."""

    program: str
    """The base name of its files: <program>.yml, <program>.keystore."""
    repository: str
    """The repository of the official images."""
    java_options: str
    """The name of the environment variable for JVM options."""
    kibana_repository: str = "docker.elastic.co/kibana/kibana"
    kibana_config: str = "/usr/share/kibana/config/kibana.yml"
    """The path of the configuration file in the image of Kibana or its counterpart."""
    environment: dict[str, str] = {}

    @property
    def home(self) -> str:
        """The installation directory in the image."""
        return f"/usr/share/{self.program}"

    @property
    def template_values(self) -> dict[str, object]:
        """The values for the pod templates."""
        return {
            "home": self.home, "program": self.program, "java_variable": self.java_options,
            "environment": self.environment,
        }  # fmt: skip


DISTRIBUTIONS: dict[DistributionName, Distribution] = {
    "elasticsearch": Distribution(
        program="elasticsearch",
        repository="docker.elastic.co/elasticsearch/elasticsearch",
        java_options="ES_JAVA_OPTS",
    ),
    "opensearch": Distribution(
        program="opensearch",
        repository="docker.io/opensearchproject/opensearch",
        java_options="OPENSEARCH_JAVA_OPTS",
        kibana_repository="docker.io/opensearchproject/opensearch-dashboards",
        kibana_config="/usr/share/opensearch-dashboards/config/opensearch_dashboards.yml",
        # Otherwise the image installs publicly known demo certificates, and from 2.12 requires an admin password.
        environment={"DISABLE_INSTALL_DEMO_CONFIG": "true", DISABLE_SECURITY_PLUGIN: "true"},
    ),
}
