"""JSON that another project defines and triad passes through, such as pod specs and the replies of applications.

A format that triad defines gets a Struct instead, and a value that is never inspected is an `object`.
"""

from collections.abc import Mapping
from typing import Any

JsonDict = dict[str, Any]
JsonMapping = Mapping[str, Any]
