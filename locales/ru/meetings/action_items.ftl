# Action items.

action-button = Поручения
action-give = Дать поручение
action-give-more = Добавить поручение
action-none = Поручений по этому собранию нет.
action-of-meeting = Поручения собрания
action-everybody = Все участники
action-organiser = Организатор
action-person = { $person } ({ $who })
action-line = { $item }{ $state ->
        [done] { " " }(выполнено)
        [dropped] { " " }(снято)
       *[open] { "" }
    }
action-card = Поручение: { $text }
action-what = Поручение
action-who = Ответственный
action-due = Срок
action-state-open = Ещё не выполнено.
action-state-done = Выполнено.
action-state-dropped = Снято организатором.
action-done = Выполнено
action-milestone = Сделать вехой
action-drop = Снять поручение
action-reopen = Вернуть в работу
action-open = Открыть поручение
action-given = { $count ->
        [one] <b>Поручение записано.</b> Ответственный узнает о нём, когда утвердят протокол.
       *[other] <b>Поручения записаны: { $count }.</b> Ответственные узнают о них, когда утвердят протокол.
    }
action-given-notice = { $count ->
        [one] <b>Поручение записано.</b> Ответственный получил сообщение.
       *[other] <b>Поручения записаны: { $count }.</b> Ответственные получили сообщения.
    }
action-assigned = { $count ->
        [one] Вашей организации дано поручение
       *[other] Вашей организации дано поручений: { $count }
    }
action-assigned-you = { $count ->
        [one] Вам дано поручение
       *[other] Вам дано поручений: { $count }
    }
action-reported = Поручение выполнено
action-dropped = Поручение снято, делать его не нужно
action-reopened = Поручение возвращено в работу
action-on-agenda = <b>Сначала — исполнение поручений</b>
    { $lines }
action-late = { $item }, <b>срок прошёл</b>
action-more = И ещё { $count }.
task-action = выполнить поручение: { $text }
question-duties = <b>Кто, что и до какого числа?</b> Одна строка — одно поручение, можно сразу несколько. Поручение можно дать организации, человеку или всем участникам.

    Например:
    ЦКР — подготовить справку о формах — 11 июля
    Иванову до 15 июля подготовить устав
form-name-duties = поручения
action-line-shape = Строка { $number }: «{ $line }». Нужны три части: кто — что — до какого числа. Исправьте её и пришлите всё ещё раз.
action-day-shape = Строка { $number }: срок «{ $due }» непонятен или уже прошёл. Напишите, например: 11 июля. Исправьте его и пришлите всё ещё раз.
action-who-unknown = Строка { $number }: участника или представителя «{ $who }» нет. Проверьте название по списку: /participants. Исправьте его и пришлите всё ещё раз.
action-who-unclear = Строка { $number }: под «{ $who }» подходят несколько участников: { $names }. Напишите название полностью и пришлите всё ещё раз.
action-person-unclear = Строка { $number }: «{ $who }» — это несколько человек: { $names }. Напишите имя полностью и пришлите всё ещё раз.
action-too-many = За один раз можно дать не больше { $limit } поручений. Пришлите остальные следующим сообщением.
action-missing = Такого поручения нет.
action-not-yours = Это поручение дано другой организации.
action-settled = Это поручение уже выполнено или снято.
action-of-everybody = Поручение дано всем участникам, а у вехи один ответственный. Добавьте веху в дорожной карте: /roadmap.
