"""A fake kubelet for a real API server without nodes. Containers run as local processes.

Pods get loopback addresses and resolve each other by their headless Service names. The package is independent of any
application: the caller maps each image to a program.
"""
