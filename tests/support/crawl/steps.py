"""How a temporary state of the crawled cluster is described."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from bot.framework.callbacks import Callback
from tests.support.crawl.cluster import Action
from tests.support.crawl.roles import Role


class OpenInvitationLink:
    """The step of opening the invitation link in the previous reply."""


@dataclass(frozen=True)
class EditField:
    """The step of choosing a question in the open form's list of answers."""

    key: str


Step = Action | OpenInvitationLink | EditField | type[Callback]


@dataclass(frozen=True)
class State:
    """How to reach a state. A callback class stands for that button of the previous reply."""

    buttons: Sequence[Step]
    """What every role presses in this state."""
    steps: Sequence[Role | Step] = ()
    """What ORGANISER does first; a role hands the remaining steps over to that person."""
    sql: str = ""
    """Runs after the steps, for what no button does at once: a count, a restore, an email."""
    initial_sql: str = ""
    """Runs before the steps."""
