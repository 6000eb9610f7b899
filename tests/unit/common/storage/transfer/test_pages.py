"""What a caller gets from the pages of a server."""

from common.storage.transfer.pages import requested_objects
from common.storage.transfer.storage import StoredObject


def pages(*listed):
    return ([StoredObject(key, 1, 0) for key in page.split()] for page in listed)


def test_repeated_unordered_and_unrequested_keys():
    listed = pages("p/4 p/2 q/9 p/2", "p/1 p/3 p/4 p/deep/5")
    assert [stored.key for stored in requested_objects(listed, "p/", "p/1", recursive=False)] == ["p/2", "p/3", "p/4"]


def test_sorted_pages_are_read_only_when_they_are_needed():
    listed = pages("p/1 p/2", "p/3")
    assert next(requested_objects(listed, "p/", "", recursive=True)).key == "p/1"
    assert len(list(listed)) == 1
