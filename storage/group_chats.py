"""The Telegram groups and channels that are or were connected."""

from __future__ import annotations

from dataclasses import asdict
from datetime import datetime

from bot.features.groups.models import GroupChat
from bot.framework.records.models import Subject
from bot.lib.refusal import require_target
from storage.sql import Repository


class GroupChatRepository(Repository):
    def find_by_telegram_id(self, telegram_id: int) -> GroupChat | None:
        return self._sql.find("find_group_chat_by_address", GroupChat, address=str(telegram_id))

    def find(self, chat_id: int) -> GroupChat | None:
        return self._sql.find("find_group_chat", GroupChat, id=chat_id)

    def get(self, chat_id: int) -> GroupChat:
        """Return the chat; raise Refusal if it is unknown."""
        return require_target(self.find(chat_id))

    def save(self, chat: GroupChat) -> None:
        """Insert or overwrite a chat, whose id must exist in `people`."""
        self._sql.change("upsert_group_chat", **asdict(chat))

    def move(self, chat_id: int, telegram_id: int, now: datetime) -> None:
        """Save a group's new Telegram id. Its earlier posts can no longer be edited."""
        if self._sql.change("update_chat_address", person_id=chat_id, address=str(telegram_id)):
            self._sql.change("clear_chat_message_ids", person_id=chat_id)
            self._sql.change("delete_chat_parts", person_id=chat_id)
            self._sql.change("fail_chat_edits", person_id=chat_id, now=now)

    def mark_lost(self, chat_id: int, message_id: int) -> None:
        """Note that somebody has deleted a post, so that it is sent anew."""
        self._sql.change("mark_post_lost", person_id=chat_id, message_id=message_id)

    def retry_edits(self, chat_id: int, now: datetime) -> None:
        """Queue again the edits and deletions that failed while the bot could not write there."""
        self._sql.change("retry_chat_edits", person_id=chat_id, now=now)

    def list_all(self) -> list[GroupChat]:
        """Return the chats by title."""
        return self._sql.list_of("list_group_chats", GroupChat)

    def list_connected(self) -> list[GroupChat]:
        return [chat for chat in self.list_all() if chat.is_connected]

    def list_failed_subjects(self, chat_id: int, since: datetime) -> list[Subject]:
        """Return the records whose posts have not reached a chat, oldest first."""
        rows = self._sql.all("list_failed_post_subjects", person_id=chat_id, since=since)
        return [Subject(row["subject_type"], row["subject_id"]) for row in rows]
