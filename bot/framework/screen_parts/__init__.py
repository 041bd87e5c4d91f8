"""The parts of a screen, by subject. Other packages import them from `bot.framework.screen`."""
