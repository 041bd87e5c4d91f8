"""What surrounds the content of every email: letterhead, greeting, signature and footer."""

from __future__ import annotations

from dataclasses import dataclass, replace

from bot.channels.email.content import Link
from bot.framework.app_context import AppContext
from bot.framework.i18n import Language, Translator, disable_links
from bot.framework.screen import Text
from bot.lib.parsing.person_names import split_name_and_position
from bot.lib.parsing.polite_names import find_polite_name
from bot.lib.parsing.text import join_filled


@dataclass(frozen=True)
class Frame:
    """The plain texts around an email's content, and the language of the whole email."""

    translator: Translator
    language: Language
    letterhead: str
    """The cluster's name."""
    reader_name: str | None = None
    """None greets without a name."""
    sender_name: str | None = None
    """The organiser who signs. Without one, the secretariat does."""
    is_signed: bool = True
    """False for a technical message, which is not the secretariat's."""
    footer: tuple[str, ...] = ()
    """Its lines."""
    stop: Link | None = None
    """The link that stops the mail."""

    @classmethod
    def of_cluster(cls, app: AppContext, language: Language) -> Frame:
        """Return the frame that names no person. Its footer has the operator's name and address."""
        frame = cls(app.renderer.translator, language, disable_links(app.cluster_name))
        operator = join_filled(", ", [app.operator_name, app.operator_address])
        if not operator:
            return frame
        return replace(frame, footer=(operator,))

    def translate(self, text: Text) -> str:
        """Return plain text in which a mail client finds no link, whatever names it has."""
        return disable_links(self.translator.to_plain_text(text, self.language))

    @property
    def greeting(self) -> str:
        """The first line. It names the reader only in Russian, and only if that is safe."""
        # A guest's name is typed in one line with their position.
        name = find_polite_name(split_name_and_position(self.reader_name or "").name)
        if name is None or self.language is not Language.RU:
            return self.translate(Text("email-greeting"))
        return self.translate(Text.of("email-greeting-named", name=name.words, gender=name.gender))

    @property
    def signature(self) -> list[str]:
        """Its lines."""
        if not self.is_signed:
            return []
        if self.sender_name:
            return self.translate(Text.of("email-signed-by", name=self.sender_name)).splitlines()
        return self.translate(Text("email-signed")).splitlines()
