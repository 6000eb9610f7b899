"""`triad backups download` never replaces a file. A stand-in takes the place of the Job and its tunnel."""

import hashlib
from contextlib import nullcontext
from functools import partial
from unittest.mock import Mock

import pytest

from common.cli.backup import transfers
from common.cli.errors import CommandError
from common.features.backups.formats.report import Report

SNAPSHOT = b"snapshot"


def download(monkeypatch, file, meanwhile):
    def receive(api, job, token, received):
        received.write(SNAPSHOT)
        meanwhile()
        return digest

    digest = hashlib.sha256(SNAPSHOT).hexdigest()
    job = Mock(result=lambda *_: Report(size=len(SNAPSHOT), sha256=digest))
    monkeypatch.setattr(transfers, "_receive", receive)
    monkeypatch.setattr(transfers, "url_of", lambda *_: "s3://backups")
    transfer = Mock(job=lambda *_, **__: nullcontext(job), download_source=lambda _: (Mock(), {}))
    transfer.fetch = partial(transfers.Transfer.fetch, transfer)
    transfers.download_backup(transfer, "", file)


def no_hard_links(source, target):
    raise PermissionError(1, "Operation not permitted")


@pytest.fixture(params=["hard links", "no hard links"])
def file(request, tmp_path, monkeypatch):
    if request.param == "no hard links":
        monkeypatch.setattr("os.link", no_hard_links)
    return tmp_path / "snapshot.db"


def test_only_the_finished_file_remains_and_only_its_owner_can_read_it(monkeypatch, file):
    download(monkeypatch, file, lambda: None)
    assert (list(file.parent.iterdir()), file.read_bytes(), file.stat().st_mode & 0o777) == ([file], SNAPSHOT, 0o600)


def test_a_file_that_appears_during_the_download_is_kept(monkeypatch, file):
    with pytest.raises(CommandError, match=r"snapshot\.db exists"):
        download(monkeypatch, file, lambda: file.write_bytes(b"theirs"))
    assert (list(file.parent.iterdir()), file.read_bytes()) == ([file], b"theirs")
