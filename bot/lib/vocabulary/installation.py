"""The Russian half of a console message that is needed before the locales are loaded."""

MISSING_POSTGRES_DRIVER = "Не установлен драйвер PostgreSQL (дополнение veche[postgres]). Выполните"
"""Says that PostgreSQL's driver is not installed, and introduces the command that installs it."""
