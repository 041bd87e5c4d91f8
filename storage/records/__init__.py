"""The repositories that serve records of every type: history, sent copies and responses."""
