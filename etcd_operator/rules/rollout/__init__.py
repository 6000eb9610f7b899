"""Restarting and stopping members: for a new template or version, for rebalancing and for hibernation."""
