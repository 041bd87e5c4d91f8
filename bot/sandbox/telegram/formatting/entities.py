"""Converts HTML tags to message entities and sorts entities."""

from __future__ import annotations

from dataclasses import dataclass

from bot.sandbox.telegram.formatting.links import normalise_link, parse_user_link
from bot.sandbox.telegram.models import BotApiError, Json, bad_request

_STYLE_TAGS = {
    "b": "bold",
    "strong": "bold",
    "i": "italic",
    "em": "italic",
    "u": "underline",
    "ins": "underline",
    "s": "strikethrough",
    "strike": "strikethrough",
    "del": "strikethrough",
    "tg-spoiler": "spoiler",
    "span": "spoiler",
}
SUPPORTED_TAGS = frozenset({*_STYLE_TAGS, "blockquote", "code", "pre", "a", "tg-emoji"})
_EMOJI_ID_LIMIT = 1 << 63
_ORDER = (
    ("blockquote", "expandable_blockquote"),
    ("pre",),
    ("code",),
    ("text_link", "text_mention"),
    ("url", "email", "mention", "hashtag", "bot_command"),
    ("bold",),
    ("italic",),
    ("underline",),
    ("strikethrough",),
    ("spoiler",),
    ("custom_emoji",),
)
_RANKS = {kind: rank for rank, kinds in enumerate(_ORDER) for kind in kinds}


@dataclass(frozen=True)
class Tag:
    """A closed HTML tag."""

    name: str
    argument: str
    """The value of its one meaningful attribute, such as `href`; "" if there is none."""
    inner_text: str


def parse_error(reason: str) -> BotApiError:
    """Build Telegram's 400 error "can't parse entities: <reason>"."""
    return bad_request(f"Can't parse entities: {reason}")


def sort_entities(entities: list[Json]) -> list[Json]:
    """Sort by offset, then longest first, then type; drop the language of inline code."""
    ranked = sorted(entities, key=_sort_key)
    return [e if e["type"] != "code" else _without_language(e) for e in ranked]


def _sort_key(entity: Json) -> tuple[int, int, int, bool]:
    plain = "language" not in entity
    return entity["offset"], -entity["length"], _RANKS[entity["type"]], plain


def append_tag_entity(entities: list[Json], tag: Tag, span: Json) -> None:
    """Append a closed tag's entity, if any. `span` holds its `offset` and `length`."""
    if tag.name in _STYLE_TAGS:
        entities.append({"type": _STYLE_TAGS[tag.name], **span})
    elif tag.name == "blockquote":
        kind = "expandable_blockquote" if tag.argument else "blockquote"
        entities.append({"type": kind, **span})
    elif tag.name == "a":
        entities.extend({**link, **span} for link in _link_entities(tag.argument or tag.inner_text))
    elif tag.name == "tg-emoji":
        entities.append({"type": "custom_emoji", **_parse_emoji_id(tag.argument), **span})
    else:
        _append_code_entity(entities, tag, span)


def _link_entities(link: str) -> list[Json]:
    """Return one entity, or none for a link that Telegram would drop."""
    user_id = parse_user_link(link)
    if user_id is not None:
        return [{"type": "text_mention", "user_id": user_id}]
    url = normalise_link(link)
    return [] if url is None else [{"type": "text_link", "url": url}]


def _parse_emoji_id(emoji_id: str) -> Json:
    digits = emoji_id.removeprefix("-")
    is_number = digits.isascii() and digits.isdigit() and not digits.startswith("0")
    if not is_number or int(digits) >= _EMOJI_ID_LIMIT:
        raise parse_error("Invalid custom emoji identifier specified")
    return {"custom_emoji_id": str(int(emoji_id) % (1 << 64))}


def _append_code_entity(entities: list[Json], tag: Tag, span: Json) -> None:
    """Merge `pre` and `code` over the same text when one of them has a language."""
    other = {"code": "pre", "pre": "code"}[tag.name]
    last = entities[-1] if entities else {}
    same = all(last.get(name) == value for name, value in {**span, "type": other}.items())
    language = last.get("language") if other == "code" else tag.argument
    merged_already = other == "pre" and "language" in last
    if same and language and not merged_already:
        entities[-1] = {"type": "pre", "language": language, **span}
        return
    with_language = {"language": tag.argument} if tag.argument else {}
    entities.append({"type": tag.name, **with_language, **span})


def _without_language(code: Json) -> Json:
    """Drop the language of inline code; it is only needed for merging with `pre`."""
    return {name: value for name, value in code.items() if name != "language"}
