"""What the start page sums up of the features below."""
