# Powers of attorney: expiry, renewal and review.

power-of-attorney-state = Указать полномочия
power-of-attorney-renew = Новая доверенность
power-of-attorney-renew-for = Доверенность: { $name }
power-of-attorney-welcome-contact = Теперь вы контактное лицо организации { $name }
power-of-attorney-contact-votes = Отвечать на приглашения можно уже сейчас. Голосовать и отмечать организацию на собрании вы сможете, когда укажете доверенность.
power-of-attorney-contact-observes = Она наблюдатель и не голосует. Отвечать на приглашения, отмечаться на собраниях, давать замечания к документам и указывать связи можно без доверенности.
form-name-power = полномочия представителя
form-send-power = Отправить

power-of-attorney-sent-now = <b>Принято, вы уже можете действовать от организации: { $name }.</b> Организатор проверит полномочия позже.
power-of-attorney-sent-later = <b>Передано на проверку: { $name }.</b> Полномочия начнут действовать самое позднее — { $at }.
power-of-attorney-sent-checked = <b>Передано на проверку: { $name }.</b> Вы сможете действовать от организации, когда полномочия проверит её основной представитель или организатор.

power-of-attorney-card = Проверьте полномочия: { $name }, { $position }
power-of-attorney-accept = Проверено
power-of-attorney-refuse = Не принимать
power-of-attorney-scan = Скан доверенности
power-of-attorney-holds-already = Полномочия уже действуют, чтобы никто не остался без голоса. Если их не принять, они прекратятся, а поданные голоса останутся.
power-of-attorney-holds-from = Полномочия начнут действовать после проверки, а без неё — сами: { $at }.
power-of-attorney-pending = Полномочия начнут действовать только после проверки.
power-of-attorney-was-accepted = Проверено: { $name }, { $at }.
power-of-attorney-was-refused = Не принято: { $name }, { $at }. { $reason }
question-power_refusal = <b>Что не так с полномочиями?</b> Ответ получит представитель.
form-name-power_refusal = отказ в полномочиях
power-of-attorney-accepted = Ваши полномочия проверены: { $name }
power-of-attorney-refused = Ваши полномочия не приняты: { $name }
power-of-attorney-refused-body = Причина: { $reason }
    Укажите другие: это одна короткая форма.
power-of-attorney-again = Укажите полномочия ещё раз: { $name }
power-of-attorney-again-body = Голосовать за организацию сейчас некому, поэтому её представителя подтверждают два организатора.
power-of-attorney-holds = Ваши полномочия действуют: { $name }
power-of-attorney-holds-body = Вы можете отвечать на приглашения и голосовать.

power-of-attorney-ends = Ваша доверенность от организации { $name } действует по { $until } включительно
power-of-attorney-ends-body = Потом голосовать и регистрироваться на собраниях по ней нельзя. Если есть новая, внесите её сейчас.
power-of-attorney-colleague-ends = Доверенность заканчивается: { $name }, { $organisation }
power-of-attorney-colleague-ends-body = Она действует по { $until } включительно. Оформите новую: представитель внесёт её здесь.
power-of-attorney-people = Представители
power-of-attorney-ending = Доверенности, срок которых вышел или выходит
power-of-attorney-term = { $state ->
        [over] закончилась { $until }
       *[soon] действует по { $until }
    }
power-of-attorney-none-ending = Все доверенности действуют ещё не меньше двух недель.

task-power-of-attorney-ends = внести новую доверенность от организации { $name }
task-power-of-attorney-missing = указать, на каком основании вы представляете организацию { $name }
task-power-of-attorney-check = проверить полномочия: { $name }
task-power-of-attorney-open = Проверить полномочия
task-powers-of-attorney-end = доверенности, срок которых вышел или выходит: { $count }
task-powers-of-attorney-open = Доверенности

power-of-attorney-none = Такой доверенности нет. Ваша организация: /organisation.
power-of-attorney-superseded = Эти сведения заменены новыми или запрошены заново: проверять их не нужно.
power-of-attorney-settled = Эти полномочия уже проверены: { $name }.
power-of-attorney-not-yours = Полномочия проверяет организатор, который сам не представляет эту организацию, или её основной представитель. Кто прекратил полномочия прежнего представителя, оставляет проверку другому организатору.

data-powers-of-attorney = Какие полномочия вы указывали
data-power-of-attorney = { $at }: { $authority }
