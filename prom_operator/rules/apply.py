"""Make it so: files first, then the servers, then what is surplus goes, and the kubelets hear of new files."""

from __future__ import annotations

from collections.abc import Iterator

from common.control.plan import Plan, Step, apply_all
from common.kube.resource import SECRET
from prom_operator import objects
from prom_operator.built import Built, build
from prom_operator.calls import CreateConfiguration
from prom_operator.configuration.compressed import compressed
from prom_operator.observation import Observation
from prom_operator.report import conditions_of
from prom_operator.rules.files import refresh, surplus
from prom_operator.rules.inherited import give_up, inheritance, left_behind
from prom_operator.rules.recreate import unchangeable
from prom_operator.rules.retention import refuse_mixed_retention
from prom_operator.rules.roll import one_shard_at_a_time
from prom_operator.rules.verdicts import verdicts
from prom_operator.servers import governing


def apply(seen: Observation) -> Plan:
    """Apply every object; where nothing differs nothing is written."""
    built = build(seen)
    files, web_files = list(objects.files(seen, built)), list(objects.web_files(seen, built))
    wanted = list(objects.stateful_sets(seen, built))
    # A shard more would be ours, and could not share that file with theirs.
    inherits = inheritance(seen, wanted, files, [*web_files, seen.shard_count] if web_files else [])
    refuse_mixed_retention(seen, inherits.kept)
    if (plan := give_up(seen, inherits)) is not None:
        return plan
    if not inherits.kept:
        files += web_files
    now, waiting = one_shard_at_a_time(seen, [m for m in wanted if m["metadata"]["name"] not in inherits.kept])
    made_anew = {*unchangeable(seen), *inherits.replaced}
    servers = [*(m for m in now if m["metadata"]["name"] not in made_anew), *objects.governing_service(seen)]
    mounted = {(f["kind"], f["metadata"]["name"]) for f in files}
    mounted.update((SECRET.kind, name) for name in objects.config_secrets(seen, built))
    told, look_again = refresh(seen, built.digest)
    selected = (*(m.who for m in seen.monitors), *(r.who for r in seen.rule_sets))
    return Plan(
        steps=(
            *_first_configuration(seen, built),
            *apply_all(files, "write configuration and rules" if seen.shards else "create the servers"),
            *apply_all(servers, "as the resource says" if seen.shards else "create the servers"),
            *inherits.steps,
            *left_behind(seen, files),
            *surplus(seen, mounted, wanted),
            *told,
            *verdicts(seen.told, built.left_out, selected),
        ),
        conditions=tuple(conditions_of(seen, built)),
        reasons=(*([waiting] if waiting else []), *inherits.reasons),
        look_again=governing.look_again(seen, look_again),
    )


def _first_configuration(seen: Observation, built: Built) -> Iterator[Step]:
    """Where nothing is selected the user writes the configuration; the pods need it to be there all the same."""
    if not built.configuration and not seen.configured:
        empty = objects.configuration(seen, seen.names.config_secret(seen.name), compressed(""))
        yield Step(CreateConfiguration(empty), "make room for a configuration of yours")
