# Closing a meeting; draft and approved minutes.

meeting-close = Закрыть собрание
meeting-close-sure = Закрыть собрание?
meeting-close-sure-text = Регистрация закончится, а организаторы получат проект протокола. Отменить это нельзя.
meeting-close-yes = Да, закрыть собрание
meeting-closed = Собрание завершено, проект протокола готов
meeting-closed-text = Проверьте его и утвердите: до этого его видят только организаторы.
    { $title }
task-minutes-held = проверить проект протокола, пока итоги предварительные: { $title }
task-minutes = утвердить протокол: { $title }

minutes-draft = Проект протокола
minutes-head = ПРОТОКОЛ № { NUMBER($number, useGrouping: 0) } от { $date }
minutes-draft-head = ПРОЕКТ ПРОТОКОЛА № { NUMBER($number, useGrouping: 0) } от { $date }
minutes-chair = Председательствующий: { $name }
minutes-secretary = Секретарь: { $name }
minutes-counted = Счётная комиссия: { $names }
minutes-label-chair = Председательствующий
minutes-label-secretary = Секретарь
minutes-label-tellers = Счётная комиссия
minutes-present = <b>Присутствовали участники с правом голоса: { $count }</b> (очно — { $in_person }, дистанционно — { $online })
    { $lines }
minutes-invited = <b>Приглашённые без права голоса</b>
    { $lines }
minutes-line = { $name } — { $representative }{ $mode }{ $authority }{ $remark }
minutes-guest = Гость
minutes-line-late = внесено после собрания
minutes-line-left = присутствие не до конца собрания
minutes-entered-late = Участников внесли организаторы после собрания: { $at }.
minutes-counted-then = При голосованиях учтены организации, зарегистрированные в тот момент: { $numbers }.
minutes-quorum-lost = Кворум утрачен в ходе собрания. К закрытию осталось участников с правом голоса: { $count } из { $eligible }.
minutes-removed = Учтены при голосованиях, но не значатся среди присутствовавших: { $names }.
minutes-acts-as-head = устав
minutes-acts-as-proxy = доверенность от { $issued }
minutes-acts-by-number = доверенность № { $number } от { $issued }
minutes-acts-as-self = лично
minutes-mode-in_person = очно
minutes-mode-online = дистанционно
minutes-heard = <b>{ $number }. СЛУШАЛИ:</b> { $title }{ $speaker }
minutes-not-heard = <b>{ $number }. { $title }</b>{ $speaker }
minutes-spoke = <b>ВЫСТУПИЛИ:</b>
    { $lines }
minutes-resolved = <b>РЕШИЛИ:</b> { $text }
minutes-noted = Принять информацию к сведению.
minutes-undecided = Решение по вопросу не принималось.
minutes-nothing-raised = Других вопросов не было.
minutes-proposed = <b>ПРЕДЛОЖЕНО:</b> { $text }
minutes-votes = Голосовали: { $votes }. { $verdict }
minutes-against = Голосовали против и просили внести это в протокол: { $names }.
minutes-opinion = <b>Особое мнение, { $who }:</b> { $text }
minutes-and = { $before }, { $tally }
minutes-tally = «{ $choice }» — { $votes }
minutes-entered = Голоса внесены за участников:
    { $lines }
minutes-entered-vote = { $name } — «{ $choice }» ({ $basis })
minutes-apologies = Предупредили, что не придут: { $names }.
minutes-source-hand = по поднятой руке
minutes-source-online = по видеосвязи
minutes-source-paper = с бумаги
minutes-source-phone = по телефону
minutes-reworded = Формулировка изменена после извещения: было «{ $was }».
minutes-admitted = Основание для решения: { $reason }
minutes-added-late = Включено дополнительно.
minutes-added = Включено дополнительно: { $reason }
minutes-choice-for = за
minutes-choice-against = против
minutes-choice-abstain = воздержались
minutes-verdict-adopted = Решение принято.
minutes-verdict-not_adopted = Решение не принято.
minutes-verdict-no_quorum = Кворума нет, решение не принято.
minutes-verdict-run_off = Решение не принято, будет второй тур.
minutes-verdict-tie = Решение не принято: из-за равенства нужно повторное голосование.
minutes-vote-entered-later = Голоса внесены после собрания: { $at }.
minutes-vote-ended = Голосование закрыто: { $at }.
minutes-voted-again = Голосовали повторно.
minutes-actions = <b>ПОРУЧЕНИЯ</b>
    { $lines }
minutes-action = { $who }: { $text } — до { $due }
minutes-actions-given = Дать поручения, перечень — в приложении № 1.
minutes-force-advisory = Решения носят рекомендательный характер.
minutes-force-founding_preparatory = Решения об учреждении оформляются отдельно и подписываются всеми учредителями.
minutes-force-statutory = Решения приняты по правилам устава.
minutes-annexes = <b>Приложения</b>
    { $lines }
minutes-annex = Приложение № { $number }. { $title }
minutes-annex-duties = Перечень поручений
minutes-annex-attendance = Лист регистрации
minutes-annex-votes = Итоги голосования по участникам
minutes-ballot-first = Сначала завершите голосование «{ $title }»: собрание закрывают, когда подведён итог.
minutes-ballots-left = <b>Не открыты голосования:</b>
    { $lines }
    Они вернутся в готовящиеся, организаторы получат сообщение.
minutes-ballot-left = Вопрос { $item }: { $title }
minutes-signatures = Председательствующий ________________ { $chair }
    Секретарь ________________ { $secretary }

minutes-draft-hidden = Участники получат протокол, когда вы его утвердите.
minutes-gaps = { $count ->
        [one] Проверьте пункт { $items }: решение по нему не записано.
       *[other] Проверьте пункты { $items }: решения по ним не записаны.
    }
minutes-no-signers = Назовите председательствующего и секретаря: они подписывают протокол.
minutes-correct = Исправить по пунктам
minutes-signers = Председатель и секретарь
minutes-approve = Утвердить протокол
minutes-files = Файлы
minutes-wrong = Сообщить об ошибке всем
minutes-corrections = <b>Исправления к протоколу</b> (внесены организатором, на голосование не ставились)
    { $lines }
minutes-correction = { $at }: { $text }
minutes-not-yet = Протокола ещё нет: его проект появится, когда организатор закроет собрание.
minutes-not-approved-yet = Протокол готовится. Когда его утвердят, он придёт вам.
minutes-are-approved = Протокол № { NUMBER($number, useGrouping: 0) } уже утверждён, его слова не меняются. Об ошибке можно сообщить всем: откройте протокол и нажмите «Сообщить об ошибке всем».
minutes-are-a-draft = Протокол ещё не утверждён. Сначала исправьте проект и утвердите его.

# Correcting attendance in the draft minutes.

attendee-button = Кто был на собрании
attendee-sure-away = { $name }: убрать из протокола?
attendee-voted = <b>Эта организация голосовала:</b>
    { $lines }
    Её голос останется в итогах. Протокол объяснит, почему её нет среди присутствовавших.
attendee-vote = «{ $title }» — { $choice }
attendee-vote-decisive = «{ $title }» — { $choice }. <b>Голос был решающим:</b> без него итог другой — { $verdict }.
attendee-loses-quorum = <b>С этим исправлением кворума не станет, и решения собрания можно будет оспорить.</b> Итоги голосований останутся прежними: они подсчитаны по тем, кто был отмечен во время собрания.
attendee-yes = Да, исправить
minutes-source-expired = по истёкшей доверенности
minutes-acts-by-undated-number = доверенность № { $number }
minutes-acts-by-power = доверенность
minutes-line-expired = срок доверенности истёк
