// The start page: an introduction and suggested people to try.

import { byId, icon, initials, make, avatarTone } from "./dom.js";
import { chatUrl } from "./people.js";
import { currentLanguage, translate } from "./i18n.js";

export function drawGuide({ guide, people, openChat }) {
  const hints = guide.flatMap((hint) => people.filter(({ id }) => id === hint.person).map((person) => ({ ...hint, ...person })));
  byId("guide").replaceChildren(make("div", {},
    make("h3", {}, translate("guide_title")),
    make("p", {}, translate("guide_text")),
    hints.length > 0 && make("ol", {}, hints.map((hint) => step(hint, openChat))),
    hints.length > 0 && make("p", {}, translate("guide_tabs")),
    hints.length > 0 && make("p", {}, icon("gear"), translate("guide_drawer")),
    hints.length === 0 && make("p", { className: "note" }, translate("setting"))));
}

const step = (hint, openChat) => make("li", {}, make("a", { href: chatUrl(hint.id), onclick: (event) => openChat(event, hint.id, hint.id) },
  make("span", { className: "avatar", data: { tone: avatarTone(hint.id) }, "aria-hidden": "true" }, initials(hint.name)),
  make("span", {}, make("b", { dir: "auto" }, hint.name), make("span", {}, hint[currentLanguage()]))));
