"""Plays the kubelet before a real API server without nodes: pods' containers run as processes of this machine.

Pods have addresses of the loopback network, and find each other by the names that a headless Service would give them.
Knows nothing of any application; whoever uses it says which program an image stands for.
"""
