# Organisers.

staff-person = { $name }{ $email ->
        [none] {""}
       *[other] , { $email }
    }
staff-person-not-signed-in = { staff-person } — входа ещё не было
staff-former = Бывшие организаторы
staff-not-signed-in = входа ещё не было
staff-add = Нужен ещё один организатор?
staff-erase = Стереть данные

staff-add-by-email = Добавить по почте
staff-add-known = Выбрать из участников
staff-add-by-link = Пригласить по ссылке
form-name-new_organiser = новый организатор
form-send-new_organiser = Назначить
question-staff_newcomer = <b>Кто станет организатором?</b>

    Имя и почта, например: Анна Орлова, orlova@example.ru
form-name-known_organiser = выбор организатора
form-send-known_organiser = Назначить
question-staff_known = <b>Кого назначить организатором?</b>
label-staff_known = Новый организатор
label-staff_newcomer = Новый организатор
staff-needs-name-and-email = Нужны и имя, и почта, одной строкой. Например: Анна Орлова, orlova@example.ru
staff-shared-mailbox = { $email } — общий ящик. Организатору нужна своя почта; если её нет, пригласите его по ссылке.
staff-added = { $name } теперь организатор
staff-you-are = Теперь вы организатор
staff-appointed-by = Эту роль вам доверяет { $name }. Теперь вы можете вести реестр, созывать собрания и проводить голосования.

staff-link-title = Приглашение в организаторы
staff-link-text =
    Чтобы стать организатором («{ $cluster }»), откройте ссылку:
    { $links }
    Она действует один раз, до { $until }.
staff-link-not-needed = Вы уже организатор. Ссылка по-прежнему действует: перешлите её тому, для кого она.

staff-remove = Снять
staff-remove-sure = Снять с роли организатора: { $name }?
staff-remove-yes = Да, снять
staff-removed = { $name } больше не организатор
staff-removed-by = Автор изменения — { $name }.
staff-removed-before = Этот человек уже не организатор.
staff-last = Единственный организатор уйти не может. Сначала добавьте ещё одного.
staff-step-down = Уйти из организаторов
staff-step-down-sure = Уйти из организаторов?
staff-remaining =
    Остаются:
    { $names }
staff-step-down-yes = Да, уйти
staff-you-are-not = Вы больше не организатор
staff-may-return = Пока новый организатор не вошёл, вы можете вернуться — например, если в его почте опечатка.
staff-return = Вернуться в организаторы
staff-cannot-return = Назначить вас снова может только действующий организатор.
staff-rights = У нового организатора будут те же права, что у вас.
staff-review = { $name }: назначить организатором?
staff-you-are-in = Теперь вы организатор: { $cluster }
staff-leaves-secretary = ⚠️ { $name } перестанет быть и секретарём собрания «{ $title }», { $at }. Оставшимся организаторам мы предложим назначить другого.
staff-no-secretary = У собрания нет секретаря
staff-no-secretary-body = «{ $title }», { $at }. Прежний секретарь больше не организатор.
staff-choose-secretary = Назначить секретаря
