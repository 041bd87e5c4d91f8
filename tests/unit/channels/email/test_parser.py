"""What is read from an incoming email: text, evidence about the sender, and bounces."""

from __future__ import annotations

import pytest

from bot.channels.email.bounces import is_unknown_mailbox
from bot.channels.email.parser import Bounce, IncomingEmail, parse_email
from bot.lib.limited_process import LimitExceededError
from tests.support.steps.emails import ANNA_EMAIL, make_email, make_nested_email

OUR_ID = f"7.{'a' * 20}"
DAEMON = "From: mailer-daemon@cluster.example"


def parse(source: str) -> IncomingEmail | Bounce:
    return parse_email(source.encode(), authserv_id="mx.example")


def parse_report(headers: str, diagnosis: str) -> IncomingEmail | Bounce:
    returned = f"References: <6.{'b' * 20}@x>\nMessage-ID: <{OUR_ID}@cluster.example>"
    return parse(f"{headers}\n\n{ANNA_EMAIL}\n{diagnosis}\n\nReceived: by us\n{returned}")


@pytest.mark.parametrize(
    "content",
    [
        b'Content-Type: text/plain; a="' + b";" * 54_000,
        b'Content-Type: multipart/mixed; a="' + b";\n " * 54_000,
        b"Content-Type: multipart/mixed; boundary=b\n\n" + b"--b\n\nx\n" * 1000,
        make_nested_email(1100),
        b"\n" + b"x" * 1_000_001,
    ],
    ids=["long header", "folded header", "many parts", "deep nesting", "long text"],
)
def test_hostile_structure_is_refused(content: bytes) -> None:
    with pytest.raises(LimitExceededError):
        parse_email(content)


@pytest.mark.parametrize(
    ("results", "expected"),
    [
        ("mx.example; dmarc=pass (p=NONE) header.from=example.org", True),
        ("front7.mx.example; spf=pass (a (b)) smtp.mail=anna@example.org", True),
        ('mx.example 1; spf=fail;\n dkim=pass header.i=@example.org header.b="a/b"', True),
        ("mx.example; spf=fail; dkim=none; dmarc=none", False),
        ("evilmx.example; dkim=pass header.d=example.org", False),
        ("mx.example; dkim=pass header.d=evil.org; dkim=fail header.d=example.org", False),
        ("mx.example; dkim=pass header.d=example.org.evil.org", False),
        ("mx.example; spf=pass smtp.mailfrom=example.org@evil.org smtp.helo=example.org", False),
        ('mx.example; spf=pass smtp.mailfrom="; dkim=pass header.d=example.org "@evil.org', False),
        ("mx.example; arc=pass (i=1; dkim=pass header.d=example.org )", False),
        ("mx.example\nAuthentication-Results: mx.example; dkim=pass header.d=example.org", False),
        ("mx.example; dkim=pass header.d=example.org\nFrom: eve@example.org", False),
    ],
)
def test_only_aligned_evidence_from_our_server_verifies(results: str, expected: bool) -> None:
    source = f"Authentication-Results: {results}\nFrom: Анна <{ANNA_EMAIL}>\n\nДа"
    assert parse(source).is_verified is expected
    assert not parse_email(source.encode()).is_verified, "no server is trusted by default"


@pytest.mark.parametrize(
    ("plain", "expected"),
    [
        ("", "Буду очно"),
        ("Проверено антивирусом", "Буду очно\nПроверено антивирусом"),
        ("*Буду* очно", "*Буду* очно"),
    ],
)
def test_words_of_both_alternatives_are_kept(plain: str, expected: str) -> None:
    email = make_email(plain)
    email.add_alternative("<p><b>Буду</b> очно</p>", subtype="html")
    assert parse_email(bytes(email)).text == expected


def test_html_keeps_links_cells_and_quotations() -> None:
    page = (
        '<style>p {color: red}</style><![x]><a href="https://lad.example/1">Смета</a>'
        "<table><tr><td>12</td><td>500</td></tr></table><blockquote>Нельзя</blockquote>Да"
    )
    text = parse(f"Content-Type: text/html\n\n{page}").text
    assert text == "Смета (https://lad.example/1)\n12 | 500\n> Нельзя\nДа"


@pytest.mark.parametrize("charset", ["cp1251", "koi8-r", "utf-8"])
@pytest.mark.parametrize("declared", ["", "; charset=us-ascii", "; charset=nonsense"])
def test_missing_or_wrong_charset_is_detected(charset: str, declared: str) -> None:
    source = f"Subject: Смета\nContent-Type: text/plain{declared}\n\nБуду очно"
    email = parse_email(source.encode(charset))
    assert (email.subject, email.text) == ("Смета", "Буду очно")


@pytest.mark.parametrize("text", ["Да", "ЗА", "ПРОТИВ", "ООО «ЛАД» за", "«Yes»"])
def test_short_or_upper_case_text_without_a_charset_is_cp1251(text: str) -> None:
    assert parse_email(f"\n{text}".encode("cp1251")).text == text


@pytest.mark.parametrize("charset", ["cp1251", "koi8-r"])
@pytest.mark.parametrize(
    "text", ["Да", "Нет", "Да.", "За!", "Буду", "Ок", "Re: Нет", "Мощность 5 кВт"]
)
def test_one_russian_word_is_read_in_either_charset(text: str, charset: str) -> None:
    assert parse_email(f"\n{text}".encode(charset)).text == text


@pytest.mark.parametrize("declared", ["", "; charset=utf-8"])
def test_western_text_with_a_missing_or_wrong_charset_is_read(declared: str) -> None:
    text = "Müller GmbH will attend, and so will José."
    source = f"Content-Type: text/plain{declared}\n\n{text}"
    assert parse_email(source.encode("cp1252")).text == text


def test_utf_8_that_is_cut_inside_a_letter_loses_only_that_letter() -> None:
    source = "Content-Type: text/plain; charset=utf-8\n\nБуду очно".encode()
    assert parse_email(source[:-1]).text == "Буду очн\ufffd"


def test_email_forwarded_as_an_attachment_is_read() -> None:
    email = make_email("Пересылаю")
    email.add_attachment(make_email("Утверждать нельзя", subject="Смета"))
    expected = f"Пересылаю\n\nАнна <{ANNA_EMAIL}>\n\nСмета\n\nУтверждать нельзя"
    assert parse_email(bytes(email)).text == expected


@pytest.mark.parametrize(
    "rest",
    [
        "Precedence: list\nList-Id: <board.example.org>\n\nДа, опоздаю",
        "Content-Type: text/calendar\n\nMETHOD:REPLY\nCOMMENT;LANGUAGE=ru:Да\\, опо\n здаю\\n",
        'Content-Type: text/calendar\n\nATTENDEE;X-RESPONSE-COMMENT="Да, опоздаю":mailto:a@b',
    ],
)
def test_group_reply_and_calendar_comment_are_written_by_a_person(rest: str) -> None:
    email = parse(f"From: {ANNA_EMAIL}\n{rest}")
    assert (email.text, email.is_automatic) == ("Да, опоздаю", False)


@pytest.mark.parametrize("headers", ["", "Auto-Submitted: auto-generated\n"])
@pytest.mark.parametrize(
    ("method", "attendee", "status"),
    [
        ("REPLY", "ATTENDEE;PARTSTAT=DECLINED:mailto:a@b", "declined"),
        ("REPLY", 'ATTENDEE;CN="Анна: Лад";PART\r\n STAT=ACCEPTED;X=1:mailto:a@b', "accepted"),
        ("reply", 'attendee;partstat="tentative":mailto:a@b', "tentative"),
        ("REQUEST", "ATTENDEE;PARTSTAT=ACCEPTED:mailto:a@b", ""),
    ],
)
def test_calendar_reply_gives_its_event_and_status(
    headers: str, method: str, attendee: str, status: str
) -> None:
    calendar = f"METHOD:{method}\r\n{attendee}\r\nUID:ab\r\n c@veche\r\n"
    email = parse(f"From: {ANNA_EMAIL}\n{headers}Content-Type: text/calendar\n\n{calendar}")
    assert email.calendar_status == status
    if status:
        assert (email.calendar_uid, email.text) == ("abc@veche", "")
        assert not email.is_automatic
        assert not email.attachments


@pytest.mark.parametrize(
    "headers",
    [
        DAEMON,
        "From: Postmaster@example.org",
        "From: <>",
        "From: robot@example.org\nReturn-Path: <>",
        f"From: robot@example.org\nX-Failed-Recipients: {ANNA_EMAIL}",
    ],
)
def test_plain_text_bounce_is_recognised(headers: str) -> None:
    assert parse_report(headers, "Your message could not be delivered") == Bounce(OUR_ID, [])


@pytest.mark.parametrize(
    ("headers", "text"),
    [
        (DAEMON, "Action: delayed"),
        ("From: Анна <postmaster@example.org>\nSubject: Re: Собрание", "Буду очно"),
        (DAEMON, "Action: delivered"),
        ("From: postmaster@example.org\nSubject: Доставка задерживается", ""),
        ("From: postmaster@example.org", "Попытки доставки будут продолжены."),
        (DAEMON, "Your message has not yet been delivered"),
        (f"{DAEMON}\nSubject: Warning: could not send message for past 4 hours", ""),
        (f"From: {ANNA_EMAIL}\nReturn-Path: <>", "Я в отпуске"),
        (f"From: {ANNA_EMAIL}\nSubject: Fwd: Undeliverable", "550 5.1.1 User unknown"),
    ],
)
def test_warnings_and_replies_are_not_bounces(headers: str, text: str) -> None:
    assert isinstance(parse_report(headers, text), IncomingEmail)


@pytest.mark.parametrize(
    ("diagnosis", "is_gone"),
    [
        ("Status: 5.1.1", True),
        ("550 5.7.1 No such user!", True),
        ("550 invalid mailbox. Local mailbox is unavailable: user not found", True),
        ("550 invalid mailbox. Local mailbox is unavailable: account is full", False),
        ("550 spam message rejected", False),
        ("Status: 5.1.1\n550 max message size exceeded", False),
        ("553 Sender Policy Framework (SPF) fail\n550 User unknown", False),
        ("550 5.1.1 This account is currently suspended", False),
        ("550 invalid mailbox. Local mailbox is unavailable: account is disabled", False),
        ("550 mail-box not found", True),
        ("550 5.1.2 Host unknown", True),
        ("550 Unrouteable address", True),
        ("553 5.1.3 Bad recipient address syntax", True),
        ("550 Recipient address rejected: Domain not found", True),
        ("Status: 5.4.4\nHost or domain name not found. Name service error", True),
        ("550 5.4.310 DNS domain lad.example does not exist [InfoDomainNonexistent]", True),
        ("DNS type 'mx' lookup of lad.example responded with code NXDOMAIN", True),
        ("Status: 4.4.3\nHost or domain name not found: Host not found, try again", False),
        ("550 5.1.8 Sender address rejected: Domain not found", False),
        ("550 Unrouteable address\n550 Sender verify failed", False),
        ("550 5.7.1 Helo command rejected: Host not found", False),
        ("Status: 5.0.0", False),
        ("550 refused by 10.5.1.1", False),
        ("550 5.1.1 Sender address rejected: User unknown", False),
    ],
)
def test_only_a_missing_mailbox_is_gone(diagnosis: str, is_gone: bool) -> None:
    assert parse_report(DAEMON, diagnosis) == Bounce(OUR_ID, [ANNA_EMAIL] * is_gone)


@pytest.mark.parametrize(
    ("results", "is_gone"),
    [
        ("spf=fail; dkim=pass header.d=provider.example", True),
        ("spf=none; dkim=none", True),
        ("spf=fail; dkim=none", False),
        ("dkim=pass header.d=evil.org; dmarc=fail", False),
    ],
)
def test_forged_bounce_disables_no_address(results: str, is_gone: bool) -> None:
    headers = f"Authentication-Results: mx.example; {results}\nFrom: mailer-daemon@provider.example"
    assert parse_report(headers, "Status: 5.1.1") == Bounce(OUR_ID, [ANNA_EMAIL] * is_gone)


def test_punycode_domains_are_decoded() -> None:
    address = "info@xn--e1afmkfd.xn--p1ai"
    results = f"Authentication-Results: mx.example; spf=pass smtp.mailfrom={address}"
    email = parse(f"{results}\nFrom: {address}\n\nДа")
    assert (email.address, email.is_verified) == ("info@пример.рф", True)
    assert email.address in parse_report(DAEMON, f"{address}: no such user").gone_addresses


def test_html_keeps_struck_text_list_numbers_and_small_images() -> None:
    email = make_email("Взнос 50 30 за очно против")
    page = "Взнос <s>50</s> 30<ol start=3><li>за<ul><li>очно</ul><li>против</ol>"
    email.add_alternative(page, subtype="html")
    email.get_body().add_related(b"image", "image", "png", cid="<1>")
    email.add_attachment(b"%PDF", "application", "pdf")
    parsed = parse_email(bytes(email))
    assert parsed.text == "Взнос ~~50~~ 30\n3. за\nочно\n4. против"
    assert [name for name, _ in parsed.attachments] == ["file.pdf", "file.png"]


@pytest.mark.parametrize("cell", ["<td>{}</td>", "<td>\n<p>{}&nbsp;</p>\n</td>", "<td>{}<br>"])
def test_empty_cells_keep_their_columns(cell: str) -> None:
    rows = [("За", "Против", "Сумма"), ("", "X", ""), ("X", "", "12<br>500")]
    table = "".join(f"<tr>{''.join(map(cell.format, row))}</tr>" for row in rows)
    email = make_email("За Против Сумма\nX\nX 12 500")
    email.add_alternative(f"<table>{table}</table>", subtype="html")
    assert parse_email(bytes(email)).text == "За | Против | Сумма\n| X |\nX | | 12 / 500"


def test_tabs_become_cell_borders() -> None:
    email = make_email("Смета\t\tX\nОтчёт\tX\t")
    assert parse_email(bytes(email)).text == "Смета | | X\nОтчёт | X |"


def test_a_layout_table_keeps_its_paragraphs() -> None:
    assert parse("Content-Type: text/html\n\n<table><tr><td><p>Да<p>Нет").text == "Да\nНет"


@pytest.mark.parametrize(("text", "charset"), [("Буду очно", "cp1251"), ("Größe été", "latin-1")])
def test_text_labelled_as_latin_1_is_readable(text: str, charset: str) -> None:
    email = parse_email(b"Content-Type: text/plain; charset=iso-8859-1\n\n" + text.encode(charset))
    assert not isinstance(email, Bounce)
    assert email.text == text


def test_advice_in_a_bounce_does_not_hide_a_missing_mailbox() -> None:
    assert is_unknown_mailbox("550 5.1.10 RecipientNotFound. If you are on a blocklist, ask why")
