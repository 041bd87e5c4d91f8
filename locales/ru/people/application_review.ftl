# Application review and notices to the applicant.

review-checked-organisation = <b>Проверено:</b> контрольные цифры ИНН и ОГРН, их соответствие друг другу. Остальное — со слов заявителя: сверьте с выпиской из реестра.
review-checked-joining = <b>Проверено:</b> организация — участник кластера, заявитель сейчас её не представляет. Остальное — со слов заявителя: проверьте его полномочия.
review-findings = Обратите внимание
finding-kpp_missing = КПП не указан
finding-authority_observes = орган власти: станет наблюдателем, без голоса
finding-scan_missing = скан доверенности не приложен
finding-refused_before = заявку с этим ИНН уже отклоняли
finding-double = похожая организация уже есть: { $name }
finding-rival = с этим ИНН ждёт ещё заявка № { NUMBER($number, useGrouping: 0) }: { $name }, { $position }
finding-serves = заявитель уже представляет: { $name }

review-for-colleague = <b>Решает основной представитель организации:</b> { $name }, { $phone }.
    Если этот человек больше не действует от имени организации, прекратите его полномочия в карточке участника: тогда решат организаторы.
review-claim = <b>Эта организация уже известна:</b> { $name }, { $status }. Если заявку примут два организатора, её будет представлять заявитель.

review-question = Вопрос заявителю
review-reply = Ответ заявителя
review-decision = <b>Итог: { $status }.</b> { $at }, { $by }.
review-decision-reason = <b>Итог: { $status }.</b> { $at }, { $by }.
    Причина: { $reason }
review-observes = принята наблюдателем
review-by-nobody = имя стёрто

review-accept = Принять
review-ask = Задать вопрос
review-return = Вернуть на доработку
review-refuse = Отклонить
review-scan = Скан доверенности
review-scan-of = Скан доверенности к заявке № { NUMBER($number, useGrouping: 0) }.
review-queue = Все заявки
review-open = Карточка заявки

review-none = Заявок, которые ждут решения, нет.
review-waiting = { $count ->
        [one] Ждёт решения { $count } заявка.
        [few] Ждут решения { $count } заявки.
       *[other] Ждут решения { $count } заявок.
    }
review-line = № { NUMBER($number, useGrouping: 0) } · { $kind ->
        [joining] { $name }, представитель
       *[organisation] { $name }
    }
review-replied = Заявитель ответил по заявке № { NUMBER($number, useGrouping: 0) }. Откройте её и решите

review-welcome = Организация подтверждена: { $name }
review-welcome-votes = У организации один голос. Подать его может любой её представитель, засчитывается последний. Вы — основной представитель: подтверждаете коллег и можете передать эту роль. Пригласите их по ссылке: «Моя организация», «Пригласить».
review-welcome-vote-pending = Право голоса начнёт действовать { $at }, после срока для возражений, или раньше, если его подтвердит ещё один организатор. Мы сообщим. Вы — основной представитель: подтверждаете коллег и можете передать эту роль. Пригласите их по ссылке: «Моя организация», «Пригласить».
review-welcome-observes = Организация участвует как наблюдатель, без голоса. Коллегу пригласите по ссылке («Моя организация», «Пригласить») и подтвердите, когда он придёт.
review-welcome-colleague = Заявка принята: теперь вы представляете организацию { $name }
review-welcome-colleague-body = Вам доступны карточка организации, список представителей и история. Если у организации есть голос, подать его можете и вы: засчитывается последний.
review-colleague-joined = { $organisation }: { $basis ->
        [contact] новое контактное лицо
       *[other] новый представитель
    } — { $name }

welcome-core_manufacturer = Вокруг производителей складывается весь кластер. От вас ждут ясных сведений о том, что вы выпускаете и что готовы заказывать у других: сверьте в карточке предложения и потребности.
welcome-supplier = Поставщики дают кластеру материалы, комплектующие и услуги. От вас ждут ясных сведений о том, что вы поставляете: сверьте в карточке предложения.
welcome-science = Научные организации дают кластеру разработки. От вас ждут тем, которые можно довести до изделия, и сведений о том, чего для этого не хватает: сверьте в карточке предложения и потребности.
welcome-education = Образовательные организации готовят кадры для кластера. От вас ждут сведений о том, кого и чему вы учите: сверьте в карточке предложения.
welcome-medical = Медицинские организации дают кластеру клинический опыт. От вас ждут сведений о том, какие изделия вам нужны и что можно испытать у вас: сверьте в карточке предложения и потребности.
welcome-infrastructure = Организации инфраструктуры дают кластеру помещения, оборудование и сопровождение. От вас ждут сведений о том, чем могут пользоваться другие: сверьте в карточке предложения.
welcome-engineering = Инжиниринг и испытания доводят разработку до изделия. От вас ждут сведений о том, что вы проектируете и испытываете: сверьте в карточке предложения.
welcome-distribution = Сбыт и сервис доводят изделия кластера до больниц и пациентов. От вас ждут сведений о том, что вы продаёте и обслуживаете: сверьте в карточке предложения.
welcome-finance = Финансовые организации помогают начать проекты. От вас ждут сведений о том, что и на каких условиях вы финансируете: сверьте в карточке предложения.
welcome-authority = Органы власти видят работу кластера напрямую. От вас ждут сведений о том, чем вы помогаете участникам: сверьте в карточке предложения.
welcome-association = Отраслевые объединения говорят от имени многих. От вас ждут сведений о том, кого вы объединяете и чем полезны участникам: сверьте в карточке предложения.

review-participant = Карточка участника
review-accept-observing = Принять наблюдателем

application-asked = Вопрос по заявке № { NUMBER($number, useGrouping: 0) }. Ответьте на него, чтобы её рассмотрели
application-returned = Заявка № { NUMBER($number, useGrouping: 0) } возвращена
application-refused = Заявка № { NUMBER($number, useGrouping: 0) } отклонена

review-refuse-sure = <b>Отклонить заявку № { NUMBER($number, useGrouping: 0) }, { $name }?</b> Изменить решение будет нельзя.
    Заявитель сразу получит причину: { $reason }

question-return_reason = <b>Что исправить в заявке?</b> Заявитель получит эти слова, исправит заявку и отправит её снова.
question-refusal_reason = <b>Почему вы отклоняете заявку?</b> Заявитель получит эти слова.
question-question = <b>Что спросить у заявителя?</b> Заявка подождёт ответа.
form-name-return_reason = причина возврата заявки
form-name-refusal_reason = причина отказа
form-send-refusal_reason = Отклонить заявку
form-name-question = вопрос заявителю

task-application = решить по заявке № { NUMBER($number, useGrouping: 0) }: { $name }
task-decide = Заявка № { NUMBER($number, useGrouping: 0) }

review-promised = { $count ->
        [one] Заявка ждёт ответа: обещанный заявителю срок наступил.
       *[other] Заявки ждут ответа: обещанный заявителям срок наступил.
    }
review-promised-line = № { NUMBER($number, useGrouping: 0) } · { $name }: ответ обещан до { $day }{ $decider }
review-promised-by = ; решает { $name }, { $phone }

application-is-returned = Заявка уже возвращена на доработку: её нужно исправить и отправить снова. Показываем, что в ней сейчас.
application-is-accepted = Заявка уже принята, другого решения по ней не нужно. Показываем, что в ней сейчас.
application-is-refused = Заявка уже отклонена, другого решения по ней не нужно. Показываем, что в ней сейчас.
application-is-withdrawn = Заявка отозвана, решения по ней больше не нужно. Показываем, что в ней сейчас.
application-settled-meanwhile = По заявке уже есть решение: кто-то успел раньше. Показываем, какое.
application-inn-registered = Организация с этим ИНН уже в кластере: её приняли только что. Откройте заявку ещё раз.
application-matter = заявка № { NUMBER($number, useGrouping: 0) }, { $name }

applications-pending-button = Ждём ответа заявителей
application-now-accepted = Заявка № { NUMBER($number, useGrouping: 0) } принята: { $name }.
application-now-sent = Заявка № { NUMBER($number, useGrouping: 0) } одобрена, решение ещё не вступило в силу: { $name }.
application-now-asked = Вопрос по заявке № { NUMBER($number, useGrouping: 0) } отправлен: { $name }.
application-now-returned = Заявка № { NUMBER($number, useGrouping: 0) } возвращена на доработку: { $name }.
application-now-refused = Заявка № { NUMBER($number, useGrouping: 0) } отклонена: { $name }.

review-replacement-proposed = { $organisation }: предложен новый представитель — { $name }
review-replacement-proposed-body = Ваши полномочия закончатся, если его примут. Если вы против, напишите организаторам.
review-acts-for-several = { $name } теперь представляет несколько организаций
review-unchecked = Всё указано со слов заявителя: проверьте, кто он и кого представляет.
review-heading = Заявка № { NUMBER($number, useGrouping: 0) }: { $name }
review-kind = Вид заявки
review-kind-organisation = Новая организация
review-kind-joining = Новый представитель
review-kind-claim = Заявка на уже известную организацию
review-sign-in = Входит через
review-claim-team = Эти полномочия закончатся
review-acts-now = { $name }, { $position }, { $phone }
review-acts-for-several-details = Если вы об этом не знали, сообщите организаторам.
