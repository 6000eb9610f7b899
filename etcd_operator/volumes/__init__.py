"""The size of the members' volumes, their expansion and their moves."""
