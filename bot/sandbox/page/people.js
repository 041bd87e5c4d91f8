// The sidebar: demo people, their chats and unread counts.

import { byId, icon, initials, make, post, reconcile, avatarTone } from "./dom.js";
import { ask, showError } from "./dialogs.js";
import { currentLanguage, translate } from "./i18n.js";
import { websiteUrl } from "./text.js";

export const chatUrl = (person, chat) => `/?person=${person}${chat && chat !== person ? `&chat=${chat}` : ""}`;

export function drawPeople({ people, person, chat, dialogs, openChat }) {
  const query = normalise(byId("search").value);
  const matches = people.filter((user) => normalise(`${user.name} ${user.note} ${user.username ?? ""}`).includes(query));
  const rows = matches.map((user) => {
    const version = JSON.stringify([user, currentLanguage(), user.id === person && [chat, dialogs]]);
    return { key: user.id, version, draw: () => row(user, { person, chat, dialogs, openChat }) };
  });
  const nobody = { key: "nobody", version: currentLanguage(), draw: () => make("li", { className: "nobody" }, translate("nobody")) };
  reconcile(byId("people"), rows.length ? rows : [nobody]);
  drawOtherUnread(people, person);
}

const normalise = (text) => text.toLowerCase().replaceAll("ё", "е").trim();

function drawOtherUnread(people, person) {
  const count = people.reduce((sum, user) => sum + (user.id === person ? 0 : user.unread), 0);
  byId("other-unread").hidden = count === 0;
  byId("other-unread").textContent = count;
}

function row(user, { person, chat, dialogs, openChat }) {
  const isSelected = user.id === person;
  const state = user.deactivated ? translate("gone") : user.blocked ? translate("blocked") : "";
  const groups = isSelected ? dialogs.filter((dialog) => dialog.kind !== "private") : [];
  return make("li", {},
    make("a", { href: chatUrl(user.id), "aria-current": isSelected && chat === user.id ? "page" : null, className: isSelected ? "here" : "", onclick: (e) => openChat(e, user.id, user.id) },
      make("span", { className: "avatar", data: { tone: avatarTone(user.id) }, "aria-hidden": "true" }, initials(user.name)),
      make("span", { className: "lines" },
        make("span", { className: "name", dir: "auto" }, user.name),
        make("span", { className: "note", dir: "auto" }, state || user.note || (user.username ? `@${user.username}` : String(user.id)))),
      unread(groups.length ? dialogs[0].unread : user.unread)),
    make("a", { className: "icon to-site", href: websiteUrl(user.id), target: "_blank", rel: "noopener", title: translate("own_site"), "aria-label": translate("own_site") }, icon("globe")),
    groups.length > 0 && make("ul", {}, groups.map((dialog) => make("li", {},
      make("a", { href: chatUrl(person, dialog.chat_id), "aria-current": chat === dialog.chat_id ? "page" : null, onclick: (e) => openChat(e, person, dialog.chat_id) },
        make("span", { className: "avatar small", data: { tone: avatarTone(dialog.chat_id) }, "aria-hidden": "true" }, initials(dialog.title)),
        make("span", { className: "name", dir: "auto" }, dialog.title),
        unread(dialog.unread))))));
}

function unread(count) {
  return count > 0 && make("span", { className: "unread" }, String(count), make("span", { className: "hidden" }, ` ${translate("unread")}`));
}

const pageLanguageFirst = (a, b) => (b.value === currentLanguage()) - (a.value === currentLanguage());

export async function newPerson(openChat) {
  const values = await ask({
    title: translate("new_person"), ok: translate("create"), fields: [
      { name: "first_name", label: translate("first_name"), required: true, maxlength: "64" },
      { name: "last_name", label: translate("last_name"), maxlength: "64" },
      { name: "username", label: translate("username"), pattern: "@?[A-Za-z][A-Za-z0-9_]{4,31}", maxlength: "33" },
      { name: "language_code", label: translate("language"), options: [{ value: "ru", text: "Русский" }, { value: "en", text: "English" }, { value: "de", text: "Deutsch" }].sort(pageLanguageFirst) },
    ],
  });
  if (values) await post("/people", values).then(({ id }) => openChat(null, id, id)).catch(showError);
}

// Resolves with the id of a new group that `person` owns, or null if cancelled.
export async function newGroup(people, person, { withBot = true } = {}) {
  const values = await ask({
    title: translate("new_group"), ok: translate("create"), fields: [
      { name: "title", label: translate("title"), required: true, maxlength: "128" },
      { name: "members", label: translate("people"), checkboxes: people.map((user) => ({ value: user.id, text: user.name })) },
    ],
  });
  if (!values) return null;
  const members = [...new Set([person, ...(values.members ?? [])])];
  return (await post("/groups", { title: values.title, members, with_bot: withBot })).id;
}

// Resolves with the id of one of the person's groups or of a new one, or null if cancelled.
export async function chooseGroup(people, person, dialogs) {
  const groups = dialogs.filter(({ kind }) => kind !== "private").map(({ chat_id: value, title: text }) => ({ value, text }));
  const options = [...groups, { value: 0, text: translate("new_group") }];
  const values = await ask({ title: translate("add_to_group"), ok: translate("add"), fields: [{ name: "chat", label: translate("group"), options }] });
  return values && (Number(values.chat) || newGroup(people, person, { withBot: false }));
}
