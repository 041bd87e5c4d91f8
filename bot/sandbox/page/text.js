// Rendering of message entities and links. Message text is never parsed as HTML.

import { make } from "./dom.js";
import { translate } from "./i18n.js";

const TAGS = {
  bold: "b", italic: "i", underline: "u", strikethrough: "s", code: "code", pre: "pre",
  blockquote: "blockquote",
};
const SAFE_PROTOCOLS = new Set(["https:", "http:", "tg:", "mailto:", "tel:"]);

// The parameters of a link to the bot; null for a link to anywhere else.
export function botLinkParams(url, username) {
  const match = /^(?:https?:\/\/)?(?:t\.me|telegram\.me)\/(\w+)\/?(?:\?(.*))?$/i.exec(url)
    ?? /^tg:\/\/resolve\?(?=.*\bdomain=(\w+))(.*)$/i.exec(url);
  if (!match || match[1].toLowerCase() !== username.toLowerCase()) return null;
  return new URLSearchParams(match[2] ?? "");
}

export function safeUrl(url) {
  try {
    const parsed = new URL(/^[a-z][a-z\d+.-]*:/i.test(url) ? url : `https://${url}`);
    return SAFE_PROTOCOLS.has(parsed.protocol) ? parsed.href : null;
  } catch {
    return null;
  }
}

// Each person has a host name of their own, and so their own session on the website.
export const personOrigin = (person) => `http://p${person}.localhost:${location.port}`;
// Signs in as the person and opens a page of the website.
export const websiteUrl = (person, path = "/") => `${personOrigin(person)}/enter?next=${path}`;

function inBrowserOf(person, href) {
  const url = new URL(href);
  const isWebsite = url.hostname === "localhost" && url.port === location.port;
  return isWebsite ? personOrigin(person) + url.pathname + url.search + url.hash : href;
}

export function link(url, content, { bot, open, person, className }) {
  const safeHref = safeUrl(url);
  if (safeHref === null) return make("span", {}, content);
  const href = inBrowserOf(person, safeHref);
  const onclick = (event) => { if (botLinkParams(url, bot)) { event.preventDefault(); open(url); } };
  return make("a", { href, target: "_blank", rel: "noopener noreferrer", title: href, onclick, className }, content);
}

// Entities nest and are sorted by offset; offsets are UTF-16 units, as in JavaScript.
export function renderEntities(text, entities, handlers, from = 0, to = text.length) {
  const nodes = [];
  let offset = from;
  const inside = entities.filter((e) => e.offset >= from && e.offset + e.length <= to);
  while (inside.length) {
    const entity = inside.shift();
    const end = entity.offset + entity.length;
    if (entity.offset < offset) continue;
    nodes.push(text.slice(offset, entity.offset));
    const nested = inside.filter((e) => e.offset + e.length <= end);
    nodes.push(element(entity, text.slice(entity.offset, end), renderEntities(text, nested, handlers, entity.offset, end), handlers));
    offset = end;
  }
  return [...nodes, text.slice(offset, to)].filter((node) => node !== "");
}

function element(entity, covered, content, handlers) {
  switch (entity.type) {
    case "url": case "text_link": return link(entity.url ?? covered, content, handlers);
    case "email": return link(`mailto:${covered}`, content, handlers);
    case "phone_number": return link(`tel:${covered}`, content, handlers);
    case "bot_command": return make("button", { type: "button", className: "inline", onclick: () => handlers.say(covered) }, content);
    case "date_time": return make("time", { className: "tag", title: new Date(entity.unix_time * 1000).toLocaleString() }, content);
    case "spoiler": return spoiler(content);
    case "expandable_blockquote": return expandableQuote(content);
    case "mention": case "text_mention": case "hashtag": case "cashtag": return make("span", { className: "tag" }, content);
    default: return make(TAGS[entity.type] ?? "span", {}, content);
  }
}

function spoiler(content) {
  const reveal = ({ currentTarget }) => { currentTarget.setAttribute("aria-pressed", "true"); };
  return make("button", { type: "button", className: "spoiler", "aria-pressed": "false", onclick: reveal }, content);
}

// Telegram shows the first three lines, and the rest when somebody taps them.
function expandableQuote(content) {
  const unfold = make("button", { type: "button", className: "unfold", "aria-expanded": "false", "aria-label": translate("unfold") }, "▾");
  const quote = make("blockquote", { className: "folded" }, make("div", {}, content), unfold);
  quote.addEventListener("click", (event) => {
    if (event.target.closest("a, .inline") || String(getSelection())) return;
    unfold.setAttribute("aria-expanded", String(!quote.classList.toggle("folded")));
  });
  return quote;
}
