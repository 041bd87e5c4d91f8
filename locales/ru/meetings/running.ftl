# Taking a meeting through its agenda.

running-item = Пункт { $number } из { $total }. { $title }
running-speaker = Докладчик
running-question = Вопрос
running-motion = Предложение
running-hint = Записей пока нет. Написанное попадает в этот пункт протокола, пока вы не проголосуете или не откроете другой экран.
running-unanimous = Единогласно
running-vote = Голосовать
running-next = Дальше
running-previous = Предыдущий пункт
running-note = Добавить запись
running-note-label = Запись в протокол
running-edit = Исправить записи
running-other-motion = Другое предложение
running-which = Перейти к пункту
running-ballot-first = По этому пункту уже идёт голосование. Сначала закройте его.
running-moved-on = Собрание уже перешло к другому пункту. Показываем текущий.
running-noted = Пункт { $number } принят к сведению.
running-note-added = Записано в пункт { $number }: { $title }
running-undo = Отменить запись
running-undone = Запись отменена.
running-unanimous-sure = Принято единогласно?
running-unanimous-effect = Всем отмеченным участникам ({ $count }) запишем голос «за». Отменить это нельзя.
running-unanimous-yes = Да, единогласно
running-adopted = Пункт { $number }: «за» — { $count }, { $verdict }.
running-no-quorum = Для этого решения нет кворума. Текст сохранён: отметьте пришедших и повторите.
running-last-note = Последняя запись: { $text }
running-use-note = Взять последнюю запись
running-left-open = Голосование ещё не закрыто
running-projector-earlier = <b>Итог по пункту { $number }</b>
running-projector = Экран для зала
running-projector-speaker = Докладчик: { $name }
running-projector-question = Вопрос: { $text }
running-projector-motion = Предложение: { $text }
running-projector-open = <b>Идёт голосование.</b> { $turnout }
running-projector-result = <b>Итог: { $verdict }.</b>

question-item_note = <b>Что записать в протокол?</b> Например: Иванов предложил перенести срок.
form-name-item_note = запись в протокол
question-item_motion = <b>Что ставим на голосование?</b> Напишите текст решения, до 500 знаков. Голосование откроется сразу.
form-name-item_motion = решение на собрании
question-item_unanimous = <b>Что решили единогласно?</b> Напишите текст решения, до 500 знаков. Всем отмеченным участникам запишем голос «за», отменить это нельзя.
running-unanimous-review = <b>Принято единогласно?</b>
    { $text }
    { $effect }
form-send-item_unanimous = Да, единогласно
form-name-item_unanimous = единогласное решение
