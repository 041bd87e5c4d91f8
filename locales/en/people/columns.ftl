## Values of the register's own columns

cell-expects-yes-or-no = Answer “yes” or “no”. If it is not known, type a dash.
