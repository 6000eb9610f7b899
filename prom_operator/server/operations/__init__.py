"""The operations of a server, and the gate that admits them."""
