// The start page: things to try, the demo in the other language, and progress while it is prepared.

import { byId, icon, make, reconcile } from "./dom.js";
import { currentLanguage, translate } from "./i18n.js";

const HINT_ICONS = { vote: "ballot", group: "group", meet: "mail", join: "plus", set_up: "gear" };

export function drawGuide({ demo, people, followHint, switchDemo }) {
  const draw = () => (demo.ready ? introduction(demo, followHint, switchDemo) : progress());
  reconcile(byId("guide"), [{ key: "guide", version: JSON.stringify([demo, currentLanguage()]), draw }]);
  // Seeding introduces the people to the bot one by one.
  if (!demo.ready) byId("progress").value = people.filter(({ started }) => started).length / (people.length || 1);
}

const progress = () => make("div", {}, make("h3", {}, translate("setting")),
  make("progress", { id: "progress", "aria-label": translate("setting") }), make("p", {}, translate("setting_text")));

function introduction(demo, followHint, switchDemo) {
  const other = demo.language === "ru" ? "en" : "ru";
  const isOffered = other === currentLanguage();
  const switchButton = make("button", { type: "button", className: isOffered && "main", onclick: () => switchDemo(other) }, translate(`demo_${other}`));
  return make("div", {},
    isOffered && make("p", { className: "offer" }, translate("other_demo"), switchButton),
    make("h3", {}, translate("guide_title")),
    make("p", {}, translate("guide_text")),
    make("ol", {}, demo.guide.map((name) => hint(name, followHint))),
    make("p", {}, translate("guide_tabs")),
    make("p", {}, icon("gear"), translate("guide_drawer")),
    !isOffered && switchButton);
}

const hint = (name, followHint) => make("li", {}, make("button", { type: "button", onclick: () => followHint(name) },
  make("span", { className: "avatar" }, icon(HINT_ICONS[name])),
  make("span", {}, make("b", {}, translate(`try_${name}`)), make("span", {}, translate(`try_${name}_text`)))));

// Above the chat that a hint opened. For "join": a valid first answer, and who gets the application.
export function drawTip({ hint: name, demo, people }) {
  const tips = {
    join: () => make("span", {}, translate("tip_sample"), make("b", {}, demo.sample), `. ${translate("tip_reviewer")}${people[0].name}.`),
    group: () => make("span", {}, translate("tip_group")),
  };
  byId("tip").hidden = !Object.hasOwn(tips, name);
  if (!byId("tip").hidden) reconcile(byId("tip"), [{ key: name, version: demo.sample + currentLanguage(), draw: tips[name] }]);
}
