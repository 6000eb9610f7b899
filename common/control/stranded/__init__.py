"""Pods that never finish terminating because their node has failed, and the Jobs that wait for them."""
