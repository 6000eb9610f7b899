"""Object builders that all kinds of servers share."""
