# Notes on agenda items.

course-which = <b>Какой пункт исправить?</b>
course-heard = Слушали
course-spoke = Выступили
course-resolved = Решили
course-wording = Формулировка решения
course-wording-several = Формулировка решения { $number }
course-end-noted = Принять к сведению
course-end-none = Без решения
course-ended = Пункт { $number } записан. По следующему решения тоже нет:
course-items = Другой пункт
course-item = Открыть пункт
course-note = В протокол
course-note-which = <b>К какому пункту повестки относится этот текст?</b>
course-noted = <b>Записано в пункт { $number }, «Выступили».</b>
course-note-resolved = Это решение
course-note-opinion = Это особое мнение
course-whose-opinion = <b>Чьё это особое мнение?</b> Показаны те, кто мог голосовать против.
course-no-such-item = Такого пункта в повестке нет. Выберите другой.
course-full = В пункте { $number } уже слишком много текста. Сократите его в проекте протокола и пришлите запись ещё раз.
course-changed-meanwhile = Этот пункт с тех пор изменили. Откройте его и исправьте строку «Решили».
wording-now = Сейчас записано (нажмите, чтобы скопировать):
    <code>{ $text }</code>
question-item_added = <b>Почему собрание решает этот вопрос?</b> В извещении его не было, или он был сформулирован иначе. Решение по такому вопросу ничтожно, если в собрании участвуют не все (ГК РФ, ст. 181.5). Напишите основание, которое назвал председательствующий: оно войдёт в протокол.
form-name-item_added = основание для решения
question-minutes_part = <b>Как записать?</b> Пришлите текст целиком: каждая строка станет отдельным абзацем.
label-minutes_part = Текст
form-name-minutes_part = пункт протокола
form-name-minutes_part_again = пункт протокола
