# An agenda item and its notes.

record-name-agenda_item = Вопрос повестки
form-name-agenda_item = вопрос повестки
item-review = { $title }: добавить вопрос в повестку?
item-review-late = Нового сообщения не будет. В повестке вопрос получит пометку «включено или изменено после извещения».
form-send-agenda_item = Добавить в повестку
label-item_title = Тема
question-item_title = <b>Какая тема у вопроса?</b>

    Например: «О плане работы на год».
label-item_speaker = Докладчик
question-item_speaker = <b>Кто докладывает?</b>
label-item_files = Файлы
question-item_files = <b>Материалы к этому вопросу</b>
label-item_heard = Слушали
question-item_heard = <b>Кого и о чём слушали?</b>
label-item_spoke = Выступили
question-item_spoke = <b>Кто выступил и что сказал?</b>
label-item_remarks = Отмечено
question-item_remarks = <b>Что ещё записать в протокол?</b>
item-decided-heading = Решили без голосования
item-correction = Редакционная поправка к пункту { $clause }
item-correction-unsigned = Редакционная поправка к пункту { $clause }, не подписана
label-item_decided = Решили
question-item_decided = <b>Что решили без голосования?</b>
    
    Каждое решение с новой строки, например «Принять к сведению».
label-item_reached = Рассмотрен
question-item_reached = <b>Вопрос рассмотрен</b>
label-item_minutes = Минуты
question-item_minutes = <b>Сколько минут отвести на вопрос?</b>
item-bad-minutes = Напишите число минут, от 1 до { $limit }.
item-too-many = В повестке помещается до { $limit } вопросов. Объедините некоторые из них.
item-was-voted-on = По этому вопросу голосовали, значит, он рассмотрен. Если голосование ошибочное, сначала отмените его.

item-now = Сейчас вопрос { $number } из { $total }
item-position = Вопрос { $number } из { $total }
item-speaker = Докладывает { $name }
item-minutes = { $count } { $count ->
        [one] минута
        [few] минуты
       *[other] минут
    }
item-late = Внесён или изменён после рассылки повестки
item-not-considered = Не рассматривался
item-is-current = Сейчас
item-planned-at = В { $time }
item-has-ballot = с голосованием
item-file = К вопросу { $number }
item-has-quorum = Кворум есть
item-no-quorum = Кворума нет
item-turnout = Явка
item-check-in = Отметить пришедших
item-voting-on = Идёт голосование: { $question }
item-ballots = Голосования
item-result-votes = Голоса
item-no-ballots = Голосований по этому вопросу нет
item-no-actions = Поручений по этому вопросу нет.
item-empty = По этому вопросу ещё не голосовали
item-empty-hint = Проекты решений и итоги голосований появятся здесь.
item-empty-past = По этому вопросу не голосовали
item-left-open = Ещё не закрыто в других вопросах

item-new = Добавить вопрос
item-run = Вести собрание
item-current = Текущий вопрос
item-next = Следующий вопрос
item-previous = Предыдущий вопрос
item-go-here = Перейти к этому вопросу
item-add-vote = Добавить голосование
item-to-vote = К голосованию
item-put = Поставить на голосование
item-actions = Поручения
item-actions-open = Открыть поручения
item-draft-record-vote = Внести голоса: { $words }
item-draft-typed-vote = Голоса ещё не внесены: «{ $words }»
item-draft-not-voted = Пока решение записано как принятое без голосования.
item-draft-correct-count = Исправить подсчёт: { $words }
item-draft-edit-action = Изменить поручение: { $words }
item-actions-add = Дать поручение
item-issue = Оформить протокол
item-show-minutes = Протокол
item-extract = Выписка
item-moved-on = Собрание уже перешло к другому вопросу. Показываем текущий.
item-not-begun = Собрание ещё не началось. Это станет доступно за час до начала.
item-minutes-issued = Протокол уже оформлен. Поправьте вопрос кнопкой «Изменить», затем откройте протокол и нажмите «{ minutes-correct }».

item-finish = Завершить собрание
item-finish-sure = Завершить собрание?
item-finish-effect = Участники больше не смогут отмечаться и голосовать.
item-finish-open = Открытые голосования будут закрыты и подсчитаны.
item-finish-skipped = { $count ->
        [1] Вопрос № { $numbers } не рассмотрен.
       *[other] Вопросы № { $numbers } не рассмотрены.
    }
item-finish-yes = Да, завершить
item-finished = Собрание завершено.
item-not-running = Это собрание сейчас не идёт.

item-notes = Записи
item-notes-hint = Напишите, что сказали или решили.
item-notes-none = Записей пока нет.
item-note-field = Запись для протокола
item-note-save = Записать
item-noted = Записано в вопрос { $number }.
item-noted-as-remark = Записано в вопрос { $number } как заметка.
item-note-if-decided = Если так решили, нажмите «Это решение»: иначе в решения протокола запись не попадёт.
item-note-is-decision = Это решение
item-noted-as-decision = Записано в вопрос { $number } как решение.
item-note-undo = Отменить запись
item-note-undone = Запись отменена.
item-note-empty = Записывать нечего: напишите сам текст.
item-notes-full = В разделе помещается до { $limit } знаков. Под кнопкой «Изменить» можно сократить записи или приложить текст файлом.
item-notes-changed = Записи с тех пор изменились. Поправьте их кнопкой «Изменить».
