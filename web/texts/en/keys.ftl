# The names on the keys of a keyboard.

space = Space
page-down = PgDn
page-up = PgUp
home = Home
end = End
enter = Enter
shift-enter = Shift-Enter
tab = Tab
control-c = Ctrl-C
control-d = Ctrl-D
escape = Esc
