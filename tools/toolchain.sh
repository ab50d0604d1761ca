# shellcheck shell=bash
# Source this to get a JDK 25 in JAVA_HOME, and Maven 3.10 or newer on the PATH. It installs what is missing.

JAVA_HOME=$("$(dirname "${BASH_SOURCE[0]}")/java25") || return
export JAVA_HOME
if ! [[ $(mvn -B --version 2>/dev/null) =~ Apache\ Maven\ (3\.[1-9][0-9]|[4-9])\. ]]; then
  maven_home=$("$(dirname "${BASH_SOURCE[0]}")/install" maven) || return
  PATH=$maven_home/bin:$PATH
fi
# Without such a locale, Java loses non-ASCII characters in file names, arguments and calls of native libraries.
[ "$(locale charmap 2>/dev/null)" = UTF-8 ] || export LC_ALL=C.UTF-8
