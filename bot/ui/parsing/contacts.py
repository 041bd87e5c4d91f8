"""Parses and formats phone numbers and email addresses."""

from __future__ import annotations

import re

import phonenumbers
from email_validator import EmailNotValidError, validate_email
from phonenumbers import PhoneNumber, PhoneNumberFormat, ValidationResult

from bot.refusal import Refusal
from bot.ui.parsing.identifiers import meant_digits, plain_digits
from bot.ui.parsing.text import clean
from bot.ui.screen import Text

_LONGEST_PHONE, _FEWEST_DIGITS = 60, 7
_PHONE_LABEL = re.compile(r"^(?:телефон|тел|моб|phone|tel)[.:\s]*", re.IGNORECASE)
_PHONE_SIGNS = "[\\s().\\-\u2010-\u2015\u2212]"
_PHONE = re.compile(rf"\+?{_PHONE_SIGNS}*[0-9](?:[0-9]|{_PHONE_SIGNS})*")
_EXTENSION = re.compile(
    r"(?<![\s,;(])[\s,;(]*(?:добавочный|доб|внутр|вн|extension|ext|x|#)"
    r"[\s.:=]*(?P<digits>[0-9]{1,7})[).]*$",
    re.IGNORECASE,
)
_PLUS_EIGHT = re.compile(r"\+8(?=[\s(-])")  # a typo for +7 or 8; +84 would be Vietnam
_NINE_DIGITS = re.compile(rf"(?:[78]{_PHONE_SIGNS}|(?=89)8|\+7)(?:{_PHONE_SIGNS}*[0-9]){{9}}")
"""A Russian number with a digit missing, whose prefix 7 or 8 could be misread as part of it."""

_PHONE_FAULTS = {
    ValidationResult.IS_POSSIBLE_LOCAL_ONLY: "answers-phone-no-code",
    ValidationResult.TOO_SHORT: "answers-phone-short",
    ValidationResult.TOO_LONG: "answers-phone-long",
}

_LONGEST_EMAIL = 254
_ANGLES = re.compile(r".*<([^<>]*)>[\s.,;]*")
_EMAIL_LABEL = re.compile(r"^(?:mailto|e-?mail|почта)\s*:\s*", re.IGNORECASE)
_AT_IN_WORDS = re.compile(r"[(\[](?:at|собака)[)\]]", re.IGNORECASE)
_PART = re.compile("[^@.]+")
_TWO_SCRIPTS = re.compile("(?=.*[a-z])(?=.*[а-яё])", re.IGNORECASE)
_RUSSIAN_BEFORE_LATIN = re.compile(r"[^@а-яё]*[а-яё][^@]*@(?!.*xn--)[^а-яё]*", re.IGNORECASE)
"""Providers do not issue such addresses: the user forgot to switch the keyboard layout."""

_LATIN = str.maketrans("АВЕКМНОРСТУХаеорсухіѕ", "ABEKMHOPCTYXaeopcyxis")


def phone(text: str, *, region: str = "RU") -> str:
    """Parse a phone number to E.164, followed by ";ext=12" if it has an extension.

    A number without "+" is read as dialled in `region`. Only the length is validated, so numbers
    reserved for examples pass.

    Raises:
        Refusal: If the number is invalid. It suggests a correction for "+8" and look-alike letters.
    """
    cleaned = plain_digits(clean(text, limit=_LONGEST_PHONE))
    typed = _PHONE_LABEL.sub("", cleaned, count=1).rstrip(".,;")
    extension = _EXTENSION.search(typed)
    number = typed[: extension.start()] if extension else typed
    ending = f";ext={extension['digits']}" if extension else ""
    if region == "RU" and _NINE_DIGITS.fullmatch(number):
        raise Refusal("answers-phone-digit-missing")
    if not _PHONE.fullmatch(number) or _PLUS_EIGHT.match(number):
        raise _odd_phone(number, ending=ending, region=region)
    return _e164(number, region=region) + ending


def looks_like_phone(text: str) -> bool:
    """Return whether the whole text has the shape of a phone number, valid or not."""
    typed = _EXTENSION.sub("", _PHONE_LABEL.sub("", text.strip(), count=1))
    return bool(_PHONE.fullmatch(typed)) and len(re.findall("[0-9]", typed)) >= _FEWEST_DIGITS


def _odd_phone(number: str, *, ending: str, region: str) -> Refusal:
    if not re.search("[0-9]", number):
        return Refusal("answers-number-absent", field="phone")
    plus = "+" if number.startswith("+") else ""
    digits = meant_digits(_PLUS_EIGHT.sub("+7", number))
    try:
        meant = _e164(plus + digits, region=region) + ending
    except Refusal as refusal:
        is_odd = re.search("[^0-9]", re.sub(_PHONE_SIGNS, "", number.removeprefix("+")))
        return Refusal("answers-phone-odd") if is_odd else refusal
    return Refusal("answers-number-fix", suggestion=meant, field="phone", number=shown_phone(meant))


def _e164(number: str, *, region: str) -> str:
    parsed = _parsed(number, region=region)
    verdict = phonenumbers.is_possible_number_with_reason(parsed)
    if verdict != ValidationResult.IS_POSSIBLE:
        raise Refusal(_PHONE_FAULTS.get(verdict, "answers-phone-long"))
    return phonenumbers.format_number(parsed, PhoneNumberFormat.E164)


def _parsed(number: str, *, region: str) -> PhoneNumber:
    try:
        return phonenumbers.parse(number, region)
    except phonenumbers.NumberParseException as failure:
        if failure.error_type == failure.INVALID_COUNTRY_CODE:
            raise Refusal("answers-phone-country") from None
        if failure.error_type == failure.TOO_LONG:
            raise Refusal("answers-phone-long") from None
        raise Refusal("answers-phone-short") from None


def shown_phone(number: str) -> Text:
    """Format the result of `parse_phone` for display: +7 383 000-00-01, with any extension."""
    said, _, extension = number.partition(";ext=")
    if not extension:
        return Text.of("as-is", text=_dialled(said))
    return Text.of("phone-with-extension", number=_dialled(said), extension=extension)


def _dialled(number: str) -> str:
    """Use the international format, except for 8 800 numbers, which are free only in Russia."""
    said = phonenumbers.format_number(phonenumbers.parse(number), PhoneNumberFormat.INTERNATIONAL)
    return re.sub(r"^\+7 (?=80[04] )", "8 ", said)


def email(text: str) -> str:
    """Return a normalised email address with a lower-case domain; no DNS lookup is made.

    Accepts Cyrillic addresses, "mailto:", "Name <address>" and trailing punctuation.

    Raises:
        Refusal: If the address is invalid. It suggests a correction for spaces, commas instead of
            dots, and Cyrillic letters among Latin ones.
    """
    typed = _unwrapped(clean(text, limit=_LONGEST_EMAIL))
    address = _address(typed)
    if address is not None:
        return address
    meant = _address(_repaired(typed))
    if meant is not None:
        raise Refusal("answers-email-fix", suggestion=meant, address=meant)
    if "@" not in typed:
        raise Refusal("answers-email-at")
    if _mixes_alphabets(typed):
        raise Refusal("answers-email-two-scripts", typed=typed)
    raise Refusal("answers-email-shape", typed=typed)


def _unwrapped(typed: str) -> str:
    angles = _ANGLES.fullmatch(typed)
    inside = angles[1] if angles else typed
    return _EMAIL_LABEL.sub("", inside, count=1).strip(" .,;<>")


def _address(typed: str) -> str | None:
    """Return None if the address is invalid or mixes alphabets, which is a typo or spoofing."""
    if _mixes_alphabets(typed):
        return None
    try:
        return validate_email(typed, check_deliverability=False).normalized
    except EmailNotValidError:
        return None


def _mixes_alphabets(typed: str) -> bool:
    is_in_a_word = any(map(_TWO_SCRIPTS.match, _PART.findall(typed)))
    return is_in_a_word or bool(_RUSSIAN_BEFORE_LATIN.fullmatch(typed))


def _repaired(typed: str) -> str:
    joined = re.sub(r"\.+", ".", _AT_IN_WORDS.sub("@", typed).replace(",", ".").replace(" ", ""))
    return _PART.sub(_in_one_script, joined)


def _in_one_script(part: re.Match[str]) -> str:
    return part[0].translate(_LATIN) if _TWO_SCRIPTS.match(part[0]) else part[0]
