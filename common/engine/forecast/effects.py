"""Collects the effects of an operation while they happen."""

from __future__ import annotations

from common.control.plan import Reason
from common.engine.forecast import wording
from common.engine.forecast.result import DataLoss, Forecast, Restart


class Effects:
    """The effects so far. What happens repeatedly is reported once, except for restarts."""

    def __init__(self, *, expandable: bool = False) -> None:
        """`expandable` is whether the StorageClasses are known to allow expansion."""
        self.restarts: list[Restart] = []
        self.added: list[str] = []
        self.removed: list[str] = []
        self.hibernated: set[str] = set()
        """The removed pods that come back when the cluster is resumed."""
        self.messages: list[str] = []
        self.unknown: list[str] = []
        self.expanded: dict[str, str] = {}
        """The new size of each PVC."""
        self._expandable = expandable
        self._losses: dict[tuple[str, str], DataLoss] = {}
        self._together = ""

    @property
    def count(self) -> int:
        """The number of effects on pods and data."""
        return len(self.restarts) + len(self.added) + len(self.removed) + len(self._losses)

    def restart(self, pod: str, why: str, together: str = "") -> bool:
        """Record a restart, and return whether it shares the wave of the previous one.

        Consecutive restarts with the same `together` have no fixed order, and so share a wave.
        """
        wave = self.restarts[-1].wave if self.restarts else 0
        repeated = any((earlier.pod, earlier.wave) == (pod, wave) for earlier in self.restarts)
        shares = bool(together) and together == self._together and not repeated
        self.restarts.append(Restart(pod, why, wave if shares else wave + 1))
        self._together = together
        return shares

    def lose(self, loss: DataLoss) -> None:
        """Record deleted data. Of several losses of one object, the first is reported, unless a later one is worse."""
        earlier = self._losses.get((loss.kind, loss.name))
        if earlier is None or (earlier.replicated and not loss.replicated):
            self._losses[loss.kind, loss.name] = loss

    def forecast(self, blocked: Reason | None = None) -> Forecast:
        """Return the effects."""
        expansions = []
        for size in dict.fromkeys(self.expanded.values()):
            names = sorted(name for name, expanded in self.expanded.items() if expanded == size)
            expansions.append(wording.pvcs_expand(names, size, allowed=self._expandable))
        return Forecast(
            restarts=tuple(self.restarts),
            added=tuple(self.added),
            removed=tuple(self.removed),
            data_loss=tuple(self._losses.values()),
            messages=tuple(dict.fromkeys((*expansions, *self.messages))),
            blocked=blocked,
            unknown=tuple(dict.fromkeys(self.unknown)),
        )
