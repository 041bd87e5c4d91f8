# Non-responders: contacts, reminders and manually entered answers.

silent-whom-to-phone = <b>Позвоните тем, до кого не доходят сообщения: { $count }</b>
    { $lines }
silent-line = { $name }: { $person }, { $phone }
silent-nobody = { $name }: представителя и телефона у нас нет
silent-more = и ещё { $count }

silent-button = Кто не ответил
silent-list = <b>Не ответили: { $count }</b>
    { $title }
silent-since = Ответа ждём с { $day }.
silent-lost = <b>Позвоните: сообщения до них не доходят</b>
    { $lines }
silent-reached = <b>Могут ответить сами</b>
    { $lines }
silent-none = Ответили все.
silent-about = { $about } — { $who }
silent-line-since = { $who }; ждём с { $day }

silent-remind = Напомнить: { $count }
silent-reminder-goes = <b>Напоминание отправляется.</b> Его { $people ->
        [one] получит { $people } человек
        [few] получат { $people } человека
       *[other] получат { $people } человек
    }.
silent-reminder-waits = <b>Сейчас тихие часы: напоминание уйдёт { $at }.</b> Его { $people ->
        [one] получит { $people } человек
        [few] получат { $people } человека
       *[other] получат { $people } человек
    }.
silent-nobody-to-remind = Напоминать некому: остались только те, до кого не доходят сообщения, или ответа уже не ждут.
silent-reminded = Напоминание уже отправили: { $at }. Следующее можно отправить через час после него: { $next }.

silent-enter = Отметить ответ
silent-choose = <b>Чей ответ вы получили?</b> Нажмите номер.
    { $title }
silent-entered-before = { $name }: { $answer }
silent-what = <b>Что ответили?</b> { $name }
    { $title }
silent-answer = «{ $answer }», { $source }
silent-name = { $name } — { $source }
silent-entered = <b>Ответ отмечен. { $name }: { $answer }.</b> Организация получит сообщение об этом.
silent-entered-lost = <b>Ответ отмечен. { $name }: { $answer }.</b>
silent-nothing-to-enter = Ответы здесь больше не отмечают. Показываем, как обстоят дела сейчас.
silent-answered-itself = Эта организация уже ответила сама: её ответ остаётся.
silent-entered-already = Такой ответ уже записан.

source-phone = по телефону
source-letter = письмом
source-paper = на бумаге
source-button-phone = По телефону
source-button-letter = Письмом
source-button-paper = На бумаге
question-source = <b>Как вы получили ответ?</b> Нажмите кнопку или напишите своими словами, например «лично на совещании».
form-name-answer_source = ответ организации
