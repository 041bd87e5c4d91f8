// Modal dialogs and toasts.

import { byId, make } from "./dom.js";
import { translate } from "./i18n.js";

const TOAST_DURATION_MS = 4000;
let toastTimer;

export function toast(text) {
  const element = byId("toast");
  element.textContent = text;
  element.hidden = false;
  clearTimeout(toastTimer);
  toastTimer = setTimeout(() => { element.hidden = true; }, TOAST_DURATION_MS);
}

// Network errors are skipped: the offline banner reports them.
export function showError(error) {
  if (!(error instanceof TypeError)) toast(translate("failed") + error.message);
}

export const alert = (title, text) => ask({ title, text, isNotice: true });

// Resolves with the field values, or null if cancelled.
export function ask({ title, text, fields = [], ok = translate("ok"), isDanger = false, isNotice = false }) {
  const dialog = byId("dialog");
  if (dialog.open) dialog.close();
  return new Promise((resolve) => {
    let values = null;
    const submit = (event) => {
      event.preventDefault();
      values = readForm(event.target);
      dialog.close();
    };
    dialog.replaceChildren(make("form", { onsubmit: submit },
      make("h2", { id: "dialog-title" }, title),
      text && make("p", { className: "dialog-text" }, text),
      fields.map(field),
      make("p", { className: "choice" },
        !isNotice && make("button", { type: "button", onclick: () => dialog.close() }, translate("cancel")),
        make("button", { className: isDanger ? "main danger" : "main" }, ok))));
    dialog.addEventListener("close", () => resolve(values), { once: true });
    dialog.showModal();
    dialog.querySelector("input, select, button.main")?.focus();
  });
}

function readForm(form) {
  const values = {};
  for (const input of form.elements) {
    if (!input.name) continue;
    if (input.type !== "checkbox") values[input.name] = input.value;
    else if (input.checked) (values[input.name] ??= []).push(Number(input.value));
  }
  return values;
}

export function field({ name, label, options, checkboxes, isMultiline, ...properties }) {
  if (checkboxes) {
    return make("fieldset", {}, make("legend", {}, label), checkboxes.map(({ value, text }) => make("label", { className: "check" },
      make("input", { type: "checkbox", name, value: String(value) }), make("span", {}, text))));
  }
  const id = `field-${name}`;
  const input = options
    ? make("select", { id, name, ...properties }, options.map(({ value, text }) => make("option", { value: String(value) }, text)))
    : make(isMultiline ? "textarea" : "input", { id, name, autocomplete: "off", ...properties }, isMultiline ? properties.value : null);
  return make("div", { className: "field" }, make("label", { for: id }, label), input);
}
