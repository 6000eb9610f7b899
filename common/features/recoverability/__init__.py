"""What the loss of a cluster would cost, and whether its recovery objectives are met."""
