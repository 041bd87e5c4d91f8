"""A browser tab that is worked from inside the page, which is many times cheaper than a mouse.

The page's own script handles each click and key, and a control that cannot be seen is refused.
"""

from __future__ import annotations

from dataclasses import dataclass

from playwright.async_api import Page

_ACT_JS = """async ([selector, index, text]) => {
  const all = (selector, parent = document) => [...parent.querySelectorAll(selector)];
  if (selector) {
    const control = all(selector)[index];
    if (!control) throw new Error(`there is no ${selector}`);
    for (const fold of all("details:not([open])")) {
      if (fold.contains(control) && !control.matches("summary")) fold.open = true;
    }
    const face = control.labels?.[0] ?? control;
    if (!face.checkVisibility()) throw new Error(`${selector} is hidden`);
    const input = new Event("input", { bubbles: true });
    if (text === null) control.click();
    else Object.assign(control, { value: text }).dispatchEvent(input);
    while (document.body.hasAttribute("aria-busy")) await new Promise((go) => setTimeout(go, 10));
  }
  const readField = (field) => {
    const key = field.id.replace(/-field$/, "");
    const ticks = all("[type=radio], [type=checkbox]:not([name=remove])", field);
    const usable = ticks.filter((tick) => tick.value && !tick.disabled && !tick.labels[0].hidden);
    const newFile = field.querySelector("[type=file]")?.value;
    return {
      key,
      is_visible: field.checkVisibility(),
      error: field.querySelector(".error")?.textContent ?? "",
      options: usable.map((tick) => tick.value),
      ticked: ticks.find((tick) => tick.checked)?.value ?? "",
      text: field.querySelector(`[id="${key}"]`)?.value ?? null,
      has_file: Boolean(newFile || field.querySelector(".saved-file")),
    };
  };
  for (const fold of all(".defaults")) fold.open = true;
  return {
    path: location.pathname,
    text: document.querySelector("main").textContent,
    messages: all("h1, [role=alert], #status, .error").map((each) => each.textContent.trim()),
    is_refused: all("[role=alert]").length > 0,
    is_review: all("a[href$='?edit']").length > 0,
    answer_count: all(".answers button").length,
    posted: all("main button[name=data]").map((each) => each.value),
    fields: all("#form [data-when]").map(readField),
  };
}"""
_ADD_CONTROL_JS = """(html) => {
  sessionStorage.clear();
  document.querySelector("main").insertAdjacentHTML("afterbegin", html);
}"""


@dataclass(frozen=True)
class Field:
    """A question as the browser shows it."""

    key: str
    is_visible: bool
    error: str
    options: list[str]
    ticked: str
    text: str | None
    """None if it has nowhere to type."""
    has_file: bool

    @property
    def is_empty(self) -> bool:
        return not (self.ticked or self.text or self.has_file)


@dataclass(frozen=True)
class Shown:
    """What a page shows, with its fold of defaults open."""

    path: str
    text: str
    messages: list[str]
    """Its title, status and errors."""
    is_refused: bool
    is_review: bool
    answer_count: int
    """Of the question that has this page to itself, if there is one."""
    posted: list[str]
    """The data of its buttons."""
    fields: dict[str, Field]

    def __str__(self) -> str:
        return f"{self.path} {self.messages}"


class Tab:
    """Each action waits for the page that it leads to, which is then `shown`."""

    shown: Shown

    def __init__(self, page: Page, site_url: str) -> None:
        self.page = page
        self.site_url = site_url

    async def open(self, path: str) -> None:
        """Follow a link to a page, and forget unsent input: with a fixed clock, drafts recur."""
        if not self.page.url.startswith(self.site_url):
            await self.page.goto(f"{self.site_url}/help")
        await self.page.evaluate(_ADD_CONTROL_JS, f'<a id="added" href="{path}">link</a>')
        await self.click("#added")

    async def add_button(self, data: str) -> None:
        html = f'<button form="callback-form" name="data" value="{data}">button</button>'
        await self.page.evaluate(_ADD_CONTROL_JS, html)

    async def press(self, data: str) -> None:
        await self.click(f"button[value='{data}']")

    async def click(self, selector: str, index: int = 0) -> None:
        await self._act(selector, index, None)

    async def tick(self, key: str, value: str) -> None:
        await self.click(f"input[name='{key}'][value='{value}']")

    async def type(self, key: str, text: str) -> None:
        await self._act(f"#form [id='{key}']", 0, text)

    async def attach(self, key: str, name: str, content: bytes) -> None:
        file = {"name": name, "mimeType": "application/octet-stream", "buffer": content}
        await self.page.locator(f"[name='{key}-file']").set_input_files(file)
        await self._act("", 0, None)

    async def _act(self, selector: str, index: int, text: str | None) -> None:
        shown = await self.page.evaluate(_ACT_JS, [selector, index, text])
        fields = {each["key"]: Field(**each) for each in shown.pop("fields")}
        self.shown = Shown(**shown, fields=fields)
