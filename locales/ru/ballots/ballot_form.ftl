# The questions that describe a ballot, and the changes of its roll.

record-name-ballot = Голосование
search-kind-ballot = Голосования
form-name-ballot = голосование
form-send-ballot = Добавить в повестку
question-ballot_question = <b>Что ставится на голосование?</b>

    Напишите решение так, как оно войдёт в протокол: «Утвердить смету на 2026 год».
question-ballot_motion = <b>Что предлагается решить?</b>

    Напишите решение так, как оно войдёт в протокол: «Утвердить смету».
question-ballot_choice = <b>Какой вопрос?</b>
question-ballot_post = <b>Как назвать эти выборы?</b>

    Например: «Выборы председателя совета».
ballot-ask-question-and-options = <b>Какой вопрос и какие варианты?</b>

    Каждый с новой строки. Например:
    Кому поручить аудит?
    ООО «Ромашка»
    АО «Василёк»
ballot-ask-post-and-people = <b>Какая должность и кто выдвинут?</b>

    Сначала должность, затем кандидаты, каждый с новой строки. Например:
    Избрать председателя совета
    Анна Смирнова
    Борис Заречный
label-ballot_question = Вопрос
question-ballot_correction = <b>Редакционная поправка</b>

    Слова, за которые уже голосовали, не меняются. Напишите текст без опечаток: он встанет рядом с ними. Если ошибка меняет смысл, отмените голосование и проведите новое.
label-ballot_correction = Поправка
question-ballot_kind = <b>Какое нужно решение?</b>
label-ballot_kind = Вид
ballot-kind-date_poll = Опрос: подобрать дату
ballot-kind-opinion_poll = Опрос: узнать мнение
ballot-kind-motion = Решение: за или против
ballot-kind-choice = Решение: один из вариантов
ballot-kind-ranking = Решение: по предпочтению
ballot-kind-legal_form = Решение: правовая форма
ballot-kind-election = Решение: выборы
ballot-kind-name-motion = За или против
ballot-kind-name-choice = Один из вариантов
ballot-kind-name-ranking = По предпочтению
ballot-kind-name-legal_form = Правовая форма
ballot-kind-name-election = Выборы
question-ballot_elects = <b>Избираем людей или организации?</b>
label-ballot_elects = Кого избираем
ballot-elects-people = Людей на должность
ballot-elects-organisations = Организации в совет или группу
ballot-impossible-election = Выборы в совет или группу здесь могут подготовить только организаторы. Обратитесь к ним.
question-ballot_options = <b>Какие варианты?</b>

    Каждый с новой строки, до 20. «Против всех» и «Воздержаться» добавятся сами.
question-ballot_people = <b>Кто выдвинут?</b>
    
    Каждый кандидат с новой строки; должность — в скобках.
label-ballot_options = Варианты
ballot-too-many-options = Вариантов слишком много: не больше { $most }. Сократите список.
ballot-option-too-long = Вариант «{ $option }» длиннее { $most } знаков. Сократите его и отправьте список ещё раз.
ballot-same-options = Вариант «{ $option }» повторяется. Уберите повтор и отправьте список ещё раз.
ballot-only-built-in-options = «{ $option }» уже есть в каждом бюллетене. Напишите сами варианты или кандидатов.
ballot-built-in-instead = «{ $option }» убрано из вариантов: для этого в бюллетене есть своя кнопка, и такие голоса никого не избирают.
ballot-options-are-fixed = Голосование уже открыто: названия вариантов можно исправить, но их должно остаться { $count }. Для другого списка удалите или отмените голосование и проведите новое.
question-ballot_seats = <b>Сколько вариантов побеждает?</b>

    Выберите или напишите число. «Только порядок» расставит все варианты по местам без победителя.
label-ballot_seats = Победителей
ballot-seats-1 = 1
ballot-seats-2 = 2
ballot-seats-3 = 3
ballot-seats-order = Только порядок
ballot-seats-shape = Напишите число от 1 до { $most }.
question-ballot_resolution = <b>С каких слов начнётся решение?</b>
    
    Победивший вариант закончит фразу. Например: Утвердить аудитором
label-ballot_resolution = Решение
ballot-resolution-usual = Обычная формулировка
ballot-resolution-is-question = Это вопрос, а нужно начало решения, например «Утвердить аудитором».
ballot-resolution-no-option = В тексте решения есть строка для варианта «{ $option }», но такого варианта нет. Исправьте название или, если это общий текст, обозначьте место победителя чертой: ___.
ballot-resolution-several-seats = Побеждает несколько вариантов, поэтому текст решения должен быть общим. Уберите строки для отдельных вариантов и обозначьте место победителей чертой: ___.
question-ballot_elected_body = <b>Куда избираем?</b>
ballot-another-body = Новый совет или группа
ballot-usual-body-name = Совет кластера
absentee-election = Выборы в { $body }
label-ballot_elected_body = Куда избираем
question-ballot_new_body = <b>Как назовём новый совет или группу?</b>
field-ballot_new_body = <b>Название нового совета или группы,</b> если их ещё нет. Например, «Совет кластера».
label-ballot_new_body = Название
ballot-body-exists = «{ $name }» уже есть. Выберите это название из списка или напишите другое.
question-ballot_election_effect = <b>Дополнить состав или избрать заново?</b>

    На довыборах прежние члены остаются. Если состав избирают заново, в нём будут только избранные.
label-ballot_election_effect = Прежние члены
ballot-election-effect-add = Дополнить состав
ballot-election-effect-replace = Избрать заново
ballot-candidate-is-member = Уже в составе и потому в довыборах не участвуют: { $names }. Проверьте остальных кандидатов.
question-ballot_candidates = <b>Кто выдвинут?</b>
label-ballot_candidates = Кандидаты
question-ballot_elected_seats = <b>Сколько мест нужно заполнить?</b>
    
    Напишите число.
label-ballot_elected_seats = Число мест
question-ballot_procedure = <b>Голосуем открыто или тайно?</b>

    Открыто: видно, кто как голосовал.
    Тайно: видно только, кто участвовал.
label-ballot_procedure = Открыто/тайно
ballot-procedure-open = Открыто
ballot-procedure-secret = Тайно
ballot-secret-by-phone = Тайно, с телефонов
ballot-procedure-paper = Тайно, на бумаге
ballot-impossible-paper = Бумажные бюллетени бывают только в зале. Выберите «Открыто» или «Тайно».
question-ballot_majority = <b>Какое нужно большинство?</b>
label-ballot_majority = Большинство
ballot-majority-body = Как требуют правила
ballot-majority-most_votes = Больше голосов
ballot-majority-two_thirds = Две трети
ballot-majority-three_quarters = Три четверти
ballot-majority-unanimous = Единогласно
ballot-majority-half_of_all = Больше половины от всех
ballot-majority-two_thirds_of_all = Две трети от всех
ballot-majority-three_quarters_of_all = Три четверти от всех
ballot-majority-all = Все до одного
ballot-impossible-most_votes = «Больше голосов» подходит только для выбора среди вариантов. Выберите другое большинство.
ballot-most-votes-too-weak = Правила требуют больше простого большинства, поэтому «Больше голосов» подходит только для выборов в совет или группу. Выберите «{ ballot-majority-body }» или более строгое большинство.
ballot-ranking-too-weak = Правила требуют больше простого большинства, а голосование по предпочтению не покажет, набрано ли нужное. Выберите «{ ballot-kind-choice }».
question-ballot_is_procedural = <b>Процедурный вопрос, не решение</b>

    Например, поправка или порядок ведения. Такое голосование записывается в протокол, но не в реестр решений.
label-ballot_is_procedural = Процедурный вопрос, не решение
question-ballot_milestone = <b>Какой пункт дорожной карты закроет это решение?</b>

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
ballot-echo-item = Вопрос { $number } · { $title }
ballot-review-for-item = { $body }, { $day }: добавить голосование к вопросу { $number }?
ballot-review-milestone = Решение закроет пункт дорожной карты «{ $title }».
ballot-review-force-founding_preparatory = Решение готовит учреждение, которое оформляют и подписывают отдельно.
ballot-review-force-statutory = Решение принимается по уставу.
ballot-give-options = Дать варианты
ballot-warn-no-options = ⚠️ <b>Ответить смогут только «за» или «против».</b> Чтобы выбирали из вариантов, нажмите «{ ballot-give-options }».
ballot-warn-few-candidates = ⚠️ <b>Кандидатов меньше, чем мест:</b> все { $seats } заполнить не получится.
ballot-warn-elects-itself = ⚠️ <b>Голосует только нынешний состав:</b> он избирает сам себя.
ballot-warn-unseated = ⚠️ <b>Не выдвинуты и потеряют места:</b> { $names }
ballot-warn-no-phone = ⚠️ <b>Не смогут голосовать с телефона:</b> { $names }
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

roll-changed = После голосования { $day } { $changes }: см. «Подробнее».
roll-first = Список голосующих и их представители — в разделе «Подробнее».
roll-first-with-organisers = Список голосующих и их представители — в разделе «Подробнее». Организаторы среди представителей: { $names }.
roll-with-representatives = Голосующие и их представители
roll-organiser = { $name } (организатор)
roll-no-representative = представителя нет
roll-represented-by = представляет: { $names }
roll-also-represented-by = также представляет: { $names }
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
