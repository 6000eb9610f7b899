"""The core that the three operators share."""
