from common.features.backups.coverage import (
    RELEASE_ANNOTATION,
    Coverage,
    Part,
    assemble,
    irreplaceable,
    shrinkage_warning,
)
from common.features.backups.workloads.arguments import lineage_options
from common.text import epoch
from tests.support.lineage.records import at, backup


def indices(hour, *names, **coverage):
    return backup("a", hour, coverage=Coverage(parts=tuple(map(Part, names)), **coverage))


def samples(hour, *ranges, **part):
    return backup("a", hour, coverage=Coverage(parts=(Part("shard-0", ranges, **part),)))


def taken(*newest_first):
    return {piece.backup.name: [part.ranges or part.name for part in piece.parts] for piece in assemble(newest_first)}


def test_only_a_backup_that_would_have_an_index_shows_its_deletion():
    older = indices(1, "logs-1", "logs-debug", "logs-red", "orders")
    newer = indices(2, "logs-2", scope=("logs-*", "-logs-debug"), missing=("logs-red",))
    assert taken(newer, older) == {"a-2": ["logs-2"], "a-1": ["logs-debug", "logs-red", "orders"]}


def test_older_backup_fills_the_gaps_that_have_not_expired():
    found = taken(samples(2, (40, 50), (70, 90), horizon=20), samples(1, (0, 60)))
    assert found["a-1"] == [((20, 40), (50, 60))]


def test_what_a_lost_server_had_expired_does_not_come_back():
    assert "a-1" not in taken(samples(3, (80, 90)), samples(2, (30, 70), horizon=30), samples(1, (0, 60)))


def test_replicas_may_differ_at_the_edges_but_a_short_history_counts():
    newer = samples(2, (10, 90), resolution=5)
    assert "a-1" not in taken(newer, samples(1, (7, 60)))
    assert taken(newer, samples(1, (1, 3)))["a-1"] == [((1, 3),)]


def test_annotation_in_the_warning_releases_the_backup():
    backups = [samples(3, (80, 90)), samples(2, (0, 70)), samples(1, (0, 60))]
    assert [piece.backup.name for piece in irreplaceable(backups)] == ["a-2"]
    assert shrinkage_warning(irreplaceable(backups)).endswith(f"{RELEASE_ANNOTATION}={at(2)}")
    released = lineage_options({RELEASE_ANNOTATION: at(2)}, None)["released-until"]
    assert irreplaceable(backups, epoch(released)) == []


def test_invalid_release_annotation_does_not_reach_the_job():
    assert lineage_options({RELEASE_ANNOTATION: "true"}, None)["released-until"] is None
