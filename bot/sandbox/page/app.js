// Entry point of the chat page: state, navigation and rendering.

import { byId, get, initials, post, avatarTone, upload } from "./dom.js";
import { alert, ask, showError, toast } from "./dialogs.js";
import { drawComposer, forward, setContext, initComposer } from "./composer.js";
import { drawDrawer, drawPersonSection, refreshDrawer, initDrawer } from "./drawer.js";
import { drawGuide, drawTip } from "./guide.js";
import { drawMessages, initScroll, pinMessageAfter } from "./messages.js";
import { listen } from "./events.js";
import { chatUrl, chooseGroup, drawPeople, newGroup, newPerson } from "./people.js";
import { botLinkParams, personOrigin, websiteUrl } from "./text.js";
import { currentLanguage, setLanguage, setZone, translate } from "./i18n.js";

const PAGE_SIZE = 100;
const TYPING_DURATION_MS = 5000;
const PROGRESS_INTERVAL_MS = 500;
const state = { people: [], demo: { guide: [], ready: true }, hint: null, bot: { name: "", username: "" }, view: null, chat: null, payload: null, limit: PAGE_SIZE, presses: new Map(), typing: 0 };
let running = null;
let isStale = false;

const path = (rest) => `/people/${state.view.person.id}/${rest}`;
const act = (name, body = {}) => refreshAfter(post(path(name), body)).catch(showError);
const refreshAfter = (request) => request.then(() => { state.jump = true; }).then(refresh);
const inChat = () => ({ chat: state.view.chat.id });
const actions = {
  act,
  say: (text, replyTo) => refreshAfter(post(path("say"), { text, reply_to: replyTo, ...inChat() })),
  edit: (id, text) => refreshAfter(post(path("edit"), { message_id: id, text, ...inChat() })),
  forward: (text, author) => act("forward", { text, author }).then(() => openChat(null, state.view.person.id)),
  sendFile: (file, fields) => refreshAfter(upload(path("file"), file, fields)).catch(showError),
};
const handlers = () => ({
  bot: state.bot.username,
  person: state.view.person.id,
  jump: state.jump,
  preserveScroll: state.preserveScroll,
  open: openLink,
  say: (text) => actions.say(text, null).catch(showError),
  reply: (message) => setContext({ kind: "reply", message }),
  edit: (message) => setContext({ kind: "edit", message }),
  forward,
  press,
  waiting: (messageId) => [...state.presses.values()].find((pending) => pending.message === messageId)?.place,
});

// Follow a link to the bot: offer Start in the private chat, or add the bot to a group.
function openLink(url) {
  const params = botLinkParams(url, state.bot.username);
  if (params.has("startgroup")) addToGroup(url).catch(showError);
  else if (params.has("startchannel")) toast(translate("no_channels"));
  else {
    navigate(null, chatUrl(state.view.person.id));
    state.payload = params.get("start") ?? "";
  }
}

async function addToGroup(url) {
  const { person, dialogs } = state.view;
  const chat = await chooseGroup(state.people, person.id, dialogs);
  if (!chat) return;
  await post(path("link"), { url, chat });
  openChat(null, person.id, chat);
}

async function addGroup() {
  const person = state.person ?? state.people[0].id;
  const chat = await newGroup(state.people, person);
  if (chat) openChat(null, person, chat);
}

async function start() {
  const { person } = state.view;
  if (person.blocked) await post(path("unblock")).catch(showError);
  const payload = state.payload ?? "";
  state.payload = null;
  await act("start", { payload });
  byId("text").focus();
}

async function press(message, data, place) {
  const { query_id: query } = await post(path("press"), { message_id: message.message_id, data, quick: true, ...inChat() }).catch((error) => { showError(error); return {}; });
  if (!query) return;
  state.presses.set(query, { message: message.message_id, place, person: state.view.person.id });
  draw();
  collectAnswers();
}

// Show callback answers, as a toast or an alert, only in the tab that pressed the button.
async function collectAnswers() {
  for (const [query, { person }] of [...state.presses]) {
    const { answer } = await get(`/people/${person}/answers/${query}`).catch(() => ({ answer: {} }));
    if (!answer || !state.presses.delete(query)) continue;
    if (answer.text && answer.show_alert) alert(state.bot.name, answer.text);
    else if (answer.text) toast(answer.text);
    if (answer.url && person === state.view?.person.id) openLink(answer.url);
  }
  draw();
}

const openChat = (event, person, chat) => navigate(event, chatUrl(person, chat));

function followHint(name) {
  post(`/hints/${name}`).then(({ person, chat }) => navigate(null, `${chatUrl(person, chat)}&hint=${name}`)).catch(showError);
}

// Open the chat of the member who hears of a job. A ballot's result needs its deadline to pass.
async function showOutcome(name) {
  if (name === "vote" && !await ask({ title: translate("close_ballot"), text: translate("close_ballot_text") })) return;
  post(`/hints/${name}/outcome`).then(({ person, after }) => {
    pinMessageAfter(after);
    openChat(null, person);
  }).catch(showError);
}

function switchDemo(language) {
  chooseLanguage(language);
  post(`/language/${language}`).catch(showError);
}

function navigate(event, url) {
  if (event && (event.ctrlKey || event.metaKey || event.shiftKey || event.button)) return;
  event?.preventDefault();
  history.pushState(null, "", url);
  applyUrl();
}

// The URL selects the person and the chat; `start` is a deep link's payload.
function applyUrl() {
  const params = new URLSearchParams(location.search);
  state.person = Number(params.get("person")) || null;
  state.chat = Number(params.get("chat")) || null;
  state.payload = params.get("start");
  state.hint = params.get("hint");
  Object.assign(state, { limit: PAGE_SIZE, jump: true, typing: 0 });
  byId("app").dataset.side = "chat";
  setContext(null);
  return refresh();
}

// Runs one load at a time. Calls made during a load cause one more load after it.
function refresh() {
  isStale = true;
  running ??= loadWhileStale();
  return running;
}

async function loadWhileStale() {
  while (isStale) {
    isStale = false;
    await load().catch(showError);
    if (!state.demo.ready) await new Promise((resolve) => { setTimeout(resolve, PROGRESS_INTERVAL_MS); });
  }
  running = null;
}

async function load() {
  const { person } = state;
  const [{ bot, people, demo, zone }, view] = await Promise.all([get("/people"), state.person === null ? null : fetchView()]);
  if (person !== state.person) return;
  Object.assign(state, { bot, people, demo, view });
  setZone(zone);
  if (!demo.ready) { draw(); return; }
  if (view === null) [state.person, state.chat] = [demo.guide.length ? null : people[0]?.id ?? null, null];
  if (view === null && state.person !== null) { isStale = true; return; }
  draw();
  if (view === null) return;
  if (document.visibilityState === "visible") await markRead();
}

// Resolves with the selected person's view, or null if there is no such person.
function fetchView() {
  const query = new URLSearchParams({ limit: state.limit, ...(state.chat ? { chat: state.chat } : {}) });
  return get(`/people/${state.person}?${query}`).catch((error) => {
    if (error.status !== 404) throw error;
    if (!state.chat) return null;
    state.chat = null;
    return fetchView();
  });
}

async function markRead() {
  const here = state.view.dialogs.find((dialog) => dialog.chat_id === state.view.chat.id);
  if (here?.unread) await post(path("read"), inChat());
}

const drawSide = () => drawPeople({ people: state.people, person: state.view?.person.id, chat: state.view?.chat.id, dialogs: state.view?.dialogs ?? [], openChat });

function draw() {
  const { view } = state;
  if (!state.demo.ready || (state.person === null && state.bot.name)) { drawStartPage(); return; }
  if (!view || view.person.id !== state.person) return;
  drawSide();
  byId("guide").hidden = true;
  byId("scroll").hidden = false;
  const isGroup = view.chat.kind !== "private";
  document.title = `${view.person.unread ? `(${view.person.unread}) ` : ""}${view.person.name} · ${view.chat.title || state.bot.name}`;
  byId("avatar").hidden = isGroup;
  byId("group-avatar").hidden = !isGroup;
  byId("group-avatar").textContent = initials(view.chat.title);
  byId("group-avatar").dataset.tone = avatarTone(view.chat.id);
  byId("title").textContent = view.chat.title || state.bot.name;
  drawChannelLinks(view.person.id);
  drawTip({ ...state, showOutcome });
  drawStatus();
  byId("empty").hidden = view.history.length > 0;
  byId("empty").querySelector("p").textContent = isGroup ? translate("empty_group") : view.description || translate("empty");
  drawMessages(view, handlers());
  drawComposer(view);
  drawPersonSection();
  state.jump = state.preserveScroll = false;
}

// Shown until a person is selected.
function drawStartPage() {
  drawSide();
  if (state.demo.ready && !state.demo.guide.length) byId("app").dataset.side = "people";
  document.title = `${translate("sandbox")} · ${state.bot.name}`;
  [byId("title").textContent, byId("status").textContent] = [state.bot.name, translate("demo")];
  for (const id of ["scroll", "bar", "composer", "group-avatar", "tip", "own-mail", "own-site", "to-end"]) byId(id).hidden = true;
  for (const id of ["guide", "avatar"]) byId(id).hidden = false;
  drawGuide({ ...state, followHint, showOutcome, switchDemo });
}

// Links to the website as this person, and to their mailbox.
function drawChannelLinks(person) {
  byId("own-site").href = websiteUrl(person);
  byId("own-site").hidden = false;
  byId("own-mail").href = `${personOrigin(person)}/mailbox`;
  byId("own-mail").hidden = false;
}

function drawStatus() {
  const { view } = state;
  if (!view) return;
  const people = view.chat.kind === "private" ? `${translate("bot")} ${view.person.name}` : `${translate("you")} ${view.person.name} · ${translate("members")}` + [...view.members, state.bot.name].join(", ");
  byId("status").textContent = Date.now() < state.typing ? translate("typing") : people;
}

function onChanges(changes) {
  const kinds = new Set(changes.map(({ kind }) => kind));
  if (kinds.has("reset")) { state.presses.clear(); drawDrawer(); applyUrl(); return; }
  const here = changes.filter(({ chat_id: chat }) => chat === state.view?.chat.id);
  if (here.some(({ kind }) => kind === "message")) state.typing = 0;
  if (here.some(({ kind }) => kind === "typing")) {
    state.typing = Date.now() + TYPING_DURATION_MS;
    drawStatus();
    setTimeout(drawStatus, TYPING_DURATION_MS);
  }
  if (kinds.has("alert") && state.presses.size) collectAnswers();
  refreshDrawer(kinds);
  if (![...kinds].every((kind) => ["typing", "log", "clock", "alert"].includes(kind))) refresh();
}

function onConnection(isConnected) {
  byId("offline").hidden = isConnected;
  if (!isConnected) return;
  refresh();
  collectAnswers();
}

function switchLanguage(language) {
  setLanguage(language);
  byId("language").textContent = language === "ru" ? "EN" : "RU";
  byId("language").lang = language === "ru" ? "en" : "ru";
  byId("language").ariaLabel = language === "ru" ? "English" : "Русский";
  draw();
  drawDrawer();
}

function chooseLanguage(language) {
  localStorage.setItem("language", language);
  switchLanguage(language);
}

function chosenLanguage() {
  const language = localStorage.getItem("language") ?? navigator.language;
  return language.startsWith("ru") ? "ru" : "en";
}

const showSide = (side, focus) => { byId("app").dataset.side = side; byId(focus).focus(); };

function init() {
  initComposer(actions, () => ({ ...state.view, people: state.people, payload: state.payload }));
  initScroll();
  initDrawer(() => ({ ...state.view, act }));
  byId("start").addEventListener("click", start);
  byId("home").addEventListener("click", (event) => navigate(event, "/"));
  byId("language").addEventListener("click", () => chooseLanguage(currentLanguage() === "ru" ? "en" : "ru"));
  byId("search").addEventListener("input", drawSide);
  byId("new-person").addEventListener("click", () => newPerson(openChat));
  byId("new-group").addEventListener("click", () => addGroup().catch(showError));
  byId("to-people").addEventListener("click", () => showSide("people", "search"));
  byId("to-chat").addEventListener("click", () => showSide("chat", "to-people"));
  byId("earlier").addEventListener("click", () => { state.limit += PAGE_SIZE; state.preserveScroll = true; refresh(); });
  document.addEventListener("visibilitychange", refresh);
  window.addEventListener("popstate", applyUrl);
}

switchLanguage(chosenLanguage());
init();
applyUrl();
listen({ onChanges, onConnection });
