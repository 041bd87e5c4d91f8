# Generated reports: minutes, extract, attendance sheet, votes by name and summary.

doc-language = ru-RU
doc-day = { $day }

doc-minutes = ПРОТОКОЛ № { NUMBER($number, useGrouping: 0) } от { $day }
doc-when = Дата и время
doc-when-held = { $day }, { $hours }
doc-where = Место
doc-form = Форма
doc-chair = Председательствующий
doc-secretary = Секретарь
doc-counting = Счётная комиссия
doc-counts = Член счётной комиссии

doc-present = Присутствовали
doc-quorum = Зарегистрировано { $registered } из { $eligible } { $eligible ->
        [one] участника
       *[other] участников
    } с правом голоса ({ $percent } %): очно — { $in_person }, дистанционно — { $online }. Кворум имеется.
doc-no-quorum = Зарегистрировано { $registered } из { $eligible } { $eligible ->
        [one] участника
       *[other] участников
    } с правом голоса ({ $percent } %): очно — { $in_person }, дистанционно — { $online }. Кворума нет.
doc-quorum-at-once = Участников с правом голоса, зарегистрированных одновременно: { $registered } из { $eligible } ({ $percent } %). Кворум имеется.
doc-no-quorum-at-once = Участников с правом голоса, зарегистрированных одновременно: { $registered } из { $eligible } ({ $percent } %). Кворума нет.
doc-present-in-annex = Список { $count } { $count ->
        [one] организации
       *[other] организаций
    } — в приложении № { $number }.
doc-invited = Приглашённые без права голоса
doc-online = дистанционно
doc-column-number = №
doc-column-organisation = Организация
doc-column-person = Представитель
doc-column-authority = Полномочия
doc-column-signature = Подпись

doc-agenda = Повестка дня
doc-reworded = формулировка изменена после извещения: было «{ $original }»
doc-reworded-for = Формулировка изменена после извещения. Основание для решения: { $reason }
doc-added = включено дополнительно
doc-added-for = Включено дополнительно: { $reason }
doc-heard = СЛУШАЛИ: { $title }
doc-speaker = Докладчик: { $name }
doc-spoke = ВЫСТУПИЛИ:
doc-resolved = РЕШИЛИ:
doc-proposed = ПРЕДЛОЖЕНО:
doc-votes = Голосовали: { $votes }.
doc-against = Голосовали против и просили внести это в протокол: { $names }.
doc-entered = Голоса внесены за участников: { $votes }.
doc-opinion = Особое мнение, { $author }:

doc-actions = Поручения
doc-column-task = Поручение
doc-column-who = Ответственный
doc-column-due = Срок
doc-annexes = Приложения
doc-annex = Приложение № { $number }
doc-annex-of = к протоколу № { NUMBER($number, useGrouping: 0) } от { $day }

doc-extract = ВЫПИСКА из протокола № { NUMBER($number, useGrouping: 0) } от { $day }
doc-extract-draft = ВЫПИСКА из проекта протокола № { NUMBER($number, useGrouping: 0) } от { $day }
doc-extract-true = Выписка верна.

doc-attendance = ЛИСТ РЕГИСТРАЦИИ
doc-voting = Участники с правом голоса
doc-by-name = ПОИМЁННОЕ ГОЛОСОВАНИЕ
doc-column-choice = Голос
doc-column-count = Число
doc-column-organisations = Организации
doc-not-voted = не голосовали
doc-absent = отсутствовали

doc-summary = СВОДКА ДЛЯ РУКОВОДСТВА на { $day }
doc-participants = Участники
doc-next-meeting = Ближайшее собрание
doc-decided = { $source }: { $text }
doc-last-decisions = Последние решения
doc-road-map = Дорожная карта
doc-column-phase = Этап
doc-column-done = Выполнено
doc-column-following = Ближайшая веха
doc-done-of = { $done } из { $planned }
doc-overdue = Просроченные вехи: { $count }
doc-open-actions = Невыполненные поручения: { $count }
doc-more = И ещё { $count }.

doc-changes-added = Добавлено слов: { $count }
doc-changes-removed = Удалено слов: { $count }
doc-changes-none = Текст не изменился.
doc-changes-scope = Приведены только изменённые абзацы. Оформление, рисунки, колонтитулы, оглавление и автоматическая нумерация не сравнивались.
