"""The version of triad. It is a constant because a checkout and the image have no package metadata."""

VERSION = "0.1.0"
