# Prints "CLASS KEY" for each test class. The key changes whenever a file changes that the class may read.
# Input: the output of cksum for the Java files below src/test/java. Variables, each a checksum: product (all that any test may
# use), docs (the manual) and tests (all Java tests).
#
# A class reads the test sources that it names, directly or through others. If one of those has the path of a page in a string, it
# reads the manual. If one lists the checkout or the compiled tests, it reads everything.

function scan(file,    line, folder, rest, name) {
  folder = file
  sub(/[^\/]*$/, "", folder)
  names(file, folder "package-info.java")
  while ((getline line < (root file)) > 0) {
    if (line ~ /^[ \t]*(\/?\*|\/\/)/) continue
    if (line ~ /"(docs|deploy\/release|deploy\/wheels)["\/]|"(README|CONTRIBUTING)[.]md"/) reads_docs[file] = 1
    if (line ~ /"(contracts|deploy|examples|k8s|sdk|[.]github)\/[^" ]*[.]md"/) reads_docs[file] = 1
    if (line ~ /"src(\/test)?"\)|"src\/test\/java|"test", "java"|"ls-files"|Path[.]of\(("[.]"\)|""\)[.])|ClassFileImporter|AnalyzeClasses/) reads_all[file] = 1
    for (rest = line; match(rest, /([a-z][a-z0-9]*[.])*[A-Z][A-Za-z0-9_]*/); rest = substr(rest, RSTART + RLENGTH)) {
      name = substr(rest, RSTART, RLENGTH)
      gsub(/[.]/, "/", name)
      names(file, (name ~ /\// ? "" : folder) name ".java")
    }
  }
  close(root file)
}

function names(file, other) {
  if (other in sum && !((file, other) in edge)) {
    edge[file, other] = 1
    named[file] = named[file] " " other
  }
}

function visit(file,    others, count, i) {
  if (seen[file] == start) return
  seen[file] = start
  total += sum[file]
  if (file in reads_docs) with_docs = docs
  if (file in reads_all) with_all = docs "-" tests
  count = split(named[file], others, " ")
  for (i = 1; i <= count; i++) visit(others[i])
}

BEGIN { root = "src/test/java/" }

{ sum[substr($3, length(root) + 1)] = $1 }

END {
  for (file in sum) scan(file)
  # A class that a resource names, such as a service provider, can be loaded by any test.
  resources = "grep -rhoIE 'computer[.]autonet[.][a-z0-9.]*[A-Z][A-Za-z0-9_]*' src/test/resources/META-INF src/test/resources/*.* 2>/dev/null"
  while ((resources | getline name) > 0) {
    gsub(/[.]/, "/", name)
    names("resources", name ".java")
  }
  for (start in sum) {
    if (start !~ /(^|\/)Test[^\/]*$|(Test|Tests|TestCase|Soak)[.]java$/) continue
    total = 0
    with_docs = with_all = ""
    visit(start)
    count = split(named["resources"], providers, " ")
    for (i = 1; i <= count; i++) visit(providers[i])
    printf "%s %s-%.0f-%s-%s\n", start, product, total, with_docs, with_all
  }
}
