# Generated reports: words that they share, and the comparison of versions.

doc-language = ru-RU

doc-column-number = №
doc-column-organisation = Организация
doc-column-person = Представитель

doc-column-who = Ответственный
doc-column-due = Срок

doc-changes-added = Добавлено слов: { $count }
doc-changes-removed = Удалено слов: { $count }
doc-changes-none = Текст не изменился.
doc-changes-omitted = Сравнение слишком длинное и приведено не полностью. Не показано изменённых абзацев: { $count }
doc-changes-scope = Приведены только изменённые абзацы. Оформление, рисунки, колонтитулы, оглавление и автоматическая нумерация не сравнивались.

## Papers on the cluster's letterhead

# The CLDR pattern for a month in a table.
paper-month-pattern = MM.y
paper-table = Таблица { $number } — { $title }
paper-figure = Рисунок { $number } — { $title }
