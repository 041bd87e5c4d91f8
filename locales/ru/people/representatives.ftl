# Ending and restoring mandates.

mandate-hand-over = Передать роль
mandate-end = Прекратить полномочия
mandate-end-contact = Убрать из карточки
mandate-give-back = Вернуть полномочия
mandate-verified = Полномочия проверены: { $name }, { $at }.
mandate-serves = Представляет также
mandate-whose = <b>{ $name }, { $organisation }</b>
question-mandate_end = <b>Почему этот человек больше не представляет организацию?</b>
form-name-mandate_end = прекращение полномочий
form-send-mandate_end = Прекратить полномочия
mandate-end-sure = <b>Прекратить полномочия? { $name }, { $organisation }</b>
    { $then }
    Об этом сразу узнают все представители организации и организаторы. Вернуть полномочия сможет основной представитель, а если никого не останется — организатор.
    Причина: { $reason }
mandate-end-leaves-none = Это последний представитель: действовать за организацию будет некому.
mandate-end-leaves-no-vote = Это последний представитель: действовать и голосовать за организацию будет некому.
mandate-end-passes-vote = Это основной представитель. Вместо него основным представителем станет { $name }.
mandate-end-leaves = { $count ->
        [one] Представлять организацию продолжит { $count } человек.
        [few] Представлять организацию продолжат { $count } человека.
       *[other] Представлять организацию продолжат { $count } человек.
    }

mandate-ended = { $name } больше не представляет организацию { $organisation }
mandate-ended-body = Причина: { $reason }
mandate-yours-ended = Вы больше не представляете организацию { $organisation }
mandate-yours-ended-body = Причина: { $reason }

    Если это ошибка, свяжитесь с коллегами или организаторами: полномочия можно вернуть.
mandate-given-back = { $name } снова представляет организацию { $organisation }
mandate-given-back-body = Полномочия действуют, как прежде.
mandate-main = Основной представитель: { $name }.
mandate-has-access = Также имеет доступ: { $name }.
mandate-not-accepted = у организации новый основной представитель; ему предложено вернуть вам доступ
mandate-came-earlier = { $organisation }: { $name } — ваш коллега?
mandate-came-earlier-body = Этот человек получил доступ к организации до вас. Теперь доступ закрыт. Если вернуть его, человек увидит в том числе, как голосует организация.
mandate-readmit = Вернуть доступ

mandate-not-yours = Прекратить и вернуть полномочия может основной представитель организации или организатор, который сам её не представляет. Свои полномочия так изменить нельзя.
mandate-not-ended = Возвращать нечего: этот человек уже снова представляет организацию или стёр свои данные.
mandate-over = Этот человек больше не представляет организацию.

review-assigned = { $organisation }: теперь организацию представляет { $name }
review-assigned-body = Должность: { $position }. Так решили организаторы; полномочия прежних представителей закончились.

# Handing over the role of main representative.

organisation-hand-over-sure = { $organisation }: передать роль? Основным представителем станет { $name }
organisation-hand-over-sure-note = Сначала нужно согласие коллеги, до этого всё остаётся как есть. Потом подтверждать коллег будет новый основной представитель; вы сможете подавать голос организации, а вернуть вам роль сможет только он.
organisation-hand-over-yes = Да, предложить роль
organisation-handed-over = { $organisation }: роль передана
organisation-handed-over-body = Основной представитель теперь — { $name }.
organisation-nobody-left = Организацию { $name } теперь никто не представляет
organisation-nobody-left-body = Её последний представитель больше не действует от организации. Найдите, кто его заменит: новый представитель нажмёт «Подать заявку» и укажет её ИНН.
organisation-vote-not-yours = Передать эту роль может только основной представитель. Кто это, видно в списке представителей.
organisation-no-such-colleague = Этому человеку голос не передать: он больше не представляет организацию, или голос уже у него. Выберите другого в списке.
handover-offered = { $organisation }: роль основного представителя предложена. Ответить должен ваш коллега: { $name }
handover-offered-body = Пока он не согласился, основной представитель — вы.
handover-undo = Не передавать
handover-asks = { $organisation }: { $name } предлагает вам стать основным представителем
handover-asks-body = Вы будете подтверждать новых коллег.
handover-take = Стать основным
handover-decline = Отказаться
handover-declined = { $organisation }: основной представитель остаётся прежним
handover-declined-body = { $name } не берёт эту роль, она остаётся у представителя: { $giver }.
handover-undone = { $organisation }: основной представитель остаётся прежним
handover-undone-body = { $giver } больше не передаёт эту роль.
task-handover = ответить, станете ли вы основным представителем: { $name }
task-handover-open = Ответить о роли

handover-over = Это предложение больше не действует. Кто основной представитель, видно в списке её представителей: /organisation.
handover-not-yours = На это предложение отвечает другой человек.
handover-one-pending = Роль уже предложена коллеге. Дождитесь ответа или сначала заберите предложение.

amendment-details = Исправить мои данные
amendment-their-details = Исправить данные
amendment-which-detail = Что исправить?
amendment-which-detail-note = Новые данные сразу увидят коллеги и организаторы.
amendment-their-details-done = <b>Данные исправлены.</b>
amendment-details-by-organiser = Организатор исправил ваши данные
amendment-details-by-organiser-body = Если что-то неверно, исправьте их сами.
amendment-details-done = <b>Ваши данные исправлены.</b>
amendment-not-you = Здесь каждый исправляет только свои данные.
data-mandates = Полномочия, которые закончились
data-mandate = { $short_name }, { $ended_at }
    Причина: { $reason }
contact-needs-representative = Принять или вернуть человека в эту организацию может только её основной представитель. Если его нет, сначала должен вступить руководитель или представитель по доверенности.
