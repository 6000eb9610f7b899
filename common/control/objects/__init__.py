"""The objects of a resource: their ownership, their inventory, and the protection and change of PVCs."""
