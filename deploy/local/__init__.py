"""A local Kubernetes cluster built from packages, without Docker, a container registry or a virtual machine.

It uses only the standard library, because it runs before the project's virtual environment exists.
"""
