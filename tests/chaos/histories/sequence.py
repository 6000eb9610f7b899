"""A history: how a seed draws it, and the one line of text that replays it. Pure."""

from __future__ import annotations

import random
import re
from dataclasses import dataclass, replace

from tests.chaos.histories.actions import ALL_PROFILES, RECOVERY_SUFFIX, UNDOING, Desired, after

MIN_ACTIONS = 8
PAUSES_SECONDS = (0, 0, 1, 3, 6, 12)
SETTLE = "settle"
SETTLES_FIRST = 0.75
"""The fraction of histories whose cluster has data before the first action. The others interrupt the creation."""
WEIGHTS = {
    "snapshot": 2.0,
    "restore": 3.0,
    "rehearse": 3.0,
    "hibernate": 1.5,
    "switchover": 2.0,
    "resume": 5.0,
    "unpause": 6.0,
    "open-window": 3.0,
    "orphan": 0.5,
    "delete-pod": 0.5,
    "lose": 4.0,
    "second-backup": 3.0,
    "lose-disk": 2.0,
    "fail-over": 8.0,
    "promote": 12.0,
    "fail-back": 8.0,
}
"""The others have 1. Little happens in a stopped cluster, so those states end soon."""
FINAL_RECOVERY = ("resume", "promote", "second-backup", "lose")
"""Whatever came before, the backups must still work and bring the data back."""


@dataclass(frozen=True)
class History:
    """A new cluster, and what follows its creation."""

    application: str
    """The name of its profile."""
    size: int
    options: tuple[str, ...]
    steps: tuple[str, ...] = ()
    """Actions, pauses such as `3s`, and `settle`."""

    def __str__(self) -> str:
        return " ".join((self.application, f"size={self.size}", *self.options, "create", *self.steps))

    @property
    def recovers(self) -> bool:
        return self.application.endswith(RECOVERY_SUFFIX)

    @property
    def actions(self) -> list[str]:
        return [step for step in self.steps if step in ALL_PROFILES[self.application].actions]

    @property
    def initial(self) -> Desired:
        """An application without the option `tls` always has TLS, and one without `auth` has users with its TLS."""
        offered = ALL_PROFILES[self.application].options
        tls = "tls" in self.options or "tls" not in offered
        return Desired(
            self.size,
            tls=tls,
            auth="auth" in self.options if "auth" in offered else tls,
            upgraded="upgrade" not in self.steps,
            window_closed="window" in self.options,
            continuous="continuous" in self.options,
        )


def pause_seconds(step: str) -> int | None:
    """Return the length of a pause, or None for another step."""
    return int(step[:-1]) if re.fullmatch(r"[0-9]+s", step) else None


def draw(application: str, seed: int, actions: int = MIN_ACTIONS) -> History:
    """Return the history of a seed. Each of its actions has an effect."""
    chance = random.Random(f"{application} {seed}")
    profile = ALL_PROFILES[application]
    options = tuple(option for option in profile.options if chance.random() < 0.5)
    history = History(application, chance.choice(profile.first_sizes), options)
    desired = replace(history.initial, upgraded=False)
    steps = [SETTLE] if chance.random() < SETTLES_FIRST else []
    if history.recovers:
        steps = ["backup"]
    for _ in range(actions):
        possible = [action for action in profile.actions if after(action, desired, profile)]
        # Each repetition is less likely than the one before, so that a history has more different pairs.
        weights = [WEIGHTS.get(one, 1.0) / (1 if one in UNDOING else 3 ** steps.count(one)) for one in possible]
        (action,) = chance.choices(possible, weights)
        desired = after(action, desired, profile)
        steps.append(action)
        if seconds := chance.choice(PAUSES_SECONDS) * profile.pace:
            steps.append(f"{seconds}s")
    for action in FINAL_RECOVERY if history.recovers else ():
        if changed := after(action, desired, profile):
            desired = changed
            steps.append(action)
    return replace(history, steps=tuple(steps))


def parse(text: str) -> History:
    """Read the text of a history. Raises ValueError."""
    match = re.fullmatch(r"(\S+) size=([1-9])(.*?) create( .*|)", " ".join(text.split()))
    if match is None or match[1] not in ALL_PROFILES:
        example = "etcd size=3 tls create settle snapshot 3s hibernate"
        raise ValueError(f"a history starts with one of {', '.join(ALL_PROFILES)}, as in '{example}'")
    history = History(match[1], int(match[2]), tuple(match[3].split()), tuple(match[4].split()))
    profile = ALL_PROFILES[history.application]
    for option in history.options:
        if option not in profile.options:
            raise ValueError(f"{history.application} has no option {option}; choose from {', '.join(profile.options)}")
    for step in history.steps:
        if step not in (*profile.actions, SETTLE) and pause_seconds(step) is None:
            raise ValueError(f"{history.application} has no action {step}; choose from {', '.join(profile.actions)}")
    return history
