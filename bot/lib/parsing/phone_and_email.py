"""Parses and formats phone numbers and email addresses."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import NamedTuple

import phonenumbers
from email_validator import EmailNotValidError, validate_email

from bot.lib.parsing.tax_numbers import fix_lookalike_digits, to_ascii_digits
from bot.lib.parsing.text import parse_line
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.alphabet import CYRILLIC_LOWER, CYRILLIC_TO_LATIN_LOOKALIKES
from bot.lib.vocabulary.people import AT_SIGN_NAMES, EMAIL_LABEL, EXTENSION_LABEL, PHONE_LABEL

_MAX_PHONE_CHARS = 60
_MIN_PHONE_DIGITS = 7
_PHONE_LABEL = re.compile(rf"^(?:{PHONE_LABEL})[.:\s]*", re.IGNORECASE)
_PHONE_SEPARATOR = "[\\s().\\-\u2010-\u2015\u2212]"
_PHONE = re.compile(rf"\+?{_PHONE_SEPARATOR}*[0-9](?:[0-9]|{_PHONE_SEPARATOR})*")
_EXTENSION = re.compile(
    rf"(?<![\s,;(])[\s,;(]*(?:{EXTENSION_LABEL})"
    r"[\s.:=]*(?P<digits>[0-9]{1,7})[).]*$",
    re.IGNORECASE,
)
_PLUS_EIGHT = re.compile(r"\+8(?=[\s(-])")  # a typo for +7 or 8; +84 would be Vietnam
_ONE_DIGIT_SHORT = re.compile(
    rf"(?:[78]{_PHONE_SEPARATOR}|(?=89)8|\+7)(?:{_PHONE_SEPARATOR}*[0-9]){{9}}"
)
"""A Russian number with a digit missing, whose prefix 7 or 8 could be misread as part of it."""
_AMERICAN_GROUPING = re.compile(r"\(?[2-8][0-9]{2}\)?[ .-]?[0-9]{3}[ .-][0-9]{4}")
"""As in "(415) 555-0123". Russia has many of the same area codes, but writes 8 415 555-01-23."""

_MAX_EMAIL_CHARS = 254
_EMAIL_AFTER_WORDS = re.compile(r"(?:[^\W\d_]+[,:]? (?:[—–-] )?){2,8}([^\s@]+@\S+)")
"""As in "my email is nina@example.org". One word before it may be a part of a mistyped address."""
_ANGLE_BRACKETS = re.compile(r".*<([^<>]*)>[\s.,;]*")
_EMAIL_LABEL = re.compile(rf"^(?:{EMAIL_LABEL})\s*:\s*", re.IGNORECASE)
_AT_IN_WORDS = re.compile(rf"[(\[](?:{AT_SIGN_NAMES})[)\]]", re.IGNORECASE)
_EMAIL_SEGMENT = re.compile("[^@.]+")
_MIXED_SCRIPTS = re.compile(f"(?=.*[a-z])(?=.*[{CYRILLIC_LOWER}])", re.IGNORECASE)
_CYRILLIC_AT_LATIN_DOMAIN = re.compile(
    rf"[^@{CYRILLIC_LOWER}]*[{CYRILLIC_LOWER}][^@]*@(?!.*xn--)[^{CYRILLIC_LOWER}]*", re.IGNORECASE
)
"""A Cyrillic name at a Latin domain. Providers issue none: the keyboard layout was wrong."""

_EMAIL_IN_TEXT = re.compile(
    rf"(?:\b(?i:{EMAIL_LABEL})[:\s]+|(?<![^\s,;<(]))"
    r"(?P<value>[^\s,;<>()@]+@[^\s,;<>()]+(?:,[a-z]{2,3}(?![^\s,;>)]))?)"
)
"""What is meant as an address, even with a comma for its last dot, and any label before it."""
_DIGIT_GAP = "[ \xa0()\\-\u2010-\u2015\u2212]{0,3}"
_PHONE_IN_TEXT = re.compile(
    rf"(?:\b(?i:{PHONE_LABEL})[.:\s]{{0,3}})?(?P<value>\+?\(?(?:"
    rf"[0-9](?:(?:\.|{_DIGIT_GAP})[0-9]){{9,19}}"
    rf"|(?<![0-9№])(?<!№ )(?![0-9]{{5}}(?!{_DIGIT_GAP}[0-9]))[0-9](?:{_DIGIT_GAP}[0-9]){{4,8}}"
    rf")(?:,? \(?(?i:{EXTENSION_LABEL})\.? ?[0-9]+\)?)?)"
)
"""What is meant as a telephone, even one that is too short, and any label before it.

Dates and short numbers are not: «доверенность № 12-2026 от 01.02.2026», «командир в/ч 12345».
"""
_AROUND_COMMA = re.compile(r"(?:(?<![\s,;<(])[\s,;<(]*|[<(][\s;<(]{0,9})?,[\s,;>).]*")
"""A comma, with the spaces and brackets that a contact has left around it."""


class TextWithContacts(NamedTuple):
    """A text without the address and telephone that stood in it; "" for one that did not."""

    words: str
    email: str
    phone: str


def split_off_contacts(text: str) -> TextWithContacts:
    """Take what is meant as an address or a telephone out of a text, without validating them.

    Raises:
        Refusal: If there is a second address or telephone.
    """
    text, email = _split_off(_EMAIL_IN_TEXT, text)
    text, phone = _split_off(_PHONE_IN_TEXT, text)
    return TextWithContacts(_AROUND_COMMA.sub(", ", text), email, phone)


def _split_off(pattern: re.Pattern[str], text: str) -> tuple[str, str]:
    match = pattern.search(text)
    if match is None:
        return text, ""
    rest = text.replace(match[0], ",")
    if surplus := pattern.search(rest):
        raise Refusal("answers-surplus-contact", value=surplus["value"])
    return rest, match["value"]


def cut_at_contact(text: str) -> tuple[str, str]:
    """Split a text before its first address or telephone. The second part is "" without one."""
    before_email = _EMAIL_IN_TEXT.split(text, maxsplit=1)[0]
    words = _PHONE_IN_TEXT.split(before_email, maxsplit=1)[0]
    return words, text[len(words) :]


def check_no_contacts(name: str) -> None:
    """Raise Refusal if a name or position, which others see, has a telephone or an address."""
    if contact := _EMAIL_IN_TEXT.search(name) or _PHONE_IN_TEXT.search(name):
        raise Refusal("answers-public-contact", value=contact["value"])


def reject_contacts(parse: Callable[[str], str]) -> Callable[[str], str]:
    """Wrap the parser of a name or position so that it also does `check_no_contacts`."""

    def validate(text: str) -> str:
        value = parse(text)
        check_no_contacts(value)
        return value

    return validate


def parse_phone(text: str, *, region: str | None = "RU") -> str:
    """Parse a phone number to E.164, followed by ";ext=12" if it has an extension.

    A number without "+" is read as dialled in `region`, and refused if that is None or has no
    such number. Of a number with "+", only the length is validated.

    Raises:
        Refusal: If the number is invalid. It suggests a correction for "+8" and look-alike letters.
    """
    cleaned = to_ascii_digits(parse_line(text, limit=_MAX_PHONE_CHARS))
    number = _PHONE_LABEL.sub("", cleaned, count=1).rstrip(".,;")
    extension_suffix = ""
    if extension := _EXTENSION.search(number):
        number = number[: extension.start()]
        extension_suffix = f";ext={extension['digits']}"
    if region == "RU" and _ONE_DIGIT_SHORT.fullmatch(number):
        raise Refusal("answers-phone-digit-missing")
    if region == "RU" and _AMERICAN_GROUPING.fullmatch(number):
        raise Refusal("answers-phone-no-country")
    number = re.sub(r"^\(\+", "+(", number)  # "(+44) 20 7946 0958"
    if not _PHONE.fullmatch(number) or _PLUS_EIGHT.match(number):
        raise _malformed_phone_refusal(number, extension_suffix=extension_suffix, region=region)
    return _to_e164(number, region=region) + extension_suffix


def looks_like_phone(text: str) -> bool:
    """Return whether the whole text has the shape of a phone number, valid or not."""
    value = _EXTENSION.sub("", _PHONE_LABEL.sub("", text.strip(), count=1))
    return bool(_PHONE.fullmatch(value)) and len(re.findall("[0-9]", value)) >= _MIN_PHONE_DIGITS


def _malformed_phone_refusal(number: str, *, extension_suffix: str, region: str | None) -> Refusal:
    if not re.search("[0-9]", number):
        return Refusal("answers-number-absent", field="phone")
    plus = "+" if number.startswith("+") else ""
    digits = fix_lookalike_digits(_PLUS_EIGHT.sub("+7", number))
    try:
        shown = format_phone(_to_e164(plus + digits, region=region))
    except Refusal as refusal:
        without_separators = re.sub(_PHONE_SEPARATOR, "", number.removeprefix("+"))
        if re.search("[^0-9]", without_separators):
            return Refusal("answers-phone-odd")
        return refusal
    suggestion = shown + extension_suffix
    return Refusal("answers-number-fix", suggestion=suggestion, field="phone", number=shown)


def _to_e164(number: str, *, region: str | None) -> str:
    if region is None and not number.startswith("+"):
        raise Refusal("answers-phone-no-country")
    try:
        parsed = phonenumbers.parse(number, region)
    except phonenumbers.NumberParseException as error:
        if error.error_type == error.INVALID_COUNTRY_CODE:
            raise Refusal("answers-phone-country") from None
        if error.error_type == error.TOO_LONG:
            raise Refusal("answers-phone-long") from None
        raise Refusal("answers-phone-short") from None
    match phonenumbers.is_possible_number_with_reason(parsed):
        case phonenumbers.ValidationResult.IS_POSSIBLE:
            if not number.startswith("+") and not _is_dialled_in_country(number, parsed):
                raise Refusal("answers-phone-foreign")
            return phonenumbers.format_number(parsed, phonenumbers.PhoneNumberFormat.E164)
        case phonenumbers.ValidationResult.IS_POSSIBLE_LOCAL_ONLY:
            raise Refusal("answers-phone-no-code")
        case phonenumbers.ValidationResult.TOO_SHORT:
            raise Refusal("answers-phone-short")
    raise Refusal("answers-phone-long")


def _is_dialled_in_country(typed: str, parsed: phonenumbers.PhoneNumber) -> bool:
    """Return whether a number typed without "+" belongs to the country whose code it was given.

    The country must have such a number. Where numbers are dialled with a leading 0, as in Germany,
    one without it is probably foreign, although its digits may happen to fit.
    """
    if not phonenumbers.is_valid_number(parsed):
        return False
    national = phonenumbers.format_number(parsed, phonenumbers.PhoneNumberFormat.NATIONAL)
    if national.lstrip("(").startswith("0"):
        return re.sub("[^0-9]", "", typed).startswith(("0", str(parsed.country_code)))
    return True


def format_phone(number: str) -> str:
    """Format a stored number for people to read, in the international format.

    A Russian toll-free number is written "8 800 ...", since it is free only within Russia.
    """
    formatted = phonenumbers.format_number(
        phonenumbers.parse(number), phonenumbers.PhoneNumberFormat.INTERNATIONAL
    )
    return re.sub(r"^\+7 (?=80[04] )", "8 ", formatted)


def parse_email(text: str) -> str:
    """Return a normalised email address with a lower-case domain; no DNS lookup is made.

    Accepts Cyrillic addresses, "mailto:", "Name <address>" and trailing punctuation.

    Raises:
        Refusal: If the address is invalid. It suggests a correction for spaces, commas instead of
            dots, and Cyrillic letters among Latin ones.
    """
    value = _extract_email(parse_line(text, limit=_MAX_EMAIL_CHARS))
    address = _normalise_email(value)
    if address is not None:
        return address
    suggestion = _normalise_email(_fix_email_typos(value))
    if suggestion is not None:
        raise Refusal("answers-email-fix", suggestion=suggestion, address=suggestion)
    if "@" not in value:
        raise Refusal("answers-email-at")
    if _mixes_alphabets(value):
        raise Refusal("answers-email-two-scripts", typed=value)
    raise Refusal("answers-email-shape", typed=value)


def _extract_email(value: str) -> str:
    match = _ANGLE_BRACKETS.fullmatch(value)
    inside = match[1] if match else value
    if sentence := _EMAIL_AFTER_WORDS.fullmatch(inside):
        inside = sentence[1]
    return _EMAIL_LABEL.sub("", inside, count=1).strip(" .,;<>")


def _normalise_email(value: str) -> str | None:
    """Return None if the address is invalid or mixes alphabets, which is a typo or spoofing."""
    if _mixes_alphabets(value) or "=?" in value:  # mail software would decode it: RFC 2047
        return None
    try:
        return validate_email(value, check_deliverability=False).normalized
    except EmailNotValidError:
        return None


def _mixes_alphabets(value: str) -> bool:
    has_mixed_segment = any(map(_MIXED_SCRIPTS.match, _EMAIL_SEGMENT.findall(value)))
    return has_mixed_segment or bool(_CYRILLIC_AT_LATIN_DOMAIN.fullmatch(value))


def _fix_email_typos(value: str) -> str:
    joined = re.sub(r"\.+", ".", _AT_IN_WORDS.sub("@", value).replace(",", ".").replace(" ", ""))
    return _EMAIL_SEGMENT.sub(_latinise_if_mixed, joined)


def _latinise_if_mixed(segment: re.Match[str]) -> str:
    if _MIXED_SCRIPTS.match(segment[0]):
        return segment[0].translate(CYRILLIC_TO_LATIN_LOOKALIKES)
    return segment[0]
