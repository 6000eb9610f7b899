"""The label selectors of a class."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta, Struct

from common.json_types import JsonMapping
from common.kube.resource import NAMESPACE_NAME_LABEL
from common.resources.fields import doc
from common.workload.label_selector import selector_terms

NAMESPACE_NOT_SELECTED = "NamespaceNotSelected"


class SelectorRequirement(Struct, frozen=True, omit_defaults=True):
    """One expression of a label selector."""

    key: Annotated[str, doc("Label key."), Meta(max_length=317)]
    operator: Annotated[Literal["In", "NotIn", "Exists", "DoesNotExist"], doc("How to compare the label.")]
    values: Annotated[list[str], doc("Values for the operators In and NotIn.")] = []


class LabelSelector(Struct, rename="camel", frozen=True, omit_defaults=True):
    """Selects objects by label. An empty selector matches everything."""

    match_labels: Annotated[dict[str, str], doc("Labels that must all match.")] = {}
    match_expressions: Annotated[list[SelectorRequirement], doc("Expressions that must all match.")] = []


def selects_by_label(namespace_selector: JsonMapping) -> bool:
    """Whether the name of a namespace is not enough to tell if it is selected."""
    return any(term.get("key") != NAMESPACE_NAME_LABEL for term in selector_terms(namespace_selector))
