// Demo controls: the clock, fault injection, the API call log and reset.

import { byId, get, icon, make, post, reconcile } from "./dom.js";
import { ask, showError, field } from "./dialogs.js";
import { formatDateTime, formatDuration, time, translate } from "./i18n.js";

const MAX_LOG_ENTRIES = 200;
let clock = null;
let lastCall = 0;
let getState;

export function initDrawer(stateGetter) {
  getState = stateGetter;
  byId("open-drawer").addEventListener("click", () => (byId("drawer").hidden ? open() : close()));
  byId("drawer").addEventListener("keydown", ({ key }) => { if (key === "Escape") close(); });
  setInterval(tick, 1000);
}

function open() {
  byId("drawer").hidden = false;
  byId("open-drawer").setAttribute("aria-expanded", "true");
  drawDrawer();
  byId("drawer").querySelector("button").focus();
}

function close() {
  byId("drawer").hidden = true;
  byId("open-drawer").setAttribute("aria-expanded", "false");
  byId("open-drawer").focus();
}

export function drawDrawer() {
  if (byId("drawer").hidden) return;
  byId("drawer").replaceChildren(
    make("header", {}, make("h2", {}, translate("drawer")),
      make("button", { type: "button", className: "icon", "aria-label": translate("close"), title: translate("close"), onclick: close }, icon("close"))),
    clockSection(), make("section", { id: "person-part" }), faultSection(), logSection(), resetSection());
  lastCall = 0;
  drawPersonSection();
  refreshDrawer(new Set(["clock", "faults", "log"]));
}

export function refreshDrawer(kinds) {
  if (byId("drawer").hidden) return;
  if (kinds.has("clock")) get("/clock").then(setClock).catch(showError);
  if (kinds.has("faults") || kinds.has("log")) get("/faults").then(drawFaults).catch(showError);
  if (kinds.has("faults")) get("/line").then(drawLine).catch(showError);
  if (kinds.has("log")) get(`/log?after=${lastCall}`).then(addCalls).catch(showError);
}

const section = (id, title, ...children) => make("section", { "aria-labelledby": `${id}-title` }, make("h3", { id: `${id}-title` }, title), children);
const button = (key, onclick, properties = {}) => make("button", { type: "button", onclick, ...properties }, translate(key));

function clockSection() {
  const step = (key, seconds) => button(key, () => post("/clock", { seconds }).then(setClock).catch(showError));
  return section("clock", translate("clock"), make("p", { id: "now", className: "now" }), make("p", { id: "ahead", className: "note" }),
    make("p", { className: "choice" }, step("hour", 3600), step("day", 86400), step("week", 604800)));
}

function setClock({ now, offset }) {
  clock = { at: Date.parse(now), since: performance.now() };
  byId("ahead").textContent = offset ? `${translate("ahead")} ${formatDuration(offset)}` : translate("real_time");
  tick();
}

function tick() {
  const element = byId("now");
  if (element && clock) element.textContent = formatDateTime(new Date(clock.at + performance.now() - clock.since));
}

export function drawPersonSection() {
  const element = byId("person-part");
  const { person, chat, act } = getState();
  if (!element || !person) return;
  const deactivate = async () => {
    if (await ask({ title: translate("deactivate"), text: translate("deactivate_text"), ok: translate("deactivate"), isDanger: true })) act("deactivate");
  };
  const transcript = `/sandbox/people/${person.id}/transcript?chat=${chat.id}`;
  const draw = () => make("div", {}, make("h3", {}, translate("person")), make("p", { className: "note", dir: "auto" }, person.name),
    make("p", { className: "choice" },
      button(person.blocked ? "unblock" : "block", () => act(person.blocked ? "unblock" : "block"), { disabled: person.deactivated }),
      button("deactivate", deactivate, { disabled: person.deactivated }),
      make("a", { href: transcript, download: "", className: "button" }, translate("transcript"))));
  reconcile(element, [{ key: "person", version: JSON.stringify([person, chat]), draw }]);
}

function faultSection() {
  const kinds = ["429", "403", "400", "500", "slow", "drop", "lost"];
  const chats = [{ value: "", text: translate("any_chat") }, { value: "this", text: translate("this_chat") }];
  return section("faults", translate("faults"), make("p", { className: "note" }, translate("faults_text")),
    make("form", { onsubmit: addFault },
      field({ name: "kind", label: translate("kind"), options: kinds.map((kind) => ({ value: kind, text: translate(`fault_${kind}`) })) }),
      field({ name: "method", label: translate("method"), placeholder: "sendMessage", spellcheck: "false" }),
      field({ name: "chat", label: translate("whom"), options: chats }),
      make("div", { className: "pair" },
        field({ name: "times", label: translate("times"), type: "number", min: "1", max: "1000", value: "1" }),
        field({ name: "seconds", label: translate("seconds"), type: "number", min: "1", max: "3600", value: "5" })),
      make("p", { className: "choice" }, make("button", { className: "main" }, translate("add")),
        button("clear", () => post("/faults/clear").then(drawFaults).catch(showError)))),
    make("ul", { id: "faults-list", className: "list" }),
    make("label", { className: "check" }, make("input", { type: "checkbox", id: "pacing", onchange: setPacing }), make("span", {}, translate("pacing"))),
    make("label", { className: "check" }, make("input", { type: "checkbox", id: "slow-line", onchange: setLine }), make("span", {}, translate("slow_line"))));
}

function addFault(event) {
  event.preventDefault();
  const { kind, method, chat, times, seconds } = Object.fromEntries(new FormData(event.target));
  const duration = Number(seconds);
  const chatId = chat === "this" ? getState().chat?.id ?? null : null;
  post("/faults", { kind, method, chat_id: chatId, times: Number(times), seconds: duration, retry_after: duration }).then(drawFaults).catch(showError);
}

const setPacing = ({ target }) => post("/pacing", { on: target.checked }).then(drawFaults).catch(showError);
const setLine = ({ target }) => post("/line", { milliseconds: target.checked ? 300 : 0 }).catch(showError);
const drawLine = ({ milliseconds }) => { byId("slow-line").checked = milliseconds > 0; };

function drawFaults({ faults, pacing }) {
  byId("pacing").checked = pacing;
  byId("faults-list").replaceChildren(...(faults.length ? faults.map((fault) => make("li", {},
    [translate(`fault_${fault.kind}`), fault.method, fault.chat_id, `× ${fault.times}`].filter(Boolean).join(" · "))) : [make("li", { className: "note" }, translate("no_faults"))]));
}

const logSection = () => section("log", translate("log"), make("ol", { id: "calls", className: "list" }, make("li", { className: "note" }, translate("no_log"))));

function addCalls({ calls }) {
  const fresh = calls.filter(({ number }) => number > lastCall);
  if (!fresh.length) return;
  if (lastCall === 0) byId("calls").replaceChildren();
  lastCall = fresh.at(-1).number;
  byId("calls").prepend(...fresh.reverse().map((call) => make("li", {}, make("details", {},
    make("summary", { className: call.status === 200 ? "" : "bad" }, make("time", {}, time(new Date(call.time))), ` ${call.method} `, make("b", {}, String(call.status))),
    make("pre", {}, [call.description, JSON.stringify(call.params, null, 1)].filter(Boolean).join("\n"))))));
  while (byId("calls").children.length > MAX_LOG_ENTRIES) byId("calls").lastElementChild.remove();
}

function resetSection() {
  const reset = async () => {
    if (await ask({ title: translate("reset_title"), text: translate("reset_text"), ok: translate("reset"), isDanger: true })) {
      await post("/reset").catch(showError);
    }
  };
  return section("reset", translate("reset"), make("p", { className: "note" }, translate("reset_text")), make("p", { className: "choice" }, button("reset", reset, { className: "danger" })));
}
