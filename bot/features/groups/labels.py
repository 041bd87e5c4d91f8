"""The texts for the reasons why the bot cannot post in a chat."""

from __future__ import annotations

from bot.features.groups.models import ChatProblem
from bot.framework.screen import Text

PROBLEM_LABELS = {
    ChatProblem.REMOVED: Text("group-chat-problem-removed"),
    ChatProblem.TOPIC: Text("group-chat-problem-topic"),
    ChatProblem.REFUSED: Text("group-chat-problem-refused"),
}
