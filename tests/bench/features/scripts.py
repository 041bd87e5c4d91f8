"""What a person does in one go, such as opening a form, answering it and sending it."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from email.message import EmailMessage

from bot.framework.callbacks import Callback
from bot.framework.feature import Command
from tests.bench.features.clusters import Size
from tests.support.crawl.roles import Role

CHAT, WEBSITE, CONSOLE, EMAIL, GROUP = "chat", "website", "console", "email", "group"


@dataclass(frozen=True)
class Upload:
    name: str
    make_content: Callable[[Size], bytes]


@dataclass(frozen=True)
class Paste:
    """A text that grows with the size. Telegram divides a long one into several messages."""

    make_text: Callable[[Size], str]


@dataclass(frozen=True)
class LongText:
    """One message or field, for this question of the open form if there is one."""

    name: str
    text: str
    question: str = ""


@dataclass(frozen=True)
class Letter:
    name: str
    make_email: Callable[[str], EmailMessage]
    """Takes the sender's address."""


@dataclass(frozen=True)
class Page:
    path: str


@dataclass(frozen=True)
class Wait:
    """Lets the jobs of these days run."""

    days: int


@dataclass(frozen=True)
class Sql:
    statement: str


Typed = str | Paste | LongText
Step = Callback | type[Callback] | Command | Typed | Upload | Letter | Page | Wait | Sql
"""A class stands for the first such button of the previous reply."""


@dataclass(frozen=True)
class Script:
    name: str
    role: Role
    steps: Sequence[Step]
    """Each is measured as one action."""
    setup: Sequence[tuple[Role, Step]] = ()
    """What is done in the chat before, and not measured."""
    interfaces: Sequence[str] = (CHAT, WEBSITE)
    form: str = ""
    """The name of the form that it completes."""
    is_read_only: bool = False
    may_be_refused: bool = False


def describe(step: Step) -> str:
    """Return a short name. That of a button or a command is the name of its route."""
    match step:
        case type():
            return step.__name__
        case Command():
            return f"/{step.name}"
        case Upload():
            return step.name
        case LongText():
            return f"{step.question or 'text'}: {len(step.text)} × {step.name}"
        case Page():
            return step.path.partition("?")[0]
    return "text" if isinstance(step, str) else type(step).__name__
