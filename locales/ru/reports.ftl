# Generated reports: the words that they share.

doc-language = ru-RU

doc-column-number = №
doc-column-organisation = Организация
doc-column-person = Представитель

## Papers on the cluster's letterhead
chart-full-size = Открыть в полном размере
