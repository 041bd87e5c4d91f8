# Forms on a web page.

form-optional = optional
form-other = Other
form-other-time = Set a time
form-save = Save draft
form-defaults = More settings
form-not-chosen = Not chosen
form-chosen-count = Chosen
form-shown-count = Showing
form-untick = Remove
form-questions-changed = The questions changed while this page was open. Check the answers and send them again.
form-fields-filled = Some fields were filled in from your answers. Check them, then send the form.
form-field-required = Please answer this question.
form-unchanged = You have not changed anything.
form-has-errors = The form has not been sent yet. Please check:
form-changed-elsewhere = The draft was changed in the chat or in another tab. Check the answers and send it again.
form-page-expired = The page had expired. Your text is still here: send the form again, and choose any new files again.
form-change-answer = Choose another
