"""The operations of a cluster, and the gate that admits them."""
