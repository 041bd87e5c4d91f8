## Values of the register's own columns

cell-expects-yes-or-no = Ответьте «да» или «нет». Если неизвестно, поставьте прочерк.
