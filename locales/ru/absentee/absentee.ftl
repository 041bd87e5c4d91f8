# Absentee votes and the Ballots section.

ballots-none = Сейчас голосований и опросов нет
ballots-none-for-staff = Напишите вопрос, а рассылку, напоминания и подсчёт мы возьмём на себя.
ballots-none-for-member = Когда понадобится ваш голос, мы пришлём сообщение.
ballots-no-results = Итогов пока нет
ballots-results-come = Здесь появятся завершённые голосования и закрытые опросы.
ballots-tab-open = Идут
ballots-tab-closed = Завершены
ballots-unsent = Ещё не разосланы
ballots-unsigned = Ждут подписи протокола
ballots-kind-hall = В зале
ballots-kind-remote = Заочно
ballots-kind-poll = Опрос
ballots-poll-open = Идёт опрос
ballots-awaits-vote = Ждём вашего голоса
ballots-has-voted = Голос подан
ballots-awaits-answer = Ждём вашего ответа
ballots-has-answered = Вы ответили
absentee-new = Начать опрос или голосование
absentee-state-scheduled = Откроется { $at }
absentee-state-unsent = Не отправлено
absentee-state-unsigned = Итог ждёт подписи
absentee-state-closed = Завершено { $at }

# The form.

record-name-absentee_vote = Заочное голосование
form-name-absentee_vote = опрос или голосование
form-send-absentee_vote = Начать заочно
absentee-start-motion = Начать заочно: за или против
absentee-start-choice = Начать заочное голосование
form-name-proposal = голосование
form-name-absentee_question = ещё один вопрос
form-send-absentee_question = Добавить
question-absentee_kind = <b>Опросить или принять решение?</b>
    
    Здесь голосуют заочно. Для собрания откройте вопрос его повестки.
question-absentee_text = { question-ballot_motion } Несколько решений пронумеруйте: по каждому проголосуют отдельно.
absentee-split-whole = Одно, за весь текст
absentee-split-separate = По каждому пункту
label-absentee_split = Как голосуем
question-absentee_split = <b>Отдельные голосования или одно?</b>
absentee-too-many-questions = В одном голосовании может быть не больше { $most } вопросов. Остальные отправьте отдельно.
question-absentee_open_until = <b>До какого времени голосуют?</b>

    Напишите дату и время или, например, «через 2 недели в 18:00». Объявленный срок можно только продлить. { absentee-closes-early-if }
field-absentee_open_until = <b>До какого времени голосуют?</b> Объявленный срок можно только продлить. { absentee-closes-early-if }
label-absentee_open_until = Срок
absentee-deadline-usual = Обычный срок
absentee-too-short = Слишком короткий срок. На голосование отводится не меньше { $days ->
        [one] { $days } рабочего дня
       *[other] { $days } рабочих дней
    } после рассылки; выходные и праздники не в счёт. Подойдёт { $advised } или позже.
absentee-only-later = Участникам объявлен срок: { $at }. Его можно только продлить. Закрыть голосование раньше можно, когда все проголосуют сами.
question-absentee_body = <b>Кто голосует?</b>

    Общее собрание — это все участники с правом голоса.
label-absentee_body = Кто голосует
question-absentee_opens_at = <b>Когда разослать?</b>

    Выберите или напишите день и время. До рассылки можно добавить вопросы любого вида.
field-absentee_opens_at = <b>Когда разослать?</b> До рассылки можно добавить вопросы любого вида.
label-absentee_opens_at = Рассылка
question-absentee_files = <b>Какие материалы приложить?</b>

    Каждый файл до 20 МБ.
label-absentee_files = Файлы
question-absentee_item = <b>Голосовать не заочно, а на собрании?</b>

    Выберите вопрос повестки.
label-absentee_item = На собрании
label-absentee_covering_text = Сопроводительный текст
question-absentee_covering_text = <b>Сопроводительный текст</b>

    С него начнётся извещение. На голосование он не ставится и в протокол не входит. Если не указать: «Просим вашу организацию проголосовать».
absentee-voted-before-you = Ваша организация уже проголосовала. Вас внесли в список после начала голосования, поэтому изменить этот голос вы не можете. Итог мы пришлём.
absentee-covering-text = Просим вашу организацию проголосовать.
absentee-review = Начать { $count ->
        [1] голосование
       *[other] голосование по { $count } вопросам
    }?
absentee-review-same-question = <b>По этому вопросу уже начато голосование,</b> и итог ещё не окончательный. Это будет второе.
absentee-review-addition = Добавить этот вопрос?
absentee-review-body = { $body }, заочно и { $procedure ->
        [open] открыто
       *[secret] тайно
    }.

# The notice and the card.

absentee-heading = { $count ->
        [1] Заочное голосование
        [one] Заочное голосование: { $count } вопрос
        [few] Заочное голосование: { $count } вопроса
       *[other] Заочное голосование: { $count } вопросов
    }
absentee-question-withdrawn = Голосование по вопросу отменено
absentee-numbered = <b>{ $number }.</b> { $question }
absentee-reminder-news = Проголосуйте { $by }
absentee-reminder-open-questions = { $count ->
        [1] Вашей организации осталось проголосовать по одному вопросу:
       *[other] Вашей организации осталось проголосовать по этим вопросам:
    }
absentee-withdrawn = <b>{ $number }.</b> Голосование по вопросу отменено. Причина: { $reason }
absentee-options = Варианты: { $options }
absentee-is-secret = Голосование тайное.
absentee-left-out = { $count ->
        [1] Не голосует
       *[other] Не голосуют
    } { $names }. Причина: { $reason }
absentee-is-over = Голосование завершено
absentee-my-vote = Мои голоса
absentee-send-now = Отправить сейчас голосующим
absentee-add-question = Добавить вопрос
absentee-is-sent = Голосование уже разослано или отменено. Для нового вопроса создайте новое голосование.
absentee-not-opened-title = Голосование не разослано: «{ $title }»
absentee-not-opened = Откройте его, исправьте и разошлите.
absentee-withdrawal-title = Снят вопрос с голосования, которое идёт до { $day }
absentee-question-deleted = Один из вопросов попал в наше извещение по ошибке и удалён. Голосовать по нему не нужно.
absentee-question-cancelled =
    Голосование по вопросу «{ $question }» отменено. Поданные по нему голоса не учитываются.
    Причина: { $reason }
absentee-questions-left = { $count ->
        [1] На голосовании остаётся вопрос:
       *[other] На голосовании остаются вопросы:
    }
absentee-other-votes-stand = Если ваша организация уже проголосовала, заново голосовать не нужно.
absentee-withdrawal-is-told = Тем, кто получил извещение о голосовании, придёт уведомление.
absentee-cancelled-title = Голосование отменено: { $title }
absentee-was-announced = Это заочное голосование было объявлено { $at }. Голосовать больше не нужно.
absentee-votes-stand = Если ваша организация уже проголосовала, её голос остаётся в силе.
absentee-cancelled-notice = Поданные голоса не учитываются. Причина: { $reason }
absentee-extended-title = Голосование продлено: { $title }
absentee-extended = Из-за технического сбоя в последний день срок продлён: голосовать можно { $until }. Поданные голоса сохранены.
absentee-close = Подвести итог
absentee-closes-early-if = Подвести итог до срока можно, только когда каждая организация проголосует сама.
absentee-close-sure = <b>Закрыть голосование до срока?</b>
    Все организации проголосовали.

    Изменить голос будет уже нельзя, итог получат все.
absentee-close-yes = Да, закрыть
absentee-not-all-voted = Закрыть голосование до срока можно, только пока оно идёт и когда каждая организация сама проголосовала по всем вопросам.
absentee-task-call = Идёт последний день голосования, а { $count ->
        [one] { $count } организация не ответила
        [few] { $count } организации не ответили
       *[other] { $count } организаций не ответили
    }

# The result.

absentee-results-title = Итоги заочного голосования
absentee-verdict = <b>{ $verdict }</b>
absentee-next-round = { $count ->
        [1] Следующий тур
       *[other] Следующий тур: вопрос { $number }
    }
absentee-task-next-round = Нужен следующий тур голосования
