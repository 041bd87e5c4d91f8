"""The command line: `python -m bot …` and the questions of `init`.

Code here parses arguments, prints results and sets the exit code. The work that a command does
belongs in `bot.app`.
"""
