"""The commands available to each role."""

from __future__ import annotations

from bot.framework.permissions import Role
from bot.framework.screen import Text

STRANGER_COMMANDS = ("help",)
COMMON_COMMANDS = ("menu", "help", "language", "cancel", "mydata", "forget")
TASK_COMMANDS = ("desk",)
APPLICANT_COMMANDS = ("applications",)
MEMBER_COMMANDS = (
    "participants",
    "meetings",
    "ballots",
    "roadmap",
    "cooperation",
    "documents",
)
GUEST_COMMANDS = ("meetings",)
ORGANISER_COMMANDS = ("announce", "poll", "applications", "organisers", "settings")


def describe_command(name: str) -> Text:
    """Return what a command does, for Telegram's menu and for the help."""
    return Text(f"command-{name}")


def list_commands_for_roles(roles: frozenset[Role]) -> tuple[str, ...]:
    """Return the command names, without "/", for these roles in Telegram's menu order."""
    if Role.STRANGER in roles:
        return STRANGER_COMMANDS
    is_member = bool(roles & {Role.REPRESENTATIVE, Role.OBSERVER})
    is_staff = Role.ORGANISER in roles
    commands: list[str] = []
    if is_member or is_staff:
        commands += TASK_COMMANDS
    if is_member:
        commands.append("organisation")
    if Role.APPLICANT in roles and not is_staff:
        commands += APPLICANT_COMMANDS
    if is_member or is_staff:
        commands += MEMBER_COMMANDS
    elif Role.GUEST in roles:
        commands += GUEST_COMMANDS
    if is_staff:
        commands += ORGANISER_COMMANDS
    return (*commands, *COMMON_COMMANDS)
