# Generated reports: minutes, extract, attendance sheet, votes by name and summary.

paper-language = ru-RU
paper-day = { $day }

paper-minutes = ПРОТОКОЛ № { NUMBER($number, useGrouping: 0) } от { $day }
paper-when = Дата и время
paper-when-held = { $day }, { $hours }
paper-where = Место
paper-form = Форма
paper-chair = Председательствующий
paper-secretary = Секретарь
paper-counting = Счётная комиссия
paper-counts = Член счётной комиссии

paper-present = Присутствовали
paper-quorum = Зарегистрировано { $registered } из { $eligible } { $eligible ->
        [one] участника
       *[other] участников
    } с правом голоса ({ $percent } %): очно — { $in_person }, дистанционно — { $online }. Кворум имеется.
paper-no-quorum = Зарегистрировано { $registered } из { $eligible } { $eligible ->
        [one] участника
       *[other] участников
    } с правом голоса ({ $percent } %): очно — { $in_person }, дистанционно — { $online }. Кворума нет.
paper-present-in-annex = Список { $count } { $count ->
        [one] организации
       *[other] организаций
    } — в приложении № { $number }.
paper-invited = Приглашённые без права голоса
paper-online = дистанционно
paper-column-number = №
paper-column-organisation = Организация
paper-column-person = Представитель
paper-column-authority = Полномочия
paper-column-signature = Подпись

paper-agenda = Повестка дня
paper-reworded = формулировка изменена после извещения: было «{ $original }»
paper-reworded-for = Формулировка изменена после извещения. Основание для решения: { $reason }
paper-added = включено дополнительно
paper-added-for = Включено дополнительно: { $reason }
paper-heard = СЛУШАЛИ: { $title }
paper-speaker = Докладчик: { $name }
paper-spoke = ВЫСТУПИЛИ:
paper-resolved = РЕШИЛИ:
paper-proposed = ПРЕДЛОЖЕНО:
paper-votes = Голосовали: { $votes }.
paper-against = Голосовали против и просили внести это в протокол: { $names }.
paper-entered = Голоса внесены организатором: { $votes }.
paper-opinion = Особое мнение, { $author }:

paper-assignments = Поручения
paper-column-task = Поручение
paper-column-who = Ответственный
paper-column-due = Срок
paper-annexes = Приложения
paper-annex = Приложение № { $number }
paper-annex-of = к протоколу № { NUMBER($number, useGrouping: 0) } от { $day }

paper-extract = ВЫПИСКА из протокола № { NUMBER($number, useGrouping: 0) } от { $day }
paper-extract-draft = ВЫПИСКА из проекта протокола № { NUMBER($number, useGrouping: 0) } от { $day }
paper-extract-true = Выписка верна.

paper-attendance = ЛИСТ РЕГИСТРАЦИИ
paper-voting = Участники с правом голоса
paper-by-name = ПОИМЁННОЕ ГОЛОСОВАНИЕ
paper-column-choice = Голос
paper-column-count = Число
paper-column-organisations = Организации
paper-not-voted = не голосовали
paper-absent = отсутствовали

paper-summary = СВОДКА ДЛЯ РУКОВОДСТВА на { $day }
paper-participants = Участники
paper-next-meeting = Ближайшее собрание
paper-decided = { $source }: { $text }
paper-last-decisions = Последние решения
paper-road-map = Дорожная карта
paper-column-phase = Этап
paper-column-done = Выполнено
paper-column-following = Ближайшая веха
paper-done-of = { $done } из { $planned }
paper-overdue = Просрочено: { $count }
paper-open-assignments = Поручения в работе: { $count }
paper-more = И ещё { $count }.
