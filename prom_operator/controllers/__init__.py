"""One controller for each kind of resource."""
