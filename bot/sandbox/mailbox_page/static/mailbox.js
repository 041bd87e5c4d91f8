// Make each frame as high as its email. Load events do not bubble, so they are captured.
document.addEventListener("load", ({ target }) => {
  if (target.tagName !== "IFRAME") return;
  const email = target.contentDocument.documentElement;
  const fit = () => { target.style.height = `${Math.ceil(email.getBoundingClientRect().height)}px`; };
  fit();
  window.addEventListener("resize", fit);
}, true);

// Show new emails to whoever comes back to this tab, unless they have begun a reply.
document.addEventListener("visibilitychange", () => {
  const hasReply = [...document.querySelectorAll("textarea")].some((field) => field.value);
  if (document.visibilityState === "visible" && !hasReply) location.reload();
});
