# Staff and meeting roles.

roles-button = Секретари и эксперты
roles-about-secretary = Секретарь созывает и ведёт собрания, отмечает ответы и поднятые руки, составляет протоколы, отправляет объявления. Он не принимает и не исключает организации, не подтверждает право голоса и не раздаёт роли.
roles-about-guest = Приглашённый эксперт видит собрания, на которые его позвали, их повестку и протокол. Голоса у него нет.
roles-none = Пока таких ролей ни у кого нет.
roles-line = { $name }, { $role }, с { $since }
roles-give-secretary = Назначить секретаря
roles-give-guest = Добавить эксперта
roles-take = Снять роль
question-role_person = <b>Кто это?</b> Напишите фамилию или организацию, а о себе — «я».
form-name-role_person = выбор человека

roles-given = Ваша новая роль: { $role }
roles-taken = Роль снята: { $role }
roles-taken-body = Всё, что вам доступно, — в меню.
roles-colleague-given = { $name } теперь { $role }
roles-colleague-taken = { $name } больше не { $role }
roles-changed-by = Организатор
roles-not-here = Этот человек ещё не входил: { $name }. Попросите его войти и дать согласие, затем дайте роль.

data-roles = Роли, которые вам дали организаторы
data-role-since = { $role }, с { $since }

# Managing organisers. The CLI also prints these refusals.

organisers-line = { $name }, с { $since }
organisers-appointed = { $count ->
        [one] Ещё { $count } человек назначен, но пока не вошёл: он станет организатором, когда даст согласие.
        [few] Ещё { $count } человека назначены, но пока не вошли: они станут организаторами, когда дадут согласие.
       *[other] Ещё { $count } человек назначены, но пока не вошли: они станут организаторами, когда дадут согласие.
    }
organisers-invite = Пригласить организатора
organisers-step-down = Уйти из организаторов
organisers-step-down-sure = Уйти из организаторов?
organisers-step-down-sure-note = Заявки и список организаторов станут вам недоступны. Вернуть роль сможет другой организатор: по новой ссылке.
organisers-step-down-yes = Да, уйти
organisers-stepped-down = Вы больше не организатор. Всё, что вам доступно, — в меню.
organisers-colleague-left = { $name } больше не организатор
organisers-colleague-left-body = Заявки решают оставшиеся организаторы: /organisers.

organisers-last = Единственный организатор уйти не может: сначала нужен ещё один. Пригласите его: /organisers.
organisers-last-console = Единственного организатора убрать нельзя. Назначьте ещё одного и дождитесь, пока он войдёт: python -m bot organisers add &lt;Telegram id или почта&gt;
organisers-already = Этот человек уже организатор или уже назначен. Всех покажет команда: python -m bot organisers list
organisers-missing = Такого организатора нет. Всех покажет команда: python -m bot organisers list
organisers-exist = Код нужен только первому организатору, а организаторы уже есть. Назначьте ещё одного командой: python -m bot organisers add &lt;Telegram id или почта&gt;
