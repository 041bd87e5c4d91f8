"""Entry point for `python -m bot` and `veche`."""

from __future__ import annotations

import signal
import sys


def main() -> int:
    """Run the command line. SIGHUP waits meanwhile: a bot that is starting must survive it."""
    signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGHUP})
    from bot.cli.main import main as run_command  # noqa: PLC0415 - after blocking it

    return run_command()


if __name__ == "__main__":
    sys.exit(main())
