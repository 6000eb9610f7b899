"""Build container images with the upstream names and layouts, without Docker or a registry."""
