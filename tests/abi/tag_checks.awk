# Turns tests/data/abi-tags.tsv into assertions for tag_test.c. A tag that ends with * is that of a handle.
BEGIN { FS = "\t" }
NR > 1 {
  print "SDK_TAG(" $1 ", " $2 " " $3 ");"
  print "NO_MACRO(" $1 ");"
}
