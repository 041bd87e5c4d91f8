// The message input, command menu and attachments.

import { byId, make } from "./dom.js";
import { ask, showError, toast } from "./dialogs.js";
import { translate } from "./i18n.js";

const MAX_FILE_BYTES = 20 * 1024 * 1024;
let context = null;
let actions;
let getState;

export function initComposer(chatActions, stateGetter) {
  [actions, getState] = [chatActions, stateGetter];
  byId("composer").addEventListener("submit", send);
  byId("text").addEventListener("keydown", onKeyDown);
  byId("text").addEventListener("input", () => { resizeInput(); suggestCommands(); });
  byId("text").addEventListener("paste", ({ clipboardData }) => confirmUpload(clipboardData.files[0]));
  byId("open-menu").addEventListener("click", () => toggle("open-menu", commandItems(getState().commands)));
  byId("attach").addEventListener("click", () => toggle("attach", attachItems()));
  byId("picked").addEventListener("change", ({ target }) => { confirmUpload(target.files[0], target.dataset.kind === "photo"); target.value = ""; });
  byId("context").querySelector("button").addEventListener("click", () => setContext(null));
  byId("popup").addEventListener("keydown", onPopupKeyDown);
  document.addEventListener("click", ({ target }) => { if (!target.closest("#popup, #open-menu, #attach, #text")) closePopup(); });
  byId("chat").addEventListener("dragover", (event) => event.preventDefault());
  byId("chat").addEventListener("drop", (event) => { event.preventDefault(); confirmUpload(event.dataTransfer.files[0]); });
}

export function drawComposer(view) {
  const { person, chat } = view;
  const needsStart = chat.kind === "private" && (!person.started || person.blocked || getState().payload !== null);
  byId("bar").hidden = !needsStart && !person.deactivated;
  byId("composer").hidden = !byId("bar").hidden;
  byId("attach").hidden = chat.kind !== "private";
  byId("open-menu").hidden = chat.kind !== "private" && !view.commands.length;
  byId("start").disabled = person.deactivated;
  byId("start").textContent = translate(person.deactivated ? "gone" : person.blocked ? "restart" : getState().payload ? "start_with" : "start");
  byId("text").placeholder = translate("message");
}

// Make the next text a reply or an edit; null makes it a new message.
export function setContext(next) {
  context = next;
  byId("context").hidden = !next;
  byId("context").firstElementChild.textContent = next ? `${translate(next.kind)}: ${next.message.text || translate(next.message.kind)}` : "";
  if (next) setInput(next.kind === "edit" ? withTypedLinks(next.message) : byId("text").value);
  else if (byId("text").value) resizeInput();
}

// The input is plain text, in which "[word](URL)" stands for a link under a word.
function withTypedLinks({ text, entities }) {
  let typed = text;
  for (const { offset, length, url } of entities.filter(({ type }) => type === "text_link").reverse()) {
    typed = `${typed.slice(0, offset)}[${typed.slice(offset, offset + length)}](${url})${typed.slice(offset + length)}`;
  }
  return typed;
}

async function insertLink() {
  const { value, selectionStart: start, selectionEnd: end } = byId("text");
  const words = { name: "words", label: translate("link_words"), required: true, value: value.slice(start, end) };
  const address = { name: "url", label: translate("link_address"), type: "url", required: true };
  const values = await ask({ title: translate("link_under_word"), fields: [words, address] });
  if (values) setInput(`${value.slice(0, start)}[${values.words}](${values.url})${value.slice(end)}`);
}

// Without a message of the sandbox, it asks what somebody outside it has written.
export async function forward(message) {
  if (message) return actions.forward(withTypedLinks(message), message.forward_origin?.sender_user_name ?? message.from.name);
  const author = { name: "author", label: translate("author"), required: true };
  const text = { name: "text", label: translate("message"), required: true, value: byId("text").value, isMultiline: true };
  const values = await ask({ title: translate("forward_message"), ok: translate("send"), fields: [author, text] });
  if (!values) return null;
  setInput("");
  return actions.forward(values.text, values.author);
}

function setInput(text) {
  byId("text").value = text;
  byId("text").focus();
  resizeInput();
}

function resizeInput() {
  byId("text").style.height = "auto";
  byId("text").style.height = `${byId("text").scrollHeight}px`;
}

function send(event) {
  event.preventDefault();
  const text = byId("text").value.trim();
  if (!text) return;
  const message = context?.message.message_id;
  const sent = context?.kind === "edit" ? actions.edit(message, text) : actions.say(text, context ? message : null);
  sent.catch((error) => restoreInput(text, error));
  byId("text").value = "";
  setContext(null);
  closePopup();
  resizeInput();
}

// Put unsent text back into the input.
function restoreInput(text, error) {
  showError(error);
  if (!byId("text").value) setInput(text);
}

function onKeyDown(event) {
  if (event.key === "Enter" && !event.shiftKey && !event.isComposing) send(event);
  else if (event.key === "Escape") { closePopup(); setContext(null); }
  else if (event.key === "ArrowUp" && !byId("popup").hidden) { event.preventDefault(); byId("popup").querySelector("li:last-child button")?.focus(); }
  else if (event.key === "ArrowUp" && !byId("text").value) editLast(event);
}

function editLast(event) {
  const { history, person } = getState();
  const last = history.findLast((item) => item.from.id === person.id && item.text && !item.deleted && !item.forward_origin);
  if (!last) return;
  event.preventDefault();
  setContext({ kind: "edit", message: last });
}

function suggestCommands() {
  const text = byId("text").value;
  const matches = /^\/\w*$/.test(text) ? getState().commands.filter(({ command }) => `/${command}`.startsWith(text)) : [];
  if (matches.length) openPopup(commandItems(matches));
  else closePopup();
}

const commandItems = (commands) => commands.map(({ command, description }) => ({
  label: [make("b", {}, `/${command}`), make("span", {}, description)], act: () => { setInput(""); actions.say(`/${command}`, null).catch(showError); },
}));

function attachItems() {
  const pick = (kind) => () => {
    byId("picked").dataset.kind = kind;
    byId("picked").accept = kind === "photo" ? "image/png,image/jpeg,image/gif,image/webp" : "";
    byId("picked").click();
  };
  const entries = [
    ["photo", pick("photo")], ["file", pick("file")], ["link_under_word", insertLink], ["forward_message", () => forward(null)],
    ["own_contact", () => shareContact()], ["other_contact", otherContact],
    ["sticker", () => actions.act("sticker")], ["voice", () => actions.act("voice")], ["location", () => actions.act("location")],
  ];
  return entries.map(([key, act]) => ({ label: [make("span", {}, translate(key))], act }));
}

function toggle(opener, items) {
  const isOpen = !byId("popup").hidden && byId(opener).getAttribute("aria-expanded") === "true";
  closePopup();
  if (!items.length) toast(translate("no_commands"));
  else if (!isOpen) openPopup(items, opener);
}

function openPopup(items, opener) {
  byId("popup").replaceChildren(...items.map(({ label, act }) => make("li", { role: "none" },
    make("button", { type: "button", role: "menuitem", onclick: () => { closePopup(); act(); } }, label))));
  byId("popup").hidden = false;
  if (!opener) return;
  byId(opener).setAttribute("aria-expanded", "true");
  byId("popup").querySelector("button").focus();
}

function closePopup() {
  byId("popup").hidden = true;
  for (const opener of ["open-menu", "attach"]) byId(opener).setAttribute("aria-expanded", "false");
}

function onPopupKeyDown(event) {
  const buttons = [...byId("popup").querySelectorAll("button")];
  const place = buttons.indexOf(document.activeElement);
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step) { event.preventDefault(); buttons.at((place + step) % buttons.length).focus(); }
  if (event.key === "Escape") { closePopup(); byId("text").focus(); }
}

async function shareContact() {
  const phone = { name: "phone", label: translate("phone"), type: "tel", required: true, value: fakePhone(getState().person.id) };
  const values = await ask({ title: translate("share_title"), text: translate("share_text"), ok: translate("share"), fields: [phone] });
  if (values) actions.act("contact", { phone: values.phone });
}

async function otherContact() {
  const others = getState().people.filter((item) => item.id !== getState().person.id);
  if (!others.length) return;
  const owner = { name: "of", label: translate("whose"), options: others.map((item) => ({ value: item.id, text: item.name })) };
  const values = await ask({ title: translate("other_contact"), ok: translate("share"), fields: [owner] });
  if (values) actions.act("contact", { phone: fakePhone(Number(values.of)), of: Number(values.of) });
}

// Uses an unassigned number range.
const fakePhone = (id) => `+7383000${String(Math.abs(id) % 10000).padStart(4, "0")}`;

async function confirmUpload(file, asPhoto = file?.type.startsWith("image/")) {
  if (!file || getState().chat.kind !== "private") return;
  if (file.size > MAX_FILE_BYTES) { toast(translate("too_large")); return; }
  const caption = { name: "caption", label: translate("caption"), maxlength: "1024", value: byId("text").value };
  const values = await ask({ title: translate("send_file"), text: file.name, ok: translate("send"), fields: [caption] });
  if (!values) return;
  setInput("");
  actions.sendFile(file, { caption: values.caption, as_photo: asPhoto ? "yes" : "no" });
}
