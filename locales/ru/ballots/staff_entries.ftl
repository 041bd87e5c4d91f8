entry-notice = Запись за вашу организацию: { $organisation }
entry-vote = Голос «{ $choice }» в голосовании № { NUMBER($number, useGrouping: 0) } «{ $title }», { $ground ->
        [hand] подан на собрании
        [paper] с бумаги
        [expired] по истёкшей доверенности
       *[phone] со слов по телефону
    }. Кто внёс: { $name }.
entry-check_in = Присутствие на собрании «{ $title }». Кто внёс: { $name }.
entry-removal = Снята отметка о присутствии на собрании «{ $title }». Кто снял: { $name }.
entry-earlier = Раньше внесено и ещё не подтверждено:
    { $lines }
entry-already-answered = Эта запись уже подтверждена, оспорена или заменена.
entry-why-confirm = Подтвердите, чтобы итоги голосования могли вступить в силу.
entry-answer = Подтвердить или оспорить
entry-confirm = Всё верно
entry-confirm-all = Все записи верны
entry-dispute = Оспорить
entry-confirmed = Спасибо, подтверждено.
entry-disputed = Возражение записано, организаторам сообщили. Его покажут рядом с итогами, которых оно касается.
entry-vote-yourself = Проголосовать самим
entry-withdraw-dispute = Снять возражение
entry-replaced = Эту запись заменил более поздний голос.
entry-cannot-confirm = Подтвердить запись может только представитель с полномочиями, который сам её не вносил.
entry-dispute-line = { $organisation } оспаривает { $kind ->
        [vote] внесённый голос
        [check_in] отметку о присутствии
       *[removal] снятие отметки о присутствии
    } (автор записи: { $name }).
entry-dispute-notice = «{ $title }»: { $dispute }

verdict-provisional = предварительно — { $verdict }
verdict-alone = { $verdict } (записано единолично)
minutes-provisional = Предварительный итог: { $verdict }.
result-proposed-text = Предложено: { $text }
result-leading = Предварительно впереди: { $options }.
provisional-names = { $name }
provisional-waiting = Итог предварительный: он зависит от неподтверждённых записей (кто внёс: { $authors }). Он вступит в силу, когда их { $entered ->
        [late] подтвердит второй человек
       *[in_time] подтвердят организации или второй человек
    }, а если нет возражений — { $at }.
provisional-ask-reviewer = Итог голосования № { NUMBER($number, useGrouping: 0) } предварительный: записи внесены за организации. { $entered ->
        [late] Подтвердить их может одним нажатием { $names }
       *[in_time] Подтвердить могут они сами или одним нажатием { $names }
    }; иначе он вступит в силу { $at }.
provisional-name-chair = Итог голосования № { NUMBER($number, useGrouping: 0) } предварительный: записи внесены за организации. { $entered ->
        [late] Назначьте председателем другого человека
       *[in_time] Дождитесь их подтверждения или назначьте председателем другого человека
    }: он подтвердит одним нажатием. Иначе итог вступит в силу { $at }.
provisional-paper = Итог предварительный, пока подсчёт не подтвердит второй человек (кто внёс: { $authors }).
provisional-blocked = Итог предварительный: возражение может его изменить (кто внёс записи: { $authors }). Нужно решение второго человека или повторное голосование.
provisional-agreed = Организации подтвердили записи, от которых зависит итог.
provisional-confirmed = Кто внёс записи: { $authors }. Кто подтвердил: { $name }.
provisional-upheld = Кто внёс записи: { $authors }. Оспоренные записи оставлены в силе. Кто решил: { $name }. Причина: { $reason }
provisional-repeated = Голосование нужно повторить. Кто решил: { $name }. Причина: { $reason }
provisional-alone = Записано единолично, без подтверждения второго лица: { $authors }.
provisional-not-notified = Не удалось сразу известить: { $names }.
provisional-request = Проверьте предварительные итоги
provisional-result = <b>№ { NUMBER($number, useGrouping: 0) } «{ $title }»</b>: { $verdict }
provisional-papers = Выдано бюллетеней: { $issued }, недействительных: { $invalid }.
provisional-entered-by = Кто внёс: { $authors }.
provisional-confirm = { $count ->
        [1] Подтвердить итог
       *[other] Подтвердить итоги ({ $count })
    }
provisional-uphold = № { NUMBER($number, useGrouping: 0) }: оставить в силе
provisional-repeat = № { NUMBER($number, useGrouping: 0) }: голосовать заново
provisional-open = Проверить итоги
provisional-task = Проверьте предварительный итог «{ $title }»
provisional-nothing = Здесь нет итогов, которые ждут вашей проверки.
provisional-not-yours = Этот итог уже окончательный, оспорен, или его должен проверить кто-то другой.
provisional-done = Подтверждено итогов: { $count }. Участники увидят ваше имя.
provisional-ruled = Ваше решение опубликовано.
provisional-not-final = Итог пока предварительный. Повторите, когда он вступит в силу.
provisional-minutes-ready = «{ $title }»: предварительных итогов не осталось, протокол можно утвердить.
provisional-blocks-minutes = Протокол нельзя утвердить, пока предварительные итоги не вступят в силу.
provisional-blocks-minutes-until = Протокол можно будет утвердить, когда подтвердят предварительные итоги, а если нет возражений — { $at }.
question-entries_upheld = <b>Почему оспоренные записи остаются в силе?</b> Причину и ваше имя увидят все участники.
form-name-entries_upheld = решение по возражению
question-repeat_ordered = <b>Почему голосование нужно повторить?</b> Причину и ваше имя увидят все участники.
form-name-repeat_ordered = решение о повторном голосовании
form-send-entries_upheld = Опубликовать решение
form-send-repeat_ordered = Опубликовать решение
provisional-sure-entries_upheld = Сделать итог «{ $title }» окончательным? Причина: { $reason }
provisional-sure-repeat_ordered = Аннулировать итог «{ $title }», чтобы проголосовать заново? Причина: { $reason }
