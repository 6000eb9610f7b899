"""Versions of Elasticsearch and of OpenSearch, and what differs between them."""

from __future__ import annotations

import re
from collections.abc import Iterable

from common.workload import version as base

# The tag of an image may carry more: docker-elasticsearch-kubernetes:6.1.3_0, elasticsearch:8.19.0-amd64.
_VERSION = re.compile(r"^v?(\d{1,2})\.(\d{1,3})\.(\d{1,3})(?![\d.])")


class Version(base.Version):
    """A version of Elasticsearch or OpenSearch, and the features that it has."""

    __slots__ = ()

    @property
    def is_opensearch(self) -> bool:
        """OpenSearch counts anew from 1. Nothing before 5 of Elasticsearch can be run, so no number means both."""
        return self.major < 5

    @property
    def api(self) -> Version:
        """The version of Elasticsearch whose API and settings it has: OpenSearch began as 7.10.2."""
        return FORKED_FROM if self.is_opensearch else self

    @property
    def uses_cluster_manager(self) -> bool:
        """From 2.0 on OpenSearch has another word for a master, in roles and settings."""
        return self.is_opensearch and self >= Version(2, 0, 0)

    @property
    def has_voting_configuration(self) -> bool:
        """From 7.0 on the cluster keeps its own voting configuration; before, `minimum_master_nodes` is set by hand."""
        return self.api >= Version(7, 0, 0)

    @property
    def releases_read_only_blocks(self) -> bool:
        """From 7.4 on indices that a full disk made read-only take writes again when it has room."""
        return self.api >= Version(7, 4, 0)

    @property
    def auto_expand_respects_filters(self) -> bool:
        """From 7.6 on `auto_expand_replicas` counts no node that shards are being moved away from."""
        return self.api >= Version(7, 6, 0)

    @property
    def has_node_roles(self) -> bool:
        """`node.roles` exists from 7.9 on; before, one boolean a role."""
        return self.api >= Version(7, 9, 0)

    @property
    def has_data_tiers(self) -> bool:
        """data_hot, data_warm, … exist from 7.10 on, and never in OpenSearch."""
        return self >= Version(7, 10, 0)

    @property
    def has_automatic_heap_sizing(self) -> bool:
        """From 7.11 on Elasticsearch sizes its heap from the memory limit and the node's roles."""
        return self.api >= Version(7, 11, 0)

    @property
    def has_synced_flush(self) -> bool:
        """`_flush/synced` was replaced by sequence numbers: deprecated in 7.6, gone in 8.0."""
        return self.api < Version(8, 0, 0)

    @property
    def has_free_security(self) -> bool:
        """TLS and passwords belong to the free licence from 6.8 and from 7.1 on; 7.0 is the older one of the two."""
        return self >= Version(7, 1, 0) or Version(6, 8, 0) <= self < Version(7, 0, 0)

    @property
    def names_realms_by_type(self) -> bool:
        """From 7.0 on a realm's type is part of its settings' names; before, it is a setting."""
        return self.api >= Version(7, 0, 0)

    @property
    def has_feature_states(self) -> bool:
        """From 7.12 on, a snapshot's system indices are restored together with its global state by default."""
        return self.api >= Version(7, 12, 0)

    @property
    def bundles_s3(self) -> bool:
        """repository-s3 is a module from 8.0 on. Before, and in OpenSearch, it is a plugin."""
        return self.api >= Version(8, 0, 0)

    @property
    def has_security_by_default(self) -> bool:
        """From 8.0 on security is on unless it is turned off."""
        return self.api >= Version(8, 0, 0)


FORKED_FROM = Version(7, 10, 2)
MIN_UPGRADE_SOURCE = (
    (Version(9, 1, 0), Version(8, 19, 0)),
    (Version(9, 0, 0), Version(8, 18, 0)),
    (Version(8, 0, 0), Version(7, 17, 0)),
    (Version(7, 0, 0), Version(6, 8, 0)),
    (Version(6, 0, 0), Version(5, 6, 0)),
    (Version(3, 0, 0), Version(2, 19, 0)),
    (Version(2, 0, 0), Version(1, 3, 0)),
)
"""The least version to come from, for each from which on another major asks for more; newest first.

Sources: Elasticsearch, "Upgrade your deployment": any node refuses to join, or to read, what is older; OpenSearch,
"Migrate or upgrade".
"""
NEWEST_MAJOR, NEWEST_OPENSEARCH = 9, 3
FIRST_WITH_READ_ONLY_INDICES = Version(9, 0, 0)
"""It opens indices of two majors before where they were made read-only (`_block/write`) on the way, from 8.18 on."""
RELEASED_WITH = {
    (9, 0): Version(8, 18, 0),
    (9, 1): Version(8, 19, 0),
    (9, 2): Version(8, 19, 6),
    (9, 3): Version(8, 19, 11),
}
"""The release of 8 that came out on the day of each minor's first; from then on their patch releases came together."""
RECOMMENDED_PATCH = {(5, 6): 16, (6, 8): 23, (7, 17): 29, (8, 19): 14, (1, 3): 20, (2, 19): 6}
"""A late release of each rung, to name in a message."""
OLDEST_ELASTICSEARCH = Version(5, 0, 0)
"""Before, clusters cannot be formed by the settings that the operator writes."""
OLDEST_OPENSEARCH = Version(1, 0, 0)


def oldest_tested(version: Version) -> Version:
    """The first version of the same distribution that the tests run."""
    return Version(2, 19, 0) if version.is_opensearch else Version(6, 8, 0)


def product_name(version: Version) -> str:
    """Whose version it is, as people call it."""
    return "OpenSearch" if version.is_opensearch else "Elasticsearch"


def upgrade_error(oldest: Version, desired: Version) -> str:
    """Why nodes of which the oldest is `oldest` cannot be given `wanted` by restarting them; empty where they can."""
    if desired < oldest:
        return f"{product_name(desired)} never goes back from {oldest} to {desired}"
    if desired.major == oldest.major:
        return ""
    if desired.major > (NEWEST_OPENSEARCH if desired.is_opensearch else NEWEST_MAJOR):
        return f"this release of the operator does not know the way to {product_name(desired)} {desired.major}"
    least = _min_upgrade_source(desired)
    if oldest < least:
        return f"there is no way from {oldest} to {desired} at once: go by {' -> '.join(upgrade_path(oldest, desired))}"
    return _release_order_error(oldest, desired)


def upgrade_path(oldest: Version, desired: Version) -> list[str]:
    """The versions to ask for one after the other, the wanted one last."""
    least = _min_upgrade_source(desired)
    if desired.major == oldest.major or oldest >= least:
        return [str(desired)]
    counterpart = RELEASED_WITH.get(desired[:2], OLDEST_ELASTICSEARCH)
    patch = (
        counterpart.patch + desired.patch
        if counterpart[:2] == least[:2]
        else RECOMMENDED_PATCH.get(least[:2], least.patch)
    )
    intermediate = Version(least.major, least.minor, patch)
    return [*upgrade_path(oldest, intermediate), str(desired)]


def _min_upgrade_source(desired: Version) -> Version:
    return next((least for since, least in MIN_UPGRADE_SOURCE if desired >= since), OLDEST_ELASTICSEARCH)


def _release_order_error(oldest: Version, desired: Version) -> str:
    """A release knows nothing of what came out after it, though its number is higher.

    Source: Elasticsearch, "Upgrade your deployment", on releases out of order.
    """
    counterpart = RELEASED_WITH.get(desired[:2])
    if counterpart is None or desired.major == oldest.major:
        return ""
    if oldest[:2] > counterpart[:2]:
        return f"{oldest} came out after {desired}, which cannot read its data: ask for 9.1 or later"
    patch = oldest.patch - counterpart.patch
    if desired.patch >= patch:
        return ""
    return f"{oldest} came out after {desired}: ask for {desired.major}.{desired.minor}.{patch} or later"


def parse_version(text: str) -> Version | None:
    """The version that a version field or an image's tag says; None where it says none."""
    found = _VERSION.match(text)
    return Version(*(int(part) for part in found.groups())) if found else None


def parse_versions(texts: Iterable[str]) -> list[Version]:
    """Those of them that say one."""
    return [version for text in texts if (version := parse_version(text)) is not None]


def image_tag(image: str) -> str:
    """The tag of an image, without the digest that may follow it; empty when there is none."""
    name = image.split("@", 1)[0].rsplit("/", 1)[-1]
    return name.partition(":")[2]


_DOWNGRADE_ERROR = re.compile(r"cannot downgrade a node from version \[(\d+\.\d+\.\d+)")


def version_from_downgrade_error(message: str) -> Version | None:
    """The version that has written a volume, where a node ends over it because it is an older one."""
    found = _DOWNGRADE_ERROR.search(message)
    return parse_version(found[1]) if found else None
