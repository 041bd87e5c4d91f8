// DOM and HTTP helpers. Strings are always inserted as text, never as HTML.

export const byId = (id) => document.getElementById(id);

export function make(tag, properties = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(properties)) {
    if (value === undefined || value === null || value === false) continue;
    if (name.startsWith("on")) element.addEventListener(name.slice(2), value);
    else if (name === "data") Object.assign(element.dataset, value);
    else if (name in element && typeof value !== "string") element[name] = value;
    else element.setAttribute(name === "className" ? "class" : name, value === true ? "" : value);
  }
  element.append(...children.flat().filter((child) => child !== null && child !== undefined && child !== false));
  return element;
}

const renderedItems = new WeakMap();

// Redraw only the items whose `version` changed, so that an update loses no click or focus.
export function reconcile(list, items) {
  const before = renderedItems.get(list) ?? new Map();
  const after = new Map(items.map(({ key, version, draw }) => {
    const old = before.get(key);
    if (old?.version === version) return [key, old];
    const element = draw();
    if (old) replace(old.element, element);
    return [key, { version, element }];
  }));
  renderedItems.set(list, after);
  [...after.values()].forEach(({ element }, index) => {
    if (list.children[index] !== element) list.insertBefore(element, list.children[index] ?? null);
  });
  while (list.children.length > after.size) list.lastElementChild.remove();
}

function replace(old, fresh) {
  const index = [...old.querySelectorAll("a, button")].indexOf(document.activeElement);
  old.replaceWith(fresh);
  if (index < 0) return;
  const next = [...fresh.querySelectorAll("a, button")];
  (next[index] ?? next.at(-1) ?? byId("text")).focus();
}

export function icon(name) {
  const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  const use = document.createElementNS("http://www.w3.org/2000/svg", "use");
  use.setAttribute("href", `#${name}`);
  svg.setAttribute("aria-hidden", "true");
  svg.append(use);
  return svg;
}

export const initials = (name) => name.split(/\s+/).slice(0, 2).map((part) => [...part][0] ?? "").join("").toUpperCase();
export const avatarTone = (id) => String(Math.abs(id) % 7);

async function readJson(request) {
  const response = await request;
  const body = await response.json().catch(() => ({ error: response.statusText }));
  if (!response.ok) throw Object.assign(new Error(body.error), { status: response.status });
  return body;
}

export const get = (path) => readJson(fetch(`/sandbox${path}`));
export const post = (path, body = {}) => readJson(fetch(`/sandbox${path}`, {
  method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body),
}));
export function upload(path, file, fields) {
  const form = new FormData();
  form.append("file", file, file.name);
  for (const [name, value] of Object.entries(fields)) form.append(name, value);
  return readJson(fetch(`/sandbox${path}`, { method: "POST", body: form }));
}
