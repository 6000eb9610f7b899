"""Whether an Alertmanager can save its silences, judged by successive readings of its counters.

It saves them every 15 minutes and when it stops, and replaces the previous file even if the write has failed. A pod
that stops on a full volume therefore loses them. Source: Alertmanager, Silences.Maintenance.
"""

from __future__ import annotations

from prom_operator.server.full_disks.observation import PodWrites, WriteCounters

SILENCE_COUNTERS = ("alertmanager_silences_maintenance_errors_total", "alertmanager_silences_maintenance_total")
SILENCE_COUNTERS_SINCE = (0, 26)
SAVES_FOR_ROOM = 2
"""A failed save frees the previous file, so every second one succeeds on a full volume."""


class SilenceWrites(PodWrites, frozen=True):
    """What is known about the saves of one pod."""

    attempts_at_failure: float = 0
    """The attempts in the reading that first had the current number of failures."""

    @property
    def has_failed(self) -> bool:
        """Whether a failure still matters. Each save writes all silences, so none leaves damage to repair."""
        return self.failures > 0 and self.failing is not False

    def answered(self, now: WriteCounters) -> SilenceWrites:
        """Add a reading. A failure before the first reading may have ended long ago."""
        failing = self.failing
        since = self.attempts_at_failure
        if self.counters is None:
            since = now.attempted
        elif now.failed != self.counters.failed:
            failing = True
            since = now.attempted
        if not now.failed or now.attempted - since >= SAVES_FOR_ROOM:
            failing = False
        return SilenceWrites(self.pod, failing, now, endpoint=self.endpoint, attempts_at_failure=since)
