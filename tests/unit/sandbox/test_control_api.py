"""The control API that the sandbox page uses."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.sandbox.clock import SandboxClock
from tests.support.sandbox_api import chat_texts, get_chat, post_action
from tests.support.scripted_bot import ANNA, IVAN, MARIA, NOW, make_png


async def test_start_shows_the_reply_with_its_buttons(control_api):
    await post_action(control_api, f"/people/{IVAN}/start", payload="org42")
    view = await get_chat(control_api, IVAN)
    assert chat_texts(view) == ["/start org42", "Здравствуйте! Пароль: org42"]
    assert view["history"][1]["buttons"][0][0] == {"text": "Голосовать", "data": "vote"}
    assert view["person"]["started"] is True


async def test_people_are_listed_with_notes_and_unread_counts(control_api):
    await post_action(control_api, f"/people/{IVAN}/start")
    people = (await control_api.get("/sandbox/people")).json()["people"]
    assert [(p["id"], p["unread"]) for p in people] == [(ANNA, 0), (IVAN, 1), (MARIA, 0)]
    assert people[0]["note"] == "Организатор"
    await post_action(control_api, f"/people/{IVAN}/read")
    assert (await control_api.get("/sandbox/people")).json()["people"][1]["unread"] == 0


async def test_callback_answer_is_available_by_query_id(control_api):
    await post_action(control_api, f"/people/{IVAN}/start")
    message = (await get_chat(control_api, IVAN))["history"][1]["message_id"]
    unanswered = await post_action(
        control_api, f"/people/{IVAN}/press", message_id=message, data="silent"
    )
    answer_url = f"/sandbox/people/{IVAN}/answers/{unanswered['query_id']}"
    assert (await control_api.get(answer_url)).json() == {"answer": None}
    query = await post_action(control_api, f"/people/{IVAN}/press", message_id=message, data="help")
    response = (await control_api.get(f"/sandbox/people/{IVAN}/answers/{query['query_id']}")).json()
    assert response["answer"]["text"] == "Обратитесь к организатору."
    assert response["answer"]["show_alert"] is True


async def test_person_and_group_can_be_created(control_api):
    person = await post_action(
        control_api, "/people", first_name=" Олег ", username="@oleg_v", language_code="en"
    )
    group = await post_action(
        control_api, "/groups", title="Правление", members=[IVAN, person["id"]]
    )
    await post_action(control_api, f"/people/{IVAN}/say", text="добрый день", chat=group["id"])
    view = await get_chat(control_api, int(person["id"]), int(group["id"]))
    assert chat_texts(view) == ["добрый день"]
    assert view["members"] == ["Иван Ким", "Олег"]
    assert [d["unread"] for d in view["dialogs"]] == [0, 1]


async def test_group_is_hidden_from_non_members(control_api):
    group = await post_action(control_api, "/groups", title="Правление", members=[IVAN])
    response = await control_api.get(f"/sandbox/people/{MARIA}", params={"chat": group["id"]})
    assert response.status_code == 404


async def test_person_can_edit_messages_and_send_contacts_and_stickers(control_api):
    sent = await post_action(control_api, f"/people/{IVAN}/say", text="првет")
    await post_action(
        control_api, f"/people/{IVAN}/edit", message_id=sent["message_id"], text="привет"
    )
    await post_action(control_api, f"/people/{IVAN}/contact", phone="+73830000001", of=MARIA)
    await post_action(control_api, f"/people/{IVAN}/sticker")
    view = await get_chat(control_api, IVAN)
    assert "привет" in chat_texts(view)
    assert "Эхо: получено: contact" in chat_texts(view)
    assert "Эхо: получено: sticker" in chat_texts(view)
    assert next(m for m in view["history"] if m["kind"] == "contact")["contact"]["user_id"] == MARIA


async def test_history_limit_returns_the_latest_messages(control_api):
    for number in range(5):
        await post_action(control_api, f"/people/{IVAN}/say", text=str(number))
    view = (await control_api.get(f"/sandbox/people/{IVAN}", params={"limit": 3})).json()
    assert view["earlier"] == 7
    assert chat_texts(view) == ["Эхо: 3", "4", "Эхо: 4"]


async def test_document_is_served_as_a_named_attachment(control_api):
    malicious_html = b"<script>alert(1)</script>"
    form = {"file": ("Устав «Вече».html", malicious_html, "text/html")}
    sent = await control_api.post(
        f"/sandbox/people/{IVAN}/file", files=form, data={"caption": "вот он", "as_photo": "no"}
    )
    assert sent.is_success
    message = (await get_chat(control_api, IVAN))["history"][0]
    assert message["text"] == "вот он"
    download = await control_api.get(f"/sandbox/files/{message['document']['file_id']}")
    assert download.content == malicious_html
    assert download.headers["content-type"] == "application/octet-stream"
    assert download.headers["x-content-type-options"] == "nosniff"
    assert download.headers["content-disposition"].startswith("attachment; filename*=UTF-8''%D0%A3")


async def test_png_is_served_inline_and_svg_as_an_attachment(control_api):
    await control_api.post(
        f"/sandbox/people/{IVAN}/file",
        files={"file": ("a.png", make_png(), "image/png")},
        data={"as_photo": "yes"},
    )
    await control_api.post(
        f"/sandbox/people/{IVAN}/file",
        files={"file": ("a.svg", b"<svg/>", "image/svg+xml")},
        data={"as_photo": "yes"},
    )
    photos = [
        m["photo"][-1] for m in (await get_chat(control_api, IVAN))["history"] if "photo" in m
    ]
    png_response, svg_response = [
        await control_api.get(f"/sandbox/files/{p['file_id']}") for p in photos
    ]
    assert png_response.headers["content-type"] == "image/png"
    assert png_response.headers["content-disposition"].startswith("inline")
    assert svg_response.headers["content-disposition"].startswith("attachment")


@pytest.mark.parametrize(
    ("path", "fields", "status"),
    [
        ("/people/999/say", {"text": "кто здесь"}, 404),
        (f"/people/{IVAN}/fly", {}, 404),
        (f"/people/{IVAN}/say", {"text": "", "chat": None}, 400),
        (f"/people/{IVAN}/say", {"text": ["список"]}, 400),
        (f"/people/{IVAN}/say", {"text": "в чужой чат", "chat": MARIA}, 404),
        (f"/people/{IVAN}/press", {"message_id": "1", "data": "x"}, 400),
        (f"/people/{IVAN}/press", {"message_id": True, "data": "x"}, 400),
        ("/groups", {"title": "пусто", "members": []}, 400),
        ("/groups", {"title": "чужие", "members": [999]}, 404),
        ("/people", {"last_name": "без имени"}, 400),
        ("/faults", {"kind": "earthquake"}, 400),
        ("/clock", {"seconds": -3600}, 400),
        ("/clock", {"seconds": 10**30}, 400),
        ("/nowhere", {}, 404),
    ],
)
async def test_invalid_request_returns_an_error_message(control_api, path, fields, status):
    response = await control_api.post(f"/sandbox{path}", json=fields)
    assert response.status_code == status
    assert response.json()["error"]


@pytest.mark.parametrize("body", [b"[]", b"null", b"{", b"\xff", b""])
async def test_body_must_be_a_json_object(control_api, body):
    response = await control_api.post(
        f"/sandbox/people/{IVAN}/say", content=body, headers={"Content-Type": "application/json"}
    )
    assert response.status_code == 400


async def test_advancing_the_clock_returns_the_time_and_offset(control_api, demo):
    before = (await control_api.get("/sandbox/clock")).json()
    assert before == {"now": "2026-07-05T03:00:00+00:00", "offset": 0}
    after = await post_action(control_api, "/clock", seconds=86_400)
    assert after == {"now": "2026-07-06T03:00:00+00:00", "offset": 86_400}
    assert demo.telegram.now() == NOW + timedelta(days=1)


def test_clock_notifies_listeners_and_only_moves_forward():
    offsets: list[timedelta] = []
    clock = SandboxClock(real=lambda: NOW, offset=timedelta(hours=1))
    clock.listeners.append(lambda: offsets.append(clock.offset))
    clock.advance(timedelta(hours=2))
    with pytest.raises(ValueError, match="forward only"):
        clock.advance(timedelta(hours=-1))
    assert offsets == [timedelta(hours=3)]
    assert clock.now() == NOW + timedelta(hours=3)


async def test_injected_fault_fails_one_call_and_can_be_cleared(control_api, demo):
    injected = await post_action(
        control_api, "/faults", kind="429", method="sendMessage", retry_after=7, times=1
    )
    assert injected["faults"][0]["retry_after"] == 7
    await post_action(control_api, f"/people/{IVAN}/say", text="раз")
    await post_action(control_api, f"/people/{IVAN}/say", text="два")
    assert chat_texts(await get_chat(control_api, IVAN)) == ["раз", "два", "Эхо: два"]
    await post_action(control_api, "/faults", kind="500")
    assert (await post_action(control_api, "/faults/clear"))["faults"] == []
    await post_action(control_api, "/pacing", on=True)
    assert demo.telegram.rate_limits.enabled is True


async def test_log_returns_only_calls_after_the_given_number(control_api):
    await post_action(control_api, f"/people/{IVAN}/say", text="раз")
    calls = (await control_api.get("/sandbox/log")).json()["calls"]
    assert calls[-1]["method"] == "sendMessage"
    assert calls[-1]["params"]["text"] == "Эхо: раз"
    later = await control_api.get("/sandbox/log", params={"after": calls[-1]["number"]})
    assert later.json() == {"calls": []}


async def test_transcript_has_local_times_names_edits_and_buttons(control_api):
    await post_action(control_api, f"/people/{IVAN}/start")
    sent = await post_action(control_api, f"/people/{IVAN}/say", text="ой")
    await post_action(
        control_api, f"/people/{IVAN}/edit", message_id=sent["message_id"], text="привет"
    )
    response = await control_api.get(f"/sandbox/people/{IVAN}/transcript")
    assert response.headers["content-disposition"] == 'attachment; filename="chat-1002.txt"'
    assert response.text == (
        "2026-07-05 10:00  Иван Ким: /start\n"
        "2026-07-05 10:00  Вече: Здравствуйте! Пароль: нет\n"
        "    [Голосовать] [Помощь]\n"
        "    [Файлы] [Молчать]\n"
        "2026-07-05 10:00  Иван Ким, edited: привет\n"
        "2026-07-05 10:00  Вече: Эхо: ой\n"
    )
