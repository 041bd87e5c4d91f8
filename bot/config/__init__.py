"""The operator's settings: reading and checking them, the data folder, keys and logging.

What organisers change while the bot runs is not here, but in `bot.features.home`.
"""
