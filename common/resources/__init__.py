"""Resource kinds: declaration, CRD generation and registration, and decoding."""
