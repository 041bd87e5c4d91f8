"""The Russian and English words that this plug-in reads."""
