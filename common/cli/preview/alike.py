"""Finds the clusters of a class whose paragraphs in a plan differ only in their names. Pure."""

import re
from collections.abc import Callable, Iterable

from common.cli.preview.result import Preview
from common.cli.terminal import Line, plain


def group_alike(previews: Iterable[Preview], paragraph: Callable[[Preview], Iterable[Line]]) -> list[list[Preview]]:
    """Return the groups in the order of their first members."""
    groups: dict[object, list[Preview]] = {}
    for index, preview in enumerate(previews):
        if preview.effective_spec is None:
            groups[index] = [preview]
        else:
            text = "\n".join(map(plain, paragraph(preview)))
            groups.setdefault(_without_names(text, preview), []).append(preview)
    return list(groups.values())


def _without_names(text: str, preview: Preview) -> str:
    """A name counts where it is part of a path or of another name. The ordinals go too, because the leaders differ."""
    name, namespace = map(re.escape, (preview.name, preview.namespace))
    text = re.sub(rf"(?<![\w.-]){namespace}(?=/)|(?<=-){namespace}(?![\w.-])", "\0", text)
    text = re.sub(rf"\b{name}(?=-)|(?<=/){name}\b|(?<={preview.kind} ){name}\b", "\1", text)
    return re.sub(r"(\x01[a-z\d-]*-)\d+\b", r"\1", text)
