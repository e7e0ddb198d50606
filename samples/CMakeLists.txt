# Single files that one can copy.
