# Notes on agenda items.

notes-which = <b>Какой пункт исправить?</b>
notes-heard = Слушали
notes-spoke = Выступили
notes-resolved = Решили
notes-wording = Формулировка решения
notes-wording-several = Формулировка решения { $number }
notes-end-noted = Принять к сведению
notes-end-none = Без решения
notes-ended = Пункт { $number } записан. По следующему решения тоже нет:
notes-items = Другой пункт
notes-item = Открыть пункт
notes-note = В протокол
notes-note-which = <b>К какому пункту повестки относится этот текст?</b>
notes-noted = <b>Записано в пункт { $number }, «Выступили».</b>
notes-note-resolved = Это решение
notes-note-opinion = Это особое мнение
notes-whose-opinion = <b>Чьё это особое мнение?</b> Показаны те, кто мог голосовать против.
notes-no-such-item = Такого пункта в повестке нет. Выберите другой.
notes-full = В пункте { $number } уже слишком много текста. Сократите его в проекте протокола и пришлите запись ещё раз.
notes-conflict = Этот пункт с тех пор изменили. Откройте его и исправьте строку «Решили».
wording-now = Сейчас записано (нажмите, чтобы скопировать):
    <code>{ $text }</code>
question-item_added = <b>Почему собрание решает этот вопрос?</b> В извещении его не было, или он был сформулирован иначе. Решение по такому вопросу ничтожно, если в собрании участвуют не все (ГК РФ, ст. 181.5). Напишите основание, которое назвал председательствующий: оно войдёт в протокол.
form-name-item_added = основание для решения
question-minutes_part = <b>Как записать?</b> Пришлите текст целиком: каждая строка станет отдельным абзацем.
label-minutes_part = Текст
form-name-minutes_part = пункт протокола
form-name-minutes_part_again = пункт протокола
