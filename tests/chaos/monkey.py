"""The chaos monkey, which kills pods. The seed decides which, when and how."""

from __future__ import annotations

import random
import time
from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

from kubernetes.client.exceptions import ApiException
from urllib3.exceptions import HTTPError

from deploy.install.cluster import Cluster, pod_is_ready

PAUSE_SECONDS = (4.0, 15.0)  # between two attacks
ALL_AT_ONCE = 0.12  # fraction of attacks that kill all pods of a cluster, as a node pool restart does
ABRUPT = 0.5  # fraction of kills with a grace period of one second
WHILE_DOWN = 0.25
"""The fraction of attacks that also hit a victim with unready pods. Elasticsearch takes longer to start than the pause
between attacks, so if it were never spared it would accept no writes and have none to lose.
"""

Pods = Callable[[], list[dict[str, Any]]]


@dataclass
class Monkey:
    """Kills the pods of its victims until it is stopped."""

    cluster: Cluster
    victims: Mapping[str, Pods]
    """How to list the pods of each victim, which may be an application or an operator."""
    seed: int
    say: Callable[[str], None]
    kills: Counter[str] = field(default_factory=Counter)

    def __post_init__(self) -> None:
        self._random = random.Random(self.seed)

    def run(self, seconds: float) -> None:
        """Attack repeatedly for the given time."""
        end = time.monotonic() + seconds
        while (left := end - time.monotonic()) > 0:
            try:
                self.attack()
            except (ApiException, HTTPError, OSError) as failure:  # faults affect the API server too
                self.say(f"an attack failed: {type(failure).__name__}")
            time.sleep(min(self._random.uniform(*PAUSE_SECONDS), max(left, 0)))

    def attack(self) -> None:
        """Kill one or all pods of one victim, gracefully or abruptly."""
        # Draw all random values before reading the cluster, so that the sequence depends on the seed only.
        victim = self._random.choice(sorted(self.victims))
        everyone = self._random.random() < ALL_AT_ONCE
        grace = 1 if self._random.random() < ABRUPT else None
        place = self._random.random()
        spares = self._random.random() >= WHILE_DOWN
        pods = [p for p in self.victims[victim]() if "deletionTimestamp" not in p["metadata"]]
        if not pods or (spares and not all(pod_is_ready(p) for p in pods)):
            return
        chosen = pods if everyone else [pods[int(place * len(pods))]]
        for pod in chosen:
            self._kill(victim, pod["metadata"], grace)

    def _kill(self, victim: str, metadata: Mapping[str, Any], grace: int | None) -> None:
        path = self.cluster.path("v1", "Pod", metadata["namespace"], metadata["name"])
        options: dict[str, Any] = {"preconditions": {"uid": metadata["uid"]}}
        if grace is not None:
            options["gracePeriodSeconds"] = grace
        try:
            self.cluster.request("DELETE", path, options)
        except ApiException as error:
            if error.status not in (404, 409):
                raise
            return
        self.kills[victim] += 1
        self.say(f"killed {metadata['name']}" + (" abruptly" if grace is not None else ""))
