"""The version of triad. It is a constant because a checkout and the image have no package metadata.

After changing it, run `make version` to update the manifests and pages that repeat it.
"""

VERSION = "0.5.0"
