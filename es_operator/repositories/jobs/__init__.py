"""How Jobs register a repository, and read and copy its files."""
