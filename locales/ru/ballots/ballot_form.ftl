# The questions that describe a ballot, and the changes of its roll.

record-name-ballot = Голосование
search-kind-ballot = Голосования
form-name-ballot = голосование
form-send-ballot = Готово
question-ballot_question = <b>Что ставится на голосование?</b>

    Напишите решение так, как оно войдёт в протокол: «Утвердить смету на 2026 год».
label-ballot_question = Вопрос
question-ballot_correction = <b>Редакционная поправка</b>

    Слова, за которые уже голосовали, не меняются. Напишите текст без опечаток: он встанет рядом с ними. Если ошибка меняет смысл, отмените голосование и проведите новое.
label-ballot_correction = Поправка
question-ballot_kind = <b>Какое это голосование?</b>

    Предложение принимают или отклоняют. Варианты и кандидатов отмечают или расставляют по предпочтению. Выборы определяют, какие организации войдут в совет или рабочую группу.
label-ballot_kind = Вид
ballot-kind-motion = Предложение
ballot-kind-choice = Выбор варианта
ballot-kind-ranking = По предпочтению
ballot-kind-election = Выборы в орган
ballot-impossible-election = Выборы в орган здесь могут подготовить только организаторы. Обратитесь к ним.
question-ballot_options = <b>Какие варианты или кандидаты?</b>

    Каждый с новой строки, до 20. «Против всех» и «Воздержаться» добавятся сами. За единственного кандидата голосуют «за» и «против».
label-ballot_options = Варианты
ballot-too-many-options = Вариантов слишком много: не больше { $most }. Сократите список.
ballot-option-too-long = Вариант «{ $option }» длиннее { $most } знаков. Сократите его и отправьте список ещё раз.
ballot-same-options = Вариант «{ $option }» повторяется. Уберите повтор и отправьте список ещё раз.
ballot-only-built-in-options = «{ $option }» уже есть в каждом бюллетене. Напишите сами варианты или кандидатов.
ballot-built-in-instead = «{ $option }» убрано из вариантов: для этого в бюллетене есть своя кнопка, и такие голоса никого не избирают.
ballot-options-are-fixed = Голосование уже открыто: названия вариантов можно исправить, но их должно остаться { $count }. Для другого списка удалите или отмените голосование и проведите новое.
question-ballot_seats = <b>Сколько вариантов побеждает?</b>

    Выберите или напишите число. «Только порядок» расставит все варианты по местам без победителя.
label-ballot_seats = Мест
ballot-seats-1 = 1
ballot-seats-2 = 2
ballot-seats-3 = 3
ballot-seats-5 = 5
ballot-seats-7 = 7
ballot-seats-order = Только порядок
ballot-seats-shape = Напишите число от 1 до { $most } или нажмите кнопку.
question-ballot_resolution = <b>Как записать решение?</b>

    Участники увидят его до голосования, вместо готового текста. Место победителя обозначьте чертой: «Поручить аудит: ___». Текст для одного варианта пишите отдельной строкой: «Фонд: Создать фонд развития».
label-ballot_resolution = Текст решения
ballot-resolution-no-option = В тексте решения есть строка для варианта «{ $option }», но такого варианта нет. Исправьте название или, если это общий текст, обозначьте место победителя чертой: ___.
ballot-resolution-several-seats = Побеждает несколько вариантов, поэтому текст решения должен быть общим. Уберите строки для отдельных вариантов и обозначьте место победителей чертой: ___.
question-ballot_elected_body = <b>В какой орган избирают?</b>
label-ballot_elected_body = Куда избирают
question-ballot_new_body = <b>Как назвать новый орган?</b>

    Например, «Совет кластера». Он появится вместе с голосованием, а правила можно будет изменить в его карточке.
field-ballot_new_body = <b>Название нового органа,</b> если его ещё нет. Например, «Совет кластера».
label-ballot_new_body = Новый орган
ballot-body-exists = Орган «{ $name }» уже есть. Выберите его или назовите новый иначе.
question-ballot_election_effect = <b>Избранные дополнят нынешний состав или заменят его?</b>

    На довыборах прежние члены остаются. Если состав избирают заново, в нём будут только избранные.
label-ballot_election_effect = Избранные
ballot-election-effect-add = Дополнят состав
ballot-election-effect-replace = Заменят состав
ballot-candidate-is-member = Уже в составе органа и потому в довыборах не участвуют: { $names }. Проверьте остальных кандидатов.
question-ballot_candidates = <b>Какие организации выдвинуты?</b>

    Не больше 20.
label-ballot_candidates = Кандидаты
question-ballot_elected_seats = <b>Сколько мест нужно заполнить?</b>

    Выберите или напишите число.
label-ballot_elected_seats = Сколько избрать
question-ballot_procedure = <b>Как голосуют?</b>

    При открытом голосовании в итогах видно, кто как голосовал. При тайном видно только, кто участвовал.
label-ballot_procedure = Способ
ballot-procedure-open = Открыто
ballot-procedure-secret = Тайно
ballot-procedure-paper = Бюллетенями
ballot-impossible-paper = Бумажные бюллетени бывают только в зале. Выберите «Открыто» или «Тайно».
question-ballot_majority = <b>Какое нужно большинство?</b>

    Обычно действуют правила органа, который голосует.
label-ballot_majority = Большинство
ballot-majority-body = По правилам органа
ballot-majority-most_votes = Больше голосов
ballot-majority-two_thirds = Две трети
ballot-majority-three_quarters = Три четверти
ballot-majority-unanimous = Единогласно
ballot-majority-half_of_all = Больше половины от всех
ballot-majority-two_thirds_of_all = Две трети от всех
ballot-majority-three_quarters_of_all = Три четверти от всех
ballot-majority-all = Все до одного
ballot-impossible-most_votes = «Больше голосов» подходит только для выбора среди вариантов. Выберите другое большинство.
ballot-most-votes-too-weak = По правилам этого органа простого большинства мало, поэтому «Больше голосов» подходит только для выборов в орган. Выберите большинство по правилам органа или более строгое.
ballot-ranking-too-weak = По правилам этого органа простого большинства мало, а голосование по предпочтению не покажет, набрано ли нужное. Подойдёт «Выбор варианта».
question-ballot_is_procedural = <b>Это не решение, а поправка или порядок ведения</b>

    Такое голосование записывается в протокол, но не в реестр решений.
label-ballot_is_procedural = Только в протокол
question-ballot_milestone = <b>Какой пункт дорожной карты завершает это решение?</b>

    Он будет отмечен как выполненный, когда решение станет окончательным.
label-ballot_milestone = Пункт дорожной карты
question-ballot_leaves_out = <b>Не все голосуют по этому вопросу</b>

    Например, сторона сделки. Такие организации не считаются и в кворуме.
label-ballot_leaves_out = Ограничить состав
question-ballot_left_out = <b>Кто не голосует по этому вопросу?</b>
label-ballot_left_out = Не голосуют
question-ballot_left_out_reason = <b>Почему они не голосуют?</b>

    Причину увидят участники, и она войдёт в протокол.
label-ballot_left_out_reason = Причина
ballot-send-corrected = Отправить исправленное
ballot-cancel = Отменить
ballot-cancelling = Отмена голосования
question-ballot_reason = <b>Почему голосование отменяется?</b>

    Причину увидят участники.
ballot-cancel-sure = Отменить голосование «{ $title }»?
ballot-cancel-yes = Да, отменить
ballot-cancelled = Отменено.
ballot-cancelled-by = Отменено { $at }, { $name }
absentee-and-more = (и ещё { $count } { $count ->
        [one] вопрос
        [few] вопроса
       *[many] вопросов
    })

roll-changed = С прошлого голосования { $changes }: см. «Подробнее».
roll-first = Список голосующих и их представители — в разделе «Подробнее».
roll-first-with-organisers = Список голосующих и их представители — в разделе «Подробнее». Организаторы среди представителей: { $names }.
roll-with-representatives = Голосующие и их представители
roll-organiser = { $name } (организатор)
roll-no-representative = представителя нет
roll-count-added = в список { $count ->
        [one] добавилась { $count } организация
        [few] добавились { $count } организации
       *[other] добавились { $count } организаций
    }
roll-count-removed = из списка голосующих { $count ->
        [one] выбыла { $count } организация
        [few] выбыли { $count } организации
       *[other] выбыли { $count } организаций
    }
roll-count-listed = организаторы внесли { $count ->
        [one] { $count } представителя
       *[other] { $count } представителей
    }
roll-changes = Что изменилось после голосования { $day }
roll-change-added = { $organisation }: теперь голосует — { $people }
roll-change-removed = { $organisation }: больше не голосует
roll-change-listed = { $organisation }: организаторы внесли представителя — { $name }
