# Proposals that need a second organiser's approval.

proposal-pending = Решение вступит в силу { $at }: даём время на возражения. Раньше — если с ним согласится ещё один организатор. Все участники узнают о нём за сутки до срока.
proposal-pending-short = Вступит в силу { $at }: даём время на возражения.
proposal-manual = Решение вступит в силу, только когда с ним согласится ещё один организатор.
proposal-seconds = Подтвердить может: { $names }.

proposal-propose-vote = Дать право голоса
proposal-confirm-vote = Подтвердить право голоса
proposal-drop-vote = Оставить наблюдателем
proposal-open-vote = <b>Право голоса предложено, но ещё не действует.</b>
proposal-made-vote = { $name }: вы предложили право голоса
proposal-dropped-vote = { $name } остаётся наблюдателем, без голоса

proposal-confirm-exclusion = Подтвердить исключение
proposal-drop-exclusion = Отменить предложение
proposal-open-exclusion = <b>Предложено исключить эту организацию.</b> Причина: { $reason }
proposal-made-exclusion = { $name }: вы предложили исключить эту организацию
proposal-dropped-exclusion = { $name }: предложение об исключении отменено

proposal-confirm-readmission = Принять снова
proposal-drop-readmission = Отменить предложение
proposal-open-readmission = <b>Предложено принять эту организацию снова.</b>
proposal-made-readmission = { $name }: вы предложили принять эту организацию снова
proposal-dropped-readmission = { $name }: предложение принять организацию снова отменено

proposal-open-mandate = <b>Предложено принять нового представителя.</b> Его заявка — в списке заявок: /applications.

proposal-votes = { $count ->
        [one] Подтвердите право голоса новой организации
       *[other] Подтвердите право голоса новых организаций: { $count }
    }
proposal-votes-note = Если голос не нужен, откройте карточку участника: /participants.
proposal-organisation = { $name } (ИНН { $inn })
proposal-vote-line = Решение: { $by }
proposal-guest-line = Представлять и голосовать будет { $who }. Приглашение: { $by }
proposal-sign-in = Входит через { $address }
proposal-confirm-votes = { $count ->
        [one] Дать право голоса
       *[other] Дать голос всем ({ $count })
    }
proposal-votes-given = { $count ->
        [one] Право голоса подтверждено. Его получила { $count } организация
        [few] Право голоса подтверждено. Его получили { $count } организации
       *[other] Право голоса подтверждено. Его получили { $count } организаций
    }
proposal-no-votes = Права голоса больше не ждёт ни одна организация.
task-votes = подтвердить право голоса новых организаций: { $count }
task-open-votes = Право голоса

proposal-notice = Решения, которые вступят в силу через сутки: { $at }
proposal-notice-note = Их принял один организатор, поэтому сообщаем заранее. Если что-то неверно, напишите организаторам до этого времени.
proposal-notice-vote = { $name }: организация получит право голоса
proposal-notice-exclusion = { $name }: организация будет исключена из кластера
proposal-notice-readmission = { $name } снова станет участником кластера
proposal-notice-mandate = { $name }: будет новый представитель, полномочия прежних закончатся

proposal-needs-another = Своё предложение подтвердить нельзя: нужен другой организатор. Если его нет, решение вступит в силу автоматически.
proposal-concerns-you = Решение касается организации, которую вы представляете или хотите представлять. Его примет другой организатор.
proposal-settled = По этому предложению уже есть решение. Показываем, как обстоят дела сейчас.
proposal-already-made = Такое предложение уже ждёт решения. Согласования — в /settings.
proposal-contact-emails = Представителя пригласят по адресу: { $emails }
proposal-voter = Голосовать будет основной представитель: { $name }
proposal-voter-changed = У организации новый основной представитель. Проверьте, кто будет голосовать, и подтвердите ещё раз.

proposal-confirm-suspension = Подтвердить приостановку
proposal-drop-suspension = Отменить предложение
proposal-open-suspension = <b>Предложено приостановить участие этой организации.</b> Причина: { $reason }
proposal-made-suspension = { $name }: вы предложили приостановить участие
proposal-dropped-suspension = { $name }: предложение приостановить участие отменено
proposal-notice-suspension = { $name }: участие будет приостановлено
proposal-warning-suspension = { $name }: предложено приостановить участие в кластере

proposal-confirm-resumption = Возобновить участие
proposal-drop-resumption = Отменить предложение
proposal-open-resumption = <b>Предложено возобновить участие.</b>
proposal-made-resumption = { $name }: вы предложили возобновить участие
proposal-dropped-resumption = { $name }: участие остаётся приостановленным
proposal-notice-resumption = { $name }: участие будет возобновлено

proposal-confirm-dismissal = Прекратить полномочия
proposal-drop-dismissal = Отменить предложение
proposal-open-dismissal = <b>Предложено прекратить полномочия представителя.</b> Причина: { $reason }
proposal-made-dismissal = { $name }: вы предложили прекратить полномочия
proposal-dropped-dismissal = { $name } остаётся представителем
proposal-notice-dismissal = { $name }: полномочия будут прекращены
proposal-warning-dismissal = Организатор предложил прекратить ваши полномочия

proposal-confirm-organiser = Подтвердить назначение
proposal-drop-organiser = Отменить предложение
proposal-made-organiser = { $name }: вы предложили нового организатора
proposal-dropped-organiser = { $name } не станет организатором
proposal-notice-organiser = { $name } станет организатором
proposal-applied-organiser = В кластере новый организатор

proposal-confirm-rules = Подтвердить правила
proposal-drop-rules = Отменить предложение
proposal-made-rules = Вы предложили новые правила
proposal-dropped-rules = Предложение изменить правила кластера отменено
proposal-notice-rules = Правила кластера изменятся: { $name }
proposal-applied-rules = Правила кластера изменились
proposal-rules-terms = { $terms }; дней на извещение: { $days }; решения: { $force }

proposal-confirm-ballot = Разрешить эти правила
proposal-drop-ballot = Отменить предложение
proposal-made-ballot = До открытия правила голосования нужно согласовать
proposal-dropped-ballot = Не согласованы более мягкие правила голосования { $name }
proposal-notice-ballot = Будут разрешены более мягкие правила голосования { $name }
proposal-applied-ballot = Голосование можно открыть: /ballots
proposal-ballot-terms = «{ $title }»: { $terms }

proposals = Согласования
proposals-none = Согласований пока не было.
proposal-subject-vote = Право голоса: { $name }
proposal-subject-exclusion = Исключение: { $name }
proposal-subject-mandate = Новый представитель: { $name }
proposal-subject-readmission = Возвращение в кластер: { $name }
proposal-subject-suspension = Приостановка участия: { $name }
proposal-subject-resumption = Возобновление участия: { $name }
proposal-subject-dismissal = Прекращение полномочий: { $name }
proposal-subject-organiser = Новый организатор: { $name }
proposal-subject-rules = Новые правила: { $name }
proposal-subject-ballot = Более мягкие правила голосования { $name }
proposal-asks = Предложение ждёт второго организатора
proposal-reason = Причина: { $reason }
proposal-by = Предложение: { $by }
proposal-approved = Предложение: { $by }, подтверждение: { $approver }
proposal-unopposed = Предложение: { $by }; вступило в силу без возражений и без второго подтверждения
proposal-only-object = Вы можете его отменить, но не подтвердить: с его участниками вас связывает недавнее назначение.
proposal-not-independent = Подтвердить должен независимый организатор: он не представляет эту организацию и не связан с автором предложения назначением за последние 30 дней.
proposal-needed = Это вступит в силу после подтверждения второго организатора или после извещения всех участников.
proposal-outdated = Это уже произошло, поэтому предложение можно только отменить.
task-proposals = рассмотреть предложения других организаторов: { $count }
