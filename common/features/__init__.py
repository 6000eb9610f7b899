"""The subjects that every application shares, one in each folder."""
