"""The mistakes that people make in YAML, applied at random."""

import copy
import re

import yaml


def places(value, path=()):
    """Yield the container, key and path of everything inside a value."""
    for key, item in value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ():
        yield value, key, (*path, key)
        yield from places(item, (*path, key))


def typo(random, word):
    at = random.randrange(len(word) or 1)
    return random.choice((word[:at] + word[at + 1 :], word.removesuffix("s"), word + "s", word.upper(), word.title()))


def mutated(random, original, values, fields=lambda path: ()):
    """Return a copy with one change. `values` are replacements, and `fields` gives names to add at a path."""
    value = copy.deepcopy(original)
    parent, key, path = random.choice(list(places(value)))
    old = parent[key]
    roll = random.random()
    other = copy.deepcopy(random.choice(values))
    if (alike := [item for item in values if type(item) is type(old)]) and roll >= 0.8:
        other = copy.deepcopy(random.choice(alike))
    if roll < 0.15:
        del parent[key]
    elif roll < 0.27 and isinstance(key, str):
        parent[typo(random, key)] = parent.pop(key)
    elif roll < 0.39 and isinstance(old, str):
        parent[key] = typo(random, old)
    elif roll < 0.44:
        parent[key] = random.choice(([old], old[0] if isinstance(old, list) and old else str(old)))
    elif roll < 0.48 and isinstance(parent, list):
        parent.append(copy.deepcopy(old))
    elif roll < 0.72 and isinstance(parent, dict) and (names := sorted(fields(path[:-1]))):
        parent[random.choice(names)] = other
    else:
        parent[key] = other
    return value


def mistyped(random, text):
    """Return the text with a line repeated, or indented differently."""
    lines = text.splitlines(keepends=True)
    at = random.randrange(len(lines))
    lines[at] = random.choice((lines[at] * 2, f"  {lines[at]}", re.sub("^  ", "", lines[at])))
    return "".join(lines)


def dumped(value):
    return yaml.dump(value, Dumper=yaml.CSafeDumper, sort_keys=False)
