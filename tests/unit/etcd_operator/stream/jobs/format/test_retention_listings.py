"""What retention must not conclude from a listing."""

from common.storage.backends import open_storage
from etcd_operator.backup.jobs.keys import belongs_to_series
from etcd_operator.stream.jobs.format.retention import prune_segments
from etcd_operator.stream.jobs.format.store import Base, StreamStore, Timeline
from tests.support.storages import stored_keys, volume
from tests.unit.common.features.backups.programs.test_catalog_retention import store


def test_timeline_stays_if_only_the_listing_lacks_its_snapshot(tmp_path):
    config = volume(tmp_path / "backups")
    stream = StreamStore(open_storage(config), "db")
    manifest = store(stream.bucket, "db/1.db", 1)
    for timeline in ("1-a", "2-b"):
        stream.write_timeline(Timeline(id=timeline, cluster_id="c", start_revision=0, time=manifest.time))
    stream.write_base(Base(timeline="1-a", manifest=manifest, digest=0, observed=0))
    stream.write_segment("1-a", b"revisions", first=1, last=5, observed=0)
    before = stored_keys(config)
    stream.snapshot_sizes = dict
    prune_segments(stream, 100)
    assert stored_keys(config) == before


def test_copy_in_a_folder_below_the_prefix_is_not_part_of_the_series():
    assert belongs_to_series("plain", "db", "db/1-hourly.db")
    assert not belongs_to_series("plain", "db", "db/archive/1-hourly.db")
