"""The support archive of `triad support-bundle`.

Objects first pass an allowlist (`redaction`). All text then passes the scrubber (`scrubbing`), which removes the values
of Secrets, the values that the allowlist withheld, and anything that has the shape of a credential.
"""
