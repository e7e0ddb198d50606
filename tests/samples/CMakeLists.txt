# The samples as a reader uses them.
