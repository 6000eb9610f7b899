"""An entry in the list of backups whose cluster is gone."""

from typing import Annotated

from msgspec import Struct

from common.resources.fields import doc


class GoneHistory(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """The backups of a cluster that no longer exists."""

    namespace: Annotated[str, doc("Namespace of the cluster.")]
    name: Annotated[str, doc("Name of the cluster.")]
    url: Annotated[str, doc("Where the backups are.")]
    size_bytes: Annotated[int, doc("Size of the objects.")] = 0
    is_larger: Annotated[bool, doc("Whether it has more objects than were measured, which may also be newer.")] = False
    newest_time: Annotated[str, doc("When the newest object was stored (RFC 3339).")] = ""
    retired_time: Annotated[str, doc("The time of the retirement that names it, if one does (RFC 3339).")] = ""
    expiry_time: Annotated[str, doc("When the backups expire, if they do (RFC 3339).")] = ""
    message: Annotated[str, doc("Why expired backups are still there, or why a retirement does not apply.")] = ""
