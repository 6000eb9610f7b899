"""Resource types and versions. data.triad.dev/v1 is the hub, and enterprises.upmc.com/v1 converts to it."""
