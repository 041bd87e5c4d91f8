# Generated reports: words that they share, and the comparison of versions.

doc-language = ru-RU

doc-column-number = №
doc-column-organisation = Организация
doc-column-person = Представитель

## Papers on the cluster's letterhead
chart-full-size = Открыть в полном размере
