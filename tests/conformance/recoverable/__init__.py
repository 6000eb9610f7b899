"""Green means recoverable, and every manifest is safe to leave in Git."""
