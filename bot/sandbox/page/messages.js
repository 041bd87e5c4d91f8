// The message list. Only changed messages are redrawn.

import { byId, icon, make, reconcile } from "./dom.js";
import { renderEntities, link } from "./text.js";
import { currentLanguage, day, size, time, translate } from "./i18n.js";

const BOTTOM_THRESHOLD_PX = 80;
let isAtBottom = true;
let position = 0;
let pinnedAfter = null;

// Keep in view the first message after this id, until the user does anything.
export function pinMessageAfter(id) {
  pinnedAfter = id;
}

// Stay scrolled to the bottom when the content or the viewport changes size.
// Scroll events can arrive after the chat has grown, so only scrolling up leaves the bottom.
export function initScroll() {
  const scroll = byId("scroll");
  const onScroll = () => {
    const isNear = scroll.scrollHeight - scroll.scrollTop - scroll.clientHeight < BOTTOM_THRESHOLD_PX;
    isAtBottom = isNear || (isAtBottom && scroll.scrollTop >= position);
    position = scroll.scrollTop;
    byId("to-end").hidden = isAtBottom;
  };
  const observer = new ResizeObserver(() => (isAtBottom ? scrollToBottom() : onScroll()));
  for (const element of [scroll, byId("messages")]) observer.observe(element);
  scroll.addEventListener("scroll", onScroll, { passive: true });
  for (const type of ["pointerdown", "wheel", "keydown", "popstate"]) window.addEventListener(type, () => pinMessageAfter(null), { passive: true });
  byId("to-end").addEventListener("click", scrollToBottom);
}

export function scrollToBottom() {
  isAtBottom = true;
  byId("scroll").scrollTop = byId("scroll").scrollHeight;
  if (pinnedAfter) [...byId("messages").children].find(({ dataset }) => Number(dataset.id) > pinnedAfter)?.scrollIntoView();
  position = byId("scroll").scrollTop;
}

export function drawMessages(view, handlers) {
  const scroll = byId("scroll");
  const below = scroll.scrollHeight - scroll.scrollTop;
  reconcile(byId("messages"), withDays(view.history).map((entry) => item(entry, view, handlers)));
  markWaitingButtons(handlers);
  byId("earlier").hidden = view.earlier === 0;
  if (handlers.jump) scrollToBottom();
  else if (handlers.preserveScroll) scroll.scrollTop = scroll.scrollHeight - below;
}

// The buttons stay the same elements: a click is lost if its button is replaced while the mouse is down.
function markWaitingButtons(handlers) {
  for (const button of byId("messages").querySelectorAll("button.key")) {
    const messageId = Number(button.closest("li").dataset.id);
    if (handlers.waiting(messageId) === button.dataset.place) button.setAttribute("aria-busy", "true");
    else button.removeAttribute("aria-busy");
  }
}

function withDays(history) {
  const items = [];
  let last = "";
  for (const message of history) {
    const date = day(new Date(message.date * 1000));
    if (date !== last) items.push({ date });
    last = date;
    items.push({ message });
  }
  return items;
}

function item({ date, message }, view, handlers) {
  if (!message) return { key: date, version: date, draw: () => make("li", { className: "day" }, make("span", {}, date)) };
  const version = JSON.stringify([message, view.person.id, currentLanguage(), repliedTo(message, view)?.text]);
  return { key: message.message_id, version, draw: () => drawMessage(message, view, handlers) };
}

const repliedTo = (message, view) => message.reply_to && view.history.find((entry) => entry.message_id === message.reply_to);

function drawMessage(message, view, handlers) {
  const isOwn = message.from.id === view.person.id;
  const classes = [isOwn ? "own" : "theirs", message.deleted && "deleted"].filter(Boolean).join(" ");
  const text = message.text && make("div", { className: "text", dir: "auto" }, renderEntities(message.text, message.entities, handlers));
  return make("li", { className: classes, data: { id: message.message_id } },
    make("div", { className: "line" },
      make("div", { className: message.photo ? "bubble with-photo" : "bubble" },
        view.chat.kind !== "private" && !isOwn && make("div", { className: "sender", dir: "auto" }, message.from.name),
        message.forward_origin && make("div", { className: "sender", dir: "auto" }, `${translate("forwarded")} ${message.forward_origin.sender_user_name ?? ""}`),
        quote(repliedTo(message, view)),
        content(message),
        text,
        meta(message)),
      !message.deleted && tools(message, isOwn, handlers)),
    !message.deleted && message.buttons.length > 0 && rows(message, handlers));
}

function quote(original) {
  return original && make("div", { className: "quote" },
    make("b", { dir: "auto" }, original.from.name), make("span", { dir: "auto" }, original.text || translate(original.kind)));
}

function meta(message) {
  const isEdited = message.edited > 0 && !(message.from.is_bot && message.buttons.length > 0);
  const date = new Date(message.date * 1000);
  return make("span", { className: "meta" },
    message.deleted && make("span", { className: "mark" }, translate("deleted")),
    isEdited && make("span", { className: "mark" }, translate("edited")),
    message.is_silent && make("span", { className: "silent", role: "img", "aria-label": translate("silent"), title: translate("silent") }, icon("muted")),
    make("time", { datetime: date.toISOString() }, time(date)));
}

function tools(message, isOwn, handlers) {
  const canEdit = isOwn && message.text && !message.contact && !message.forward_origin;
  return make("span", { className: "tools" },
    make("button", { type: "button", className: "icon", "aria-label": translate("reply"), title: translate("reply"), onclick: () => handlers.reply(message) }, icon("reply")),
    message.text && make("button", { type: "button", className: "icon", "aria-label": translate("forward"), title: translate("forward"), onclick: () => handlers.forward(message) }, icon("forward")),
    canEdit && make("button", { type: "button", className: "icon", "aria-label": translate("edit"), title: translate("edit"), onclick: () => handlers.edit(message) }, icon("edit")));
}

function rows(message, handlers) {
  return make("div", { className: "rows" }, message.buttons.map((row, line) => make("div", {}, row.map((button, position) => {
    const className = `key ${button.style ?? ""}`.trim();
    if (button.url) return link(button.url, [make("span", {}, button.text), icon("out")], { ...handlers, className });
    const place = `${line}:${position}`;
    const onclick = () => handlers.press(message, button.data, place);
    return make("button", { type: "button", className, data: { place }, onclick }, make("span", {}, button.text));
  }))));
}

function content(message) {
  if (message.photo) return photo(message.photo.at(-1));
  if (message.document) return documentCard(message.document);
  if (message.rich_message) return make("div", { className: "text", dir: "auto" }, richLines(message.rich_message).join("\n"));
  if (message.contact) return card("person", `${message.contact.first_name} ${message.contact.last_name ?? ""}`, message.contact.phone_number);
  if (message.sticker) return make("div", { className: "sticker" }, message.sticker.emoji ?? translate("sticker"));
  if (message.location) return card("out", translate("location"), `${message.location.latitude}, ${message.location.longitude}`);
  return message.kind === "text" ? null : card("file", translate(message.kind), "");
}

// A rich message is drawn as plain lines, with the numbers of its lists and the cells of its tables.
function richLines(block) {
  const lines = [richText(block.summary ?? block.text)];
  for (const child of [...(block.blocks ?? []), ...(block.items ?? [])]) lines.push(...richLines(child));
  for (const row of block.cells ?? []) lines.push(row.map(richText).join(" | "));
  const filled = lines.filter(Boolean);
  if (block.label) filled[0] = `${block.label} ${filled[0] ?? ""}`;
  return filled;
}

function richText(value) {
  if (Array.isArray(value)) return value.map(richText).join("");
  if (value && typeof value === "object") return richText(value.text ?? value.alternative_text);
  return value ?? "";
}

function photo({ file_id: id, width, height }) {
  const href = `/sandbox/files/${encodeURIComponent(id)}`;
  return make("a", { href, target: "_blank", rel: "noopener", className: "photo" },
    make("img", { src: href, alt: translate("photo"), width: String(width), height: String(height), loading: "lazy" }));
}

function documentCard({ file_id: id, file_name: name, file_size: bytes }) {
  return make("a", { href: `/sandbox/files/${encodeURIComponent(id)}`, download: name ?? "", className: "card" },
    icon("file"), make("span", {}, make("b", { dir: "auto" }, name ?? translate("file")), make("small", {}, size(bytes ?? 0))));
}

const card = (picture, title, more) => make("div", { className: "card" },
  icon(picture), make("span", {}, make("b", { dir: "auto" }, title), make("small", {}, more)));
