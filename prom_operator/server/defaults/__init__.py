"""What a spec leaves out: the operator's settings, safe defaults and versions.

The safe defaults are decided once, and recorded on the resource, its StatefulSets and its PVCs. Decoding adds the
default `storage` from that record, through `Kind.recorded_fields`, so that snapshots, rehearsals and the `triad`
command see it too.
"""
