"""Runs the survey, the rules and the deletion of `triad backups prune` in this process."""

import math
import time
from unittest.mock import patch

import pytest

from common.features.backups.formats.listing import COMPLETE
from common.features.backups.lineage import site
from common.features.backups.programs import pruning
from common.features.backups.programs.list_program import ListRequest
from common.features.backups.programs.pruning import SurveyedDestination
from common.features.backups.pruning.rules import PruneRequest, Usage, plan_pruning
from common.features.backups.pruning.survey import backup_id, owners_digest
from common.storage.transfer.storage import BucketConfig
from tests.support.lineage.bucket import Killed


@pytest.fixture
def root_ca(tmp_path, monkeypatch):
    """The file by which programs in this process identify their Kubernetes cluster."""
    file = tmp_path / "ca.crt"
    file.write_text("first site")
    monkeypatch.setattr(site, "ROOT_CA_FILE", file)
    return file


class Pruner:
    """One prefix in the format of an application."""

    def __init__(self, backups, storage, prefix, clock=time.time):
        self.storage = storage
        self._backups = backups
        self._prefix = prefix
        self._clock = clock

    def inventory(self):
        request = ListRequest(place=BucketConfig(bucket=self.storage.name), prefix=self._prefix)
        snapshots = self._backups.list_(self.storage, request)
        return self._backups.pruning.inventory(self.storage, self._prefix, snapshots)

    def stored_keys(self):
        return {stored.key for stored in self.storage.scan("")}

    def plan(self, uid="", **fields):
        """Return the plan for the living cluster with this UID. No write counts as recent."""
        self._uid = uid
        self._survey = self._read().survey()
        request = PruneRequest(**{"uid": uid, "is_scheduled": bool(uid), "quiet_since": math.inf} | fields)
        return plan_pruning(self._survey, Usage(living={uid: "db"} if uid else {}), request)

    def delete(self, plan):
        needed = [backup_id(backup) for backup in plan.needed if backup.state == COMPLETE]
        digests = [item.digest for item in plan.deleted]
        return self._read().delete(digests, owners_digest(self._survey.items, plan.deleted), needed)

    def prune(self, uid="", **fields):
        plan = self.plan(uid, **fields)
        self.delete(plan)
        return plan

    def prune_in_steps(self, uid="", **fields):
        """Kill each run after its first deleted object, and yield after each kill, until a run ends."""
        delete = self.storage.delete
        deleted = []

        def delete_once(key):
            if deleted:
                raise Killed
            delete(key)
            deleted.append(key)

        with patch.object(self.storage, "delete", delete_once), patch.object(pruning, "in_parallel", map):
            while True:
                deleted.clear()
                try:
                    self.prune(uid, **fields)
                except Killed:
                    yield
                else:
                    return

    def _read(self):
        inventory = self.inventory()
        return SurveyedDestination(self._backups.pruning, self.storage, self._prefix, inventory, self._uid, self._clock)
