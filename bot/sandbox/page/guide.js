// The start page: things to try, the demo in the other language, and progress while it is prepared.

import { byId, icon, make, reconcile } from "./dom.js";
import { currentLanguage, translate } from "./i18n.js";
import { personOrigin, websiteUrl } from "./text.js";

const JOB_ICONS = { join: "plus", meet: "calendar", vote: "ballot", milestone: "flag", set_up: "gear" };
const JOBS_WITH_OUTCOME = ["join", "meet", "vote", "milestone"];
const VISITOR = 0;

export function drawGuide({ demo, followHint, showOutcome, switchDemo }) {
  const draw = () => {
    if (demo.failure) return failure(demo, switchDemo);
    return demo.ready ? introduction(demo, followHint, showOutcome, switchDemo) : progress(demo.percent);
  };
  reconcile(byId("guide"), [{ key: "guide", version: JSON.stringify([demo, currentLanguage()]), draw }]);
}

const cover = (title, ...rest) => make("div", { className: "cover" }, make("h3", {}, title), ...rest);

const progress = (percent) => cover(translate("setting"),
  make("progress", { id: "progress", max: 100, value: percent, "aria-label": translate("setting") }), make("p", {}, translate("setting_text")));

const demoButton = (language, switchDemo) => make("button", { type: "button", onclick: () => switchDemo(language) }, translate(`demo_${language}`));

const failure = (demo, switchDemo) => make("div", {},
  cover(translate("sandbox"), make("p", { lang: "en" }, demo.failure)),
  make("p", { className: "offer" }, demoButton("ru", switchDemo), demoButton("en", switchDemo)));

function introduction(demo, followHint, showOutcome, switchDemo) {
  const other = demo.language === "ru" ? "en" : "ru";
  const isOffered = other === currentLanguage();
  const switchButton = demoButton(other, switchDemo);
  const jobs = demo.guide.filter(({ name }) => Object.hasOwn(JOB_ICONS, name));
  const hasGroup = demo.guide.some(({ name }) => name === "group");
  return make("div", {},
    cover(translate("guide_title"), make("p", {}, translate("guide_text"))),
    isOffered && make("p", { className: "offer" }, translate("other_demo"), switchButton),
    make("ol", {}, jobs.map((hint) => job(hint, followHint, showOutcome))),
    make("div", { className: "more" },
      make("h4", {}, translate("guide_more")),
      make("div", { className: "choice" },
        hasGroup && make("button", { type: "button", onclick: () => followHint("group") }, translate("try_group")),
        newTabLink(personOrigin(VISITOR), translate("try_front_page")),
        !isOffered && switchButton),
      make("p", {}, icon("globe"), translate("guide_tabs")),
      make("p", {}, icon("gear"), translate("guide_drawer"))));
}

const newTabLink = (href, text, label) => make("a", { className: "button", href, target: "_blank", rel: "noopener", "aria-label": label }, text);

// A job can be tried in the chat or on the website, as the person whose job it is.
function job({ name, person, path }, followHint, showOutcome) {
  const title = translate(`try_${name}`);
  return make("li", {},
    make("span", { className: "tile" }, icon(JOB_ICONS[name])),
    make("h4", {}, title),
    make("p", {}, translate(`try_${name}_text`)),
    make("div", { className: "choice" },
      make("button", { type: "button", className: "main", "aria-label": `${translate("in_chat")}: ${title}`, onclick: () => followHint(name) }, translate("in_chat")),
      path !== "" && newTabLink(websiteUrl(person, path), translate("on_site"), `${translate("on_site")}: ${title}`),
      outcomeButton(name, showOutcome)));
}

const outcomeButton = (name, showOutcome) => JOBS_WITH_OUTCOME.includes(name)
  && make("button", { type: "button", className: "outcome", onclick: () => showOutcome(name) }, translate("see_outcome"));

// Above the chat that a hint opened: how the job ends. For "join", a valid first answer too.
export function drawTip({ hint: name, demo, people, showOutcome }) {
  const draw = () => make("span", {},
    name === "join" && make("span", {}, translate("tip_sample"), make("b", {}, demo.sample), `. ${translate("tip_reviewer")}${people[0].name}. `),
    translate(name === "group" ? "tip_group" : "tip_when_done"),
    outcomeButton(name, showOutcome));
  byId("tip").hidden = ![...JOBS_WITH_OUTCOME, "group"].includes(name);
  if (!byId("tip").hidden) reconcile(byId("tip"), [{ key: name, version: demo.sample + currentLanguage(), draw }]);
}
