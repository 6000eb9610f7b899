"""What differs between Elasticsearch and OpenSearch in the image: names and places. What they can is in versions.py."""

from __future__ import annotations

from typing import Any, Literal

from msgspec import Struct

DistributionName = Literal["elasticsearch", "opensearch"]


class Distribution(Struct, frozen=True, kw_only=True):
    """One of the two."""

    program: str
    """After which its files are named: <program>.yml, <program>.keystore."""
    repository: str
    """Upstream's images, without a tag."""
    java_options: str
    """The variable with options of the JVM."""
    environment: dict[str, str] = {}

    @property
    def home(self) -> str:
        """Its folder in the image."""
        return f"/usr/share/{self.program}"

    @property
    def template_values(self) -> dict[str, Any]:
        """For the templates of pods."""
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
        # Else the image makes certificates that everybody knows, and from 2.12 on does not start without a password.
        environment={"DISABLE_INSTALL_DEMO_CONFIG": "true", "DISABLE_SECURITY_PLUGIN": "true"},
    ),
}
