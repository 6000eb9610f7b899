"""Elasticsearch and OpenSearch versions, their features and their upgrade paths."""

from __future__ import annotations

import re
from collections.abc import Iterable

from common.sdk import Version as BaseVersion
from es_operator.api.release_dates import RELEASE_DATES, is_in_release_order

# An image tag may have a suffix, as in docker-elasticsearch-kubernetes:6.1.3_0 or elasticsearch:8.19.0-amd64.
_VERSION = re.compile(r"^v?(\d{1,2})\.(\d{1,3})\.(\d{1,3})(?![\d.])")


class Version(BaseVersion):
    """A version of Elasticsearch or OpenSearch, and the features that it has."""

    __slots__ = ()

    @property
    def is_opensearch(self) -> bool:
        """Whether this is OpenSearch, which is numbered from 1. Elasticsearch before 5 is not supported."""
        return self.major < 5

    @property
    def api(self) -> Version:
        """The Elasticsearch version with the same API and settings. OpenSearch was forked from 7.10.2."""
        return FORKED_FROM if self.is_opensearch else self

    @property
    def uses_cluster_manager(self) -> bool:
        """Whether roles and settings say `cluster_manager` instead of `master`."""
        return self.is_opensearch and self >= Version(2, 0, 0)

    @property
    def has_voting_configuration(self) -> bool:
        """Whether the cluster manages its own quorum, instead of relying on `minimum_master_nodes`."""
        return self.api >= Version(7, 0, 0)

    @property
    def releases_read_only_blocks(self) -> bool:
        """Whether flood-stage write blocks are removed automatically once the disk has free space."""
        return self.api >= Version(7, 4, 0)

    @property
    def auto_expand_respects_filters(self) -> bool:
        """Whether `auto_expand_replicas` ignores nodes that are excluded from allocation."""
        return self.api >= Version(7, 6, 0)

    @property
    def reports_stored_uuid(self) -> bool:
        """Whether a restarted node is known to report its cluster UUID without a master. 7.17 reports none."""
        return self.api >= Version(8, 19, 0)

    @property
    def has_hidden_indices(self) -> bool:
        """Whether `expand_wildcards` accepts `hidden`."""
        return self.api >= Version(7, 7, 0)

    @property
    def has_node_roles(self) -> bool:
        """Whether `node.roles` exists. Older versions have one boolean setting per role."""
        return self.api >= Version(7, 9, 0)

    @property
    def has_data_tiers(self) -> bool:
        """Whether roles such as data_hot and data_warm exist. OpenSearch does not have them."""
        return self >= Version(7, 10, 0)

    @property
    def has_automatic_heap_sizing(self) -> bool:
        """Whether the heap is sized from the memory limit and the node's roles."""
        return self.api >= Version(7, 11, 0)

    @property
    def has_synced_flush(self) -> bool:
        """Whether `_flush/synced` exists. It was deprecated in 7.6 and removed in 8.0."""
        return self.api < Version(8, 0, 0)

    @property
    def has_free_security(self) -> bool:
        """Whether the free license includes TLS and passwords. 7.0 was released before 6.8 and lacks them."""
        return self >= Version(7, 1, 0) or Version(6, 8, 0) <= self < Version(7, 0, 0)

    @property
    def names_realms_by_type(self) -> bool:
        """Whether a realm's type is part of its setting names instead of a separate setting."""
        return self.api >= Version(7, 0, 0)

    @property
    def reconciles_data_streams(self) -> bool:
        """Whether a snapshot reduces a data stream that changed meanwhile to the indices that were saved."""
        return self.api >= Version(7, 11, 0)

    @property
    def has_feature_states(self) -> bool:
        """Whether system indices are restored together with a snapshot's global state by default."""
        return self.api >= Version(7, 12, 0)

    @property
    def bundles_s3(self) -> bool:
        """Whether repository-s3 is a built-in module. Before 8.0, and in OpenSearch, it is a plugin."""
        return self.api >= Version(8, 0, 0)

    @property
    def has_security_by_default(self) -> bool:
        """Whether security is enabled unless it is turned off."""
        return self.api >= Version(8, 0, 0)

    @property
    def has_node_shutdown(self) -> bool:
        """Whether the node shutdown API is safe to use.

        It exists from 7.15, but until 7.17.2 and 8.1.2 a restart record drops auto-expanded replicas, such as those of
        the security index. Source: elastic/elasticsearch#85277; ECK #5628.
        """
        return self >= Version(8, 1, 2) or Version(7, 17, 2) <= self < Version(8, 0, 0)


FORKED_FROM = Version(7, 10, 2)
MIN_UPGRADE_SOURCE = (
    (Version(9, 1, 0), Version(8, 19, 0)),
    (Version(9, 0, 0), Version(8, 18, 0)),
    (Version(8, 0, 0), Version(7, 17, 0)),
    (Version(7, 1, 0), Version(6, 8, 0)),
    (Version(7, 0, 0), Version(6, 7, 0)),
    (Version(6, 0, 0), Version(5, 6, 0)),
    (Version(3, 0, 0), Version(2, 19, 0)),
    (Version(2, 0, 0), Version(1, 0, 0)),
)
"""Pairs of a target version and the oldest version of the previous major that can be upgraded to it, newest first.

Sources: Elasticsearch, "Upgrade your deployment"; OpenSearch, "Rolling upgrade" and Version.java.
"""
NEWEST_MAJOR = 9
NEWEST_OPENSEARCH = 3
FIRST_WITH_READ_ONLY_INDICES = Version(9, 0, 0)
"""The first version that opens indices from two majors earlier, if they were made read-only on 8.18 or later."""
RECOMMENDED_PATCH = {(2, 19): 6}
"""A recent patch release of each intermediate version of OpenSearch, to suggest in messages."""
OLDEST_ELASTICSEARCH = Version(5, 0, 0)
"""Older versions cannot form a cluster with the settings that the operator writes."""
OLDEST_OPENSEARCH = Version(1, 0, 0)
_RELEASES = tuple(Version(*numbers) for numbers in RELEASE_DATES)


def oldest_tested(version: Version) -> Version:
    """Return the oldest tested version of the same distribution."""
    return Version(2, 19, 0) if version.is_opensearch else Version(6, 8, 0)


def product_name(version: Version) -> str:
    """Return the name of the version's distribution."""
    return "OpenSearch" if version.is_opensearch else "Elasticsearch"


def upgrade_error(oldest: Version, desired: Version) -> str:
    """Return why a rolling upgrade from `oldest` to `desired` is not supported, or an empty string if it is."""
    if desired < oldest:
        return f"{product_name(desired)} cannot be downgraded from {oldest} to {desired}"
    if desired.is_opensearch != oldest.is_opensearch:
        return "OpenSearch cannot be upgraded to Elasticsearch; create a new cluster and reindex into it"
    if desired.major > oldest.major and _is_unknown_major(desired):
        return f"this operator release does not support upgrades to {product_name(desired)} {desired.major}"
    if not can_share_cluster(oldest, desired):
        if oldest[:2] > _min_upgrade_source(desired)[:2]:
            return f"{desired} cannot read the data of {oldest}; use {desired.major}.1 or later"
        path = upgrade_path(oldest, _first_release_since(oldest, desired) or desired)
        return f"cannot upgrade from {oldest} to {desired} directly; use {' -> '.join(path)}"
    if is_in_release_order(oldest, desired) is not False:
        return ""
    instead = _first_release_since(oldest, desired)
    advice = f"use {instead} or later" if instead else f"use a version that was released with {oldest} or later"
    return f"{oldest} was released after {desired}; {advice}"


def can_share_cluster(oldest: Version, desired: Version) -> bool:
    """Whether nodes of `desired` can join those of `oldest` and read their data, as far as is known.

    7.0 and 9.0 precede the last minor version of the previous major, and so cannot follow it.
    """
    if desired < oldest or desired.major > oldest.major + 1 or desired.is_opensearch != oldest.is_opensearch:
        return False
    if desired.major == oldest.major or _is_unknown_major(desired):
        return True
    least = _min_upgrade_source(desired)
    return oldest >= least and (desired.minor > 0 or desired.is_opensearch or oldest[:2] == least[:2])


def upgrade_path(oldest: Version, desired: Version) -> list[str]:
    """Return the versions to upgrade to in turn, ending with `desired`."""
    least = _min_upgrade_source(desired)
    if desired.major == oldest.major or oldest >= least:
        return [str(desired)]
    patches = [v.patch for v in _RELEASES if v[:2] == least[:2] and is_in_release_order(v, desired)]
    intermediate = Version(least.major, least.minor, max(patches, default=RECOMMENDED_PATCH.get(least[:2], 0)))
    return [*upgrade_path(oldest, intermediate), str(desired)]


def _is_unknown_major(version: Version) -> bool:
    return version.major > (NEWEST_OPENSEARCH if version.is_opensearch else NEWEST_MAJOR)


def _min_upgrade_source(desired: Version) -> Version:
    return next((least for since, least in MIN_UPGRADE_SOURCE if desired >= since), OLDEST_ELASTICSEARCH)


def _first_release_since(oldest: Version, desired: Version) -> Version | None:
    """Return the lowest version from `desired` on, in the same major, that was not released before `oldest`."""
    higher = (v for v in _RELEASES if v > desired and v.major == desired.major)
    return next((v for v in (desired, *higher) if is_in_release_order(oldest, v)), None)


def parse_version(text: str) -> Version | None:
    """Parse a version field or an image tag. Return None if it does not start with a version."""
    found = _VERSION.match(text)
    return Version(*(int(part) for part in found.groups())) if found else None


def parse_versions(texts: Iterable[str]) -> list[Version]:
    """Parse the texts, skipping those that are not versions."""
    return [version for text in texts if (version := parse_version(text)) is not None]


def image_tag(image: str) -> str:
    """Return the tag of an image without its digest, or an empty string if it has no tag."""
    name = image.split("@", 1)[0].rsplit("/", 1)[-1]
    return name.partition(":")[2]


_DOWNGRADE_ERROR = re.compile(r"cannot downgrade a node from version \[(\d+\.\d+\.\d+)")


def version_from_downgrade_error(message: str) -> Version | None:
    """Return the version that wrote a volume, from the error of an older node that refuses to start on it."""
    found = _DOWNGRADE_ERROR.search(message)
    return parse_version(found[1]) if found else None
