"""Checks the labels and annotations of custom resources against their declarations in `common.keys`."""
