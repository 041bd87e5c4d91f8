"""The website, which shows the same screens as the chat and has no handlers of its own.

* A GET request: `routes` finds the screen that the path names (`urls`), `cards` loads it with its
  sections, `layout` arranges its blocks and buttons, and `rendering` fills a template, with the
  help of `navigation`, `markup` and `timeline`. No template or style names a page.
  `autolinks` and `command_names` serve emails too.
  `files` makes the responses for downloads and recordings.
* A POST request: `actions` turns it into an event for the dispatcher, and `redirects` chooses the
  page that shows the reply. The reply waits for that page in `screen_cache`.
* Forms: `form_pages` and `form_view` show on one page what the chat asks step by step.
  `prompts` divides each question into a label and a hint.
* Access: `login`, `sessions`, `limits` and `security_headers`.
* Pages without a session: `public_pages`, `email_links` and `projector`.
* Errors: `limits` answers them, and `unavailable` when the cluster is not running.

A route without side effects becomes a link, and its handler runs on a read-only connection, so a
GET request cannot change data. Any other route becomes a button that posts. A link to such a
route, as in an email, opens a page that offers the button.

If a screen takes typed text, its page has a field, which every action of the page submits first.
"""
