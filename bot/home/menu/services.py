"""The commands available to each role."""

from __future__ import annotations

from bot.home.menu import rules
from bot.ui.permissions import Role


def list_commands_for_roles(roles: frozenset[Role]) -> tuple[str, ...]:
    """Return the command names, without "/", for these roles in Telegram's menu order."""
    if Role.STRANGER in roles:
        return rules.STRANGER_COMMANDS
    is_member = bool(roles & {Role.REPRESENTATIVE, Role.OBSERVER})
    is_staff = bool(roles & {Role.ORGANISER, Role.SECRETARY})
    commands: list[str] = []
    if is_member or is_staff or Role.APPLICANT in roles:
        commands += rules.TASK_COMMANDS
    if is_member or Role.APPLICANT in roles:
        commands += rules.APPLICANT_COMMANDS
    if is_member or is_staff:
        commands += rules.MEMBER_COMMANDS
    elif Role.GUEST in roles:
        commands += rules.GUEST_COMMANDS
    if Role.ORGANISER in roles:
        commands += rules.ORGANISER_COMMANDS
    elif Role.SECRETARY in roles:
        commands += rules.SECRETARY_COMMANDS
    return (*commands, *rules.COMMON_COMMANDS)
