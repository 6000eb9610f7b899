"""Operations on a stream of chunks: archiving, encryption and threading."""
