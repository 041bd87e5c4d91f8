"""The repositories of organisations, people, their accounts and their personal data."""
