// Progressive enhancement: every link and form works without this script. It replaces full page
// loads with fetch, and refreshes the page every 10 seconds, for example to update vote counts.
const currentPath = () => location.pathname + location.search;
const isBusy = () => document.body.hasAttribute("aria-busy");
const isTyping = () => [...document.querySelectorAll("input, textarea")].some((field) => field === document.activeElement || field.value !== field.defaultValue);
const pageText = (page) => page.body.textContent.replace(/\s+/g, "");
const listRows = () => [...document.querySelectorAll("tbody tr, .rows > li, .timeline li")];
const optionButtons = (group) => [...group?.querySelectorAll(".option") ?? []];
const searchUrl = (form) => Object.assign(new URL(form.action), { search: new URLSearchParams(new FormData(form)) }).href;
let shownPath = currentPath();
let navigationCount = 0;
let refreshedVersion = ""; // the ETag of the last refresh; the server does not build that page again
let typedAhead = null; // `{ text }`: the keys pressed while a cell is being saved or opened; null at other times
let firstClicked = null; // the identity of the control on which the latest series of clicks began
let marksAhead = []; // the mark in a list that is being saved, then those pressed meanwhile; see `identifyMark`

// The answer is a page, a file, or a page that asks the browser to save a file as well.
async function fetchPage(url, options) {
  const response = await fetch(url, options);
  if (response.status === 304) return { isUnchanged: true };
  const fileName = response.headers.get("content-disposition")?.split("UTF-8''")[1];
  if (fileName) return { file: new File([await response.blob()], decodeURIComponent(fileName), { type: "application/octet-stream" }) };
  if (!/html/.test(response.headers.get("content-type"))) throw new TypeError("not an HTML response");
  const downloadUrl = response.headers.get("refresh")?.match(/url=(\/paper\/.*)/)?.[1];
  if (response.headers.has("refresh") && !downloadUrl) throw new TypeError("reloads only after a full page load");
  return { finalUrl: response.url, version: response.headers.get("etag") ?? "", downloadUrl, isRefused: !response.ok && ![403, 404].includes(response.status), page: new DOMParser().parseFromString(await response.text(), "text/html") };
}

function saveFile(file) {
  const link = Object.assign(document.createElement("a"), { href: URL.createObjectURL(file), download: file.name });
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60000);
  document.body.removeAttribute("aria-busy");
}

// A picker is a plain list without this script, which filters it and repeats above it what is chosen.
function updatePicker(picker) {
  const fold = (text) => text.normalize("NFKD").toLowerCase().replace(/[\p{M}\p{Cf}\p{Pi}\p{Pf}"'„]/gu, "").replace(/\p{Pd}/gu, "-");
  const search = picker.querySelector("[type=search]");
  const words = fold(search.value).split(/\s+/);
  const labels = [...picker.querySelectorAll(".picks label:not(.ruled-out)")];
  for (const label of labels) label.hidden = !words.every((word) => fold(label.textContent).includes(word));
  const chosen = labels.filter((label) => label.control.checked);
  const chips = picker.querySelector(".chips");
  chips?.replaceChildren(...chosen.map((label) => createChip(label, chips.dataset.remove, search)));
  if (chosen.length) picker.querySelector("summary span")?.replaceChildren(chosen[0].querySelector(".name").textContent);
  picker.querySelector(".chosen b")?.replaceChildren(chosen.length);
  picker.querySelector(".chosen")?.toggleAttribute("hidden", !chosen.length);
  picker.querySelector(".shown span").replaceChildren(labels.filter((label) => !label.hidden && label.control.value).length);
  for (const part of picker.querySelectorAll(".search, [role=status]")) part.hidden = false;
}

function createChip(label, removeText, search) {
  const name = label.querySelector(".name").textContent;
  const chip = Object.assign(document.createElement("button"), { type: "button", innerHTML: '<svg class="icon" aria-hidden="true"><use href="#i-x"/></svg>' });
  chip.prepend(name);
  chip.setAttribute("aria-label", `${removeText} ${name}`);
  chip.addEventListener("click", (event) => {
    label.control.click();
    if (event.detail === 0) search.focus(); // pressed by keyboard, and the chip has gone
  });
  return chip;
}

// Hide the questions that the choices rule out, and keep unsent input for a reload of this tab.
function updateForm({ restore }) {
  const form = document.querySelector("#form");
  if (!form) return;
  const inputs = [...form.querySelectorAll("textarea, input:not([type=hidden], [type=file])")];
  const state = (input) => (input.matches("[type=radio], [type=checkbox]") ? "checked" : "value");
  // Not by position: a list of organisations may have grown since the form was last shown.
  const nameOf = (input) => (state(input) === "checked" ? `${input.name}=${input.value}` : input.name);
  const key = `draft ${form.elements.draft.value}`;
  try {
    const kept = JSON.parse(sessionStorage[key] ?? "{}");
    for (const input of inputs.filter(({ name }) => name)) {
      if (!restore) kept[nameOf(input)] = input[state(input)];
      else if (nameOf(input) in kept) input[state(input)] = kept[nameOf(input)];
    }
    sessionStorage[key] = JSON.stringify(kept);
  } catch { /* storage is disabled */ }
  // A switch that is off answers with the hidden input of the same name, which follows it.
  const answer = (name) => form.querySelector(`[name="${name}"]:is(:checked, [type=hidden])`)?.value ?? "";
  for (const field of form.querySelectorAll("[data-when]")) {
    field.hidden = Object.entries(JSON.parse(field.dataset.when)).some(([name, choices]) => !choices.includes(answer(name)));
  }
  for (const option of form.querySelectorAll("[data-when-any]")) {
    option.hidden = !option.control.checked && !Object.entries(JSON.parse(option.dataset.whenAny)).some(([name, choices]) => choices.includes(answer(name)));
  }
  for (const option of form.querySelectorAll("[data-unless]")) {
    const isGiven = (answers) => Object.entries(answers).every(([name, value]) => answer(name) === value);
    const isRuledOut = JSON.parse(option.dataset.unless).some(isGiven);
    option.classList.toggle("ruled-out", isRuledOut);
    option.control.disabled = isRuledOut;
  }
  form.querySelectorAll(".picker").forEach(updatePicker);
  // A restored answer must not hide under a line that states the default.
  for (const input of restore ? form.querySelectorAll(".defaults :is(input, textarea)") : []) {
    if (input.value !== input.defaultValue || input.checked !== input.defaultChecked) input.closest(".defaults").open = true;
  }
}
updateForm({ restore: true });
document.addEventListener("input", ({ target }) => {
  // Typing beside radio buttons chooses "Other"; the text would be ignored otherwise.
  if (target.matches(".field > :is(input:not([type=file]), textarea)")) target.parentNode.querySelector("[type=radio][value='']")?.click();
  updateForm({ restore: false });
});

// Times are in the cluster's zone. A reader whose clock differs is also told their own.
function addOwnTimes() {
  const { zone, ownTime } = document.body.dataset;
  const clock = (instant, timeZone) => instant.toLocaleTimeString("en-GB", { timeZone, timeStyle: "short" });
  for (const element of document.querySelectorAll("time[datetime]")) {
    const instant = new Date(element.dateTime);
    if (clock(instant) !== clock(instant, zone)) element.dataset.own = `${ownTime} ${clock(instant)}`;
  }
}
addOwnTimes();

// A table's cell comes as a link to the page that has its editor. Make it a menu, which `loadEditor` fills.
function prepareCells() {
  for (const link of document.querySelectorAll("a.editable")) {
    const cell = Object.assign(document.createElement("details"), { id: link.id, className: "menu editable", innerHTML: "<summary></summary>" });
    cell.dataset.editor = link.href;
    cell.firstChild.append(...link.childNodes);
    link.replaceWith(cell);
  }
}
prepareCells();

function replacePage(page) {
  const shownTitle = document.title;
  document.title = page.title;
  document.documentElement.lang = page.documentElement.lang;
  const { scrollLeft, scrollTop } = (page.title === shownTitle && document.querySelector(".wide")) || {};
  document.body.replaceWith(page.body);
  prepareCells();
  document.querySelector(".wide")?.scrollTo(scrollLeft, scrollTop);
  updateForm({ restore: true });
  addOwnTimes();
}

// For screen readers and keyboard users, focus the invalid field, the status, the field that an edit
// was opened at, or the heading.
function focusContent() {
  const anchor = document.getElementById(location.hash.slice(1));
  const target = document.querySelector("#errors, [aria-invalid], .search.open [value='']") ?? document.querySelector("#status") ?? anchor ?? document.querySelector(".field [autofocus]") ?? document.querySelector("main h1");
  if (!target.matches("input, textarea, select")) target.tabIndex = -1;
  target.focus({ preventScroll: true });
  scrollTo(0, 0);
  target.scrollIntoView({ block: target === anchor ? "start" : "center" });
}

// Explain on the current page, so that typed text stays in its field.
function showRefusal(alertBox) {
  document.querySelector(".body > [role=alert]")?.remove();
  document.querySelector("main > .body").prepend(alertBox);
  document.body.removeAttribute("aria-busy");
  scrollTo(0, 0);
}

// Return the cell of the same column in the nearest shown row, by "nextElementSibling" or "previousElementSibling".
function findNeighbour(cell, direction) {
  let row = cell.closest("tr")?.[direction];
  while (row?.hidden) row = row[direction];
  return row?.cells[cell.closest("td, th").cellIndex].querySelector(".editable[id]");
}

function focusCell(cell) {
  const target = cell.querySelector("[aria-invalid], :not([open]) > summary");
  target.focus({ preventScroll: true });
  target.scrollIntoView({ block: "nearest", inline: "nearest" });
}

// Note where a cell that is being saved stands. The returned function shows the same place on the new page,
// and moves on to the cell below, unless the value was refused.
function rememberPlace(cell) {
  const cells = [findNeighbour(cell, "nextElementSibling"), cell].filter(Boolean);
  const topsById = new Map(cells.map((each) => [each.id, each.getBoundingClientRect().top]));
  const searchText = document.querySelector("[data-has-all-rows] [type=search]")?.value;
  return () => {
    const search = document.querySelector("[data-has-all-rows] [type=search]");
    if (search && searchText) Object.assign(search, { value: searchText }).dispatchEvent(new Event("input", { bubbles: true }));
    const isRefused = document.querySelector("#status[role=alert]");
    const target = (isRefused ? [cell] : cells).map(({ id }) => document.getElementById(id)).find(Boolean);
    if (!target || (isRefused && !target.open)) return focusContent();
    scrollBy(0, target.getBoundingClientRect().top - topsById.get(target.id));
    focusCell(target);
    if (!isRefused && target.id !== cell.id) return target;
  };
}

// Fetch a cell's editor, with its present value. Return `text` followed by what was typed meanwhile.
async function loadEditor(cell, text) {
  const url = cell.dataset.editor;
  const keys = { text };
  delete cell.dataset.editor;
  typedAhead = keys;
  try {
    const [summary, editor] = (await fetchPage(url)).page.getElementById(cell.id).children;
    cell.firstChild.replaceChildren(...summary.childNodes);
    cell.append(editor);
  } catch {
    location.assign(url);
  }
  if (typedAhead === keys) typedAhead = null;
  return keys.text;
}

// Open a cell and type into it, in place of its value. A line break saves it, and the rest goes into the cells below.
async function typeInCell(cell, text) {
  cell.open = true;
  if (cell.dataset.editor) text = await loadEditor(cell, text);
  const field = cell.querySelector("[name=typed]");
  if (!field) return;
  const [line, ...laterLines] = text.split("\n");
  field.focus();
  if (line) field.value = line;
  else field.select();
  if (!laterLines.length) return;
  field.form.requestSubmit(field.form.querySelector("button"));
  typedAhead = { text: laterLines.join("\n") };
}

// The receipt of a confirmed answer stands with the options, which may be below the top of the page.
function revealReceipt() {
  document.querySelector(".options .receipt")?.scrollIntoView({ block: "nearest" });
}

// After a button in a row, the list stays where it is and the focus returns to that row.
// So does an option that is still there afterwards, as when marking a ballot.
async function navigate(url, options, button) {
  const rowIndex = listRows().indexOf(button?.closest("tr, li"));
  const optionsBefore = optionButtons(button?.closest(".options")), top = button?.getBoundingClientRect().top;
  const isConfirmation = button?.closest(".options + .callout.active");
  const segmentIndex = [...button?.closest(".segments")?.children ?? []].indexOf(button);
  const cell = button?.closest(".editable[id]"), returnToPlace = cell && rememberPlace(cell);
  let nextCell = null;
  typedAhead = cell ? { text: "" } : null;
  const navigationNumber = ++navigationCount;
  document.body.setAttribute("aria-busy", "true");
  try {
    const { finalUrl, isRefused, page, file, downloadUrl } = await fetchPage(url, options);
    if (file) return saveFile(file);
    // The user has followed another link meanwhile. As in a full page load, the last one wins.
    if (navigationNumber !== navigationCount) return;
    if (isRefused) return showRefusal(page.querySelector("[role=alert]").cloneNode(true));
    const isNewUrl = finalUrl !== location.href.split("#")[0];
    const unsentFields = [...document.querySelectorAll(".typed textarea")].filter((field) => field.value && field.form !== options?.form);
    const isSameSubject = page.title === document.title;
    replacePage(page);
    // A vote must not wipe a comment that is being written below it.
    for (const { id, value } of unsentFields) if (options && document.getElementById(id)) document.getElementById(id).value = value;
    const staysOnOptions = /\/now\//.test(finalUrl) || (isSameSubject && !document.querySelector("#status"));
    const optionsAfter = optionButtons(staysOnOptions ? document.querySelector(".options") : null);
    const option = optionsAfter.length === optionsBefore.length ? optionsAfter[optionsBefore.indexOf(button)] : null;
    history[isNewUrl && !(option && /\/now\//.test(shownPath)) ? "pushState" : "replaceState"](null, "", finalUrl + (cell ? "" : new URL(url).hash));
    shownPath = currentPath();
    const row = isNewUrl || document.querySelector("#status[role=alert]") ? null : listRows()[rowIndex];
    const segment = row?.querySelector(".segments")?.children[segmentIndex];
    if (cell && !isNewUrl) nextCell = returnToPlace();
    else if (segment) {
      segment.focus({ preventScroll: true });
      scrollBy(0, segment.getBoundingClientRect().top - top);
    } else if (row) row.querySelector("button, a")?.focus();
    else if (option && !document.querySelector(".body > [role=alert]")) {
      option.focus({ preventScroll: true });
      scrollBy(0, option.getBoundingClientRect().top - top);
      // A ticked option looks like a vote, so the button that still has to confirm it must be seen.
      document.querySelector(".options:not(.multiple) + .callout.active")?.scrollIntoView({ block: "nearest" });
    } else focusContent();
    if (isConfirmation && !document.querySelector("#status")) revealReceipt();
    if (downloadUrl && isNewUrl) location.assign(downloadUrl);
  } catch {
    location.assign(options ? location.href : url);
  } finally {
    const text = typedAhead?.text;
    typedAhead = null;
    if (nextCell && text) typeInCell(nextCell, text);
  }
}

// Return what stays the same about a control when the page is replaced after a press on it.
// An option is known by its place, because a press changes its value and, in a ranking, its label.
function identifyControl(control) {
  if (!control.matches(".option, .segments > *")) return [document.title, control.textContent, control.value].join("\n");
  const group = control.parentNode;
  const groupName = group.getAttribute("aria-label") ?? group.closest("tr, li")?.querySelector(".title")?.textContent;
  return [document.title, groupName, group.children.length, [...group.children].indexOf(control)].join("\n");
}

// A mark is a tick in a list or a row's choice. It is known by its name or place, and by whether it was set when pressed.
const MARKS = ".options.multiple .option, .segments > *";
function identifyMark(control) {
  const name = control.matches(".option") ? document.title + control.textContent : identifyControl(control);
  return `${name}\n${control.getAttribute("aria-pressed")}`;
}

// Save a mark, then press the next one that waits, if the new page still has it as it was.
async function saveMark(url, options, button) {
  if (!marksAhead.length) marksAhead = [identifyMark(button)];
  await navigate(url, options, button);
  marksAhead.shift();
  const next = [...document.querySelectorAll(MARKS)].find((mark) => identifyMark(mark) === marksAhead[0]);
  if (next && !isBusy()) next.click();
  else marksAhead = [];
}

// The second click of a double click must not press another control that has appeared under the pointer.
document.addEventListener("click", (event) => {
  const control = event.target.labels?.[0] ?? event.target.closest("a, button, summary, label");
  const identity = control && identifyControl(control);
  if (event.detail === 1) firstClicked = identity;
  if (event.detail <= 1 || !control || identity === firstClicked) return;
  event.preventDefault();
  event.stopPropagation();
}, true);

document.addEventListener("submit", (event) => {
  const [form, button] = [event.target, event.submitter];
  const url = button?.hasAttribute("formaction") ? button.formAction : form.action;
  if (url.endsWith("/leave")) sessionStorage.clear();
  if (/\/(login|leave)/.test(url)) return;
  event.preventDefault();
  const isMark = button?.matches(MARKS);
  if (isBusy()) {
    if (isMark && marksAhead.length && !marksAhead.includes(identifyMark(button))) marksAhead.push(identifyMark(button));
    return;
  }
  // A half-filled date would be posted as empty.
  if ([...form.elements].some((field) => field.offsetParent && field.validity.badInput && !field.reportValidity())) return;
  const body = new FormData(form, button);
  // The server limits the number of fields, so a picker's ticks go as one.
  for (const { name } of form.querySelectorAll(".picks label:first-child [type=checkbox]")) body.set(name, body.getAll(name).join(" "));
  if (form.method === "post") (isMark ? saveMark : navigate)(url, { method: "POST", body, form }, button);
  else navigate(searchUrl(form));
});

// Enter in a picker does not send the form. A folded one closes on Enter or a click on an option, but not on arrow keys.
function foldPicker(option) {
  const picker = option.closest("details.picker");
  if (!picker) return;
  picker.open = false;
  picker.querySelector("summary").focus();
}
document.addEventListener("keydown", (event) => {
  if (event.key !== "Enter" || !event.target.matches(".picker input")) return;
  event.preventDefault();
  if (event.target.checked) foldPicker(event.target);
});
document.addEventListener("click", ({ target, detail }) => {
  const label = target.closest(".picks label");
  if (label && detail > 0) setTimeout(() => foldPicker(label));
});

// A table's search field hides the other rows at once if the page has them all. Enter asks the server.
document.addEventListener("input", ({ target }) => {
  const form = target.closest("[data-has-all-rows]");
  if (!form) return;
  const fold = (text) => text.toLowerCase().replaceAll("\u0451", "\u0435");
  const words = fold(target.value).split(/\s+/);
  const section = form.closest("section");
  for (const row of section.querySelectorAll("tbody tr:not(.totals), .rows > li")) {
    row.hidden = false;
    const text = fold(row.innerText);
    row.hidden = !words.every((word) => text.includes(word));
  }
  section.querySelector("tfoot")?.toggleAttribute("hidden", Boolean(target.value.trim())); // it counts the hidden rows too
  for (const group of section.querySelectorAll(".group")) group.hidden = !group.nextElementSibling.querySelector("li:not([hidden])");
});

document.addEventListener("click", (event) => {
  const link = event.target.closest("a");
  const isPlainClick = link && !event.ctrlKey && !event.metaKey && !event.shiftKey;
  if (!isPlainClick || link.target || link.matches("[download], [href^='/login']") || link.origin !== location.origin || link.getAttribute("href").startsWith("#")) return;
  event.preventDefault();
  navigate(link.href);
});

// In a textarea, Ctrl+Enter submits the form.
document.addEventListener("keydown", (event) => {
  if (event.key === "Enter" && (event.ctrlKey || event.metaKey) && event.target.matches("textarea")) event.target.form.requestSubmit();
});

// A cell that is opened is ready for typing, and Escape returns to it.
document.addEventListener("toggle", ({ target }) => {
  if (target.matches(".editable[id][open]") && !document.activeElement.matches(`#${target.id} [name=typed]`)) typeInCell(target, "");
}, true);
document.addEventListener("keydown", ({ key, target }) => {
  if (key === "Escape") target.closest(".menu[open]")?.querySelector("summary").focus();
});

// As in a spreadsheet, typing on a cell replaces its value, and the arrows move up and down the column.
document.addEventListener("keydown", (event) => {
  const { key, target } = event;
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const cell = target.matches(".editable[id]:not([open]) > summary") && target.parentNode;
  const direction = { ArrowDown: "nextElementSibling", ArrowUp: "previousElementSibling" }[key];
  if (typedAhead !== null) {
    if (key === "Backspace") typedAhead.text = typedAhead.text.replace(/.$/u, "");
    else if (key === "ArrowDown" || (key === "Enter" && /.$/.test(typedAhead.text))) typedAhead.text += "\n";
    else if (key.length === 1) typedAhead.text += key;
    else return;
  } else if (cell && direction && findNeighbour(cell, direction)) focusCell(findNeighbour(cell, direction));
  else if (cell && /^\S$/.test(key)) typeInCell(cell, key);
  else return;
  event.preventDefault();
});

document.addEventListener("pointerdown", () => { typedAhead = null; }); // later keys are not for the cell below

// A pasted column of numbers fills the cells below. A browser would join 100 and 200 into "100 200".
document.addEventListener("paste", (event) => {
  const cell = document.activeElement.closest(".numeric > .editable[id]");
  const text = event.clipboardData.getData("text").replaceAll("\r", "").trimEnd();
  const lines = text.includes("\n") ? `${text}\n` : text;
  if (!cell || isBusy()) return;
  if (typedAhead) typedAhead.text += lines; // its editor is on the way
  else if (text.includes("\n")) typeInCell(cell, lines);
  else return;
  event.preventDefault();
});

// A menu closes on Escape or a click elsewhere.
for (const type of ["click", "keydown"]) {
  document.addEventListener(type, ({ key, target }) => {
    for (const menu of document.querySelectorAll(".menu[open]")) menu.open = key !== "Escape" && menu.contains(target);
  });
}

// Reload on Back and Forward, unless only the fragment has changed.
addEventListener("popstate", () => { if (currentPath() !== shownPath) navigate(location.href); });

setInterval(async () => {
  const canRefresh = () => !document.hidden && !isTyping() && !isBusy() && !document.querySelector("#form, .editable[id][open]") && document.querySelector("#callback-form");
  if (!canRefresh()) return;
  const headers = refreshedVersion ? { "If-None-Match": refreshedVersion } : {};
  const { finalUrl, isRefused, isUnchanged, page, version } = await fetchPage(location.href, { headers }).catch(() => ({}));
  if (isUnchanged || !canRefresh() || isRefused || finalUrl !== location.href.split("#")[0]) return;
  refreshedVersion = version;
  // The server sends a status only once, so keep it until the user navigates.
  const status = document.querySelector("#status");
  if (status && !page.querySelector("#status")) (page.getElementById(status.parentNode.id) ?? page.querySelector("main > .body")).prepend(status.cloneNode(true));
  if (pageText(page) === pageText(document)) return;
  const focusKey = document.activeElement.getAttribute("value") ?? document.activeElement.getAttribute("href") ?? "";
  const wasOpen = [...document.querySelectorAll("details")].map((element) => element.open);
  const focusedCellId = document.activeElement.closest(".editable[id]")?.id;
  replacePage(page);
  document.getElementById(focusedCellId)?.querySelector("summary").focus({ preventScroll: true });
  document.querySelectorAll("details").forEach((element, index) => { element.open = wasOpen[index] ?? element.open; });
  if (focusKey) document.querySelector(`[value="${CSS.escape(focusKey)}"], [href="${CSS.escape(focusKey)}"]`)?.focus({ preventScroll: true });
}, 10000);
