# Ending and restoring mandates.

mandate-hand-over = Передать роль
mandate-end = Прекратить полномочия
mandate-end-contact = Убрать из карточки
mandate-give-back = Вернуть полномочия
mandate-verified = Полномочия проверены: { $name }, { $at }.
mandate-serves = <b>Представляет также:</b> { $names }
mandate-whose = <b>{ $name }, { $organisation }</b>
question-mandate_end = <b>Почему этот человек больше не представляет организацию?</b> Напишите причину одним сообщением.
form-name-mandate_end = прекращение полномочий
form-send-mandate_end = Прекратить полномочия
mandate-end-sure = <b>Прекратить полномочия? { $name }, { $organisation }</b>
    { $then }
    Об этом сразу узнают все представители организации и организаторы. Вернуть полномочия можно в любое время.
    Причина: { $reason }
mandate-end-leaves-none = Это последний представитель: действовать за организацию будет некому.
mandate-end-leaves-no-vote = Это последний представитель: действовать и голосовать за организацию будет некому.
mandate-end-passes-vote = Это основной представитель. Вместо него основным представителем станет { $name }.
mandate-end-leaves = { $count ->
        [one] Представлять организацию продолжит { $count } человек.
        [few] Представлять организацию продолжат { $count } человека.
       *[other] Представлять организацию продолжат { $count } человек.
    }

mandate-ended = <b>{ $name } больше не представляет организацию { $organisation }.</b>
    Причина: { $reason }
mandate-yours-ended = <b>Вы больше не представляете организацию { $organisation }.</b>
    Причина: { $reason }

    Если это ошибка, свяжитесь с коллегами или организаторами: полномочия можно вернуть.
mandate-given-back = <b>{ $name } снова представляет организацию { $organisation }.</b> Полномочия действуют, как прежде.

mandate-not-yours = Прекратить и вернуть полномочия может основной представитель организации или организатор, который сам её не представляет. Свои полномочия так изменить нельзя.
mandate-not-ended = Возвращать нечего: этот человек уже снова представляет организацию или стёр свои данные.
mandate-over = Этот человек больше не представляет организацию.

review-assigned = <b>{ $organisation }: теперь организацию представляет { $name }.</b>
    Должность: { $position }. Так решили организаторы; полномочия прежних представителей закончились.

# Handing over the role of main representative.

handover-offered = <b>{ $organisation }: роль основного представителя предложена. Ответить должен ваш коллега: { $name }.</b> Пока он не согласился, основной представитель — вы.
handover-undo = Не передавать
handover-asks = <b>{ $organisation }: { $name } предлагает вам стать основным представителем.</b> Вы будете подтверждать новых коллег.
handover-take = Стать основным
handover-decline = Отказаться
handover-declined = <b>{ $organisation }: основной представитель остаётся прежним.</b> { $name } не берёт эту роль, она остаётся у представителя: { $giver }.
handover-undone = <b>{ $organisation }: основной представитель остаётся прежним.</b> { $giver } больше не передаёт эту роль.
task-handover = ответить, станете ли вы основным представителем: { $name }
task-handover-open = Ответить о роли

handover-over = Это предложение больше не действует. Кто основной представитель, видно в списке её представителей: /organisation.
handover-not-yours = На это предложение отвечает другой человек.
handover-one-pending = Роль уже предложена коллеге. Дождитесь ответа или сначала заберите предложение.

amendment-details = Исправить мои данные
amendment-their-details = Исправить данные
amendment-which-detail = <b>Что исправить?</b> Новые данные сразу увидят коллеги и организаторы.
amendment-their-details-done = <b>Данные исправлены.</b>
amendment-details-by-organiser = <b>Организатор исправил ваши данные.</b> Если что-то неверно, исправьте их сами.
amendment-details-done = <b>Ваши данные исправлены.</b>
amendment-not-you = Здесь каждый исправляет только свои данные.
data-mandates = Полномочия, которые закончились
data-mandate = { $short_name }, { $ended_at }
    Причина: { $reason }
