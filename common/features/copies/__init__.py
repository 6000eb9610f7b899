"""The lasting copy that a restore creates: when a new cluster is one, and how its spec is isolated.

The stored spec of a copy is whole. Decoding applies the kind's `isolate_copy` to it, so no rule needs a special case,
and removing the annotation undoes the isolation. What cannot be undone without losing data, such as dropping a volume,
is done once to the template, by `Backup.detach`. Generated objects carry the annotation too, which is how
`triad delete-copy` finds them without the resource.
"""
