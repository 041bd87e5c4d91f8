# Generated reports: words that they share, and the comparison of versions.

doc-language = ru-RU

doc-column-number = №
doc-column-organisation = Организация
doc-column-person = Представитель

doc-column-who = Ответственный
doc-column-due = Срок

## Papers on the cluster's letterhead
chart-full-size = Открыть в полном размере
