# shellcheck shell=bash
# Functions that download packages from this system's Debian mirrors, without root and without changing the system's
# package lists. APT checks each file against the signed index. To be sourced.

# private_apt FOLDER: sets apt_options so that APT keeps its sources, package lists and cache in FOLDER. Next, call
# use_own_sources or use_suite, or write source lists into FOLDER/parts.
private_apt() {
  apt_folder=$1
  mkdir -p "$apt_folder"/{parts,lists/partial,cache/archives/partial,got}
  apt_options=(-qq -o Dir::Etc::SourceList=/dev/null -o "Dir::Etc::SourceParts=$apt_folder/parts"
    -o "Dir::State::Lists=$apt_folder/lists" -o "Dir::Cache=$apt_folder/cache" -o Acquire::Languages=none
    -o Acquire::Retries=2 -o Acquire::http::Timeout=20)
  if ((EUID == 0)); then apt_options+=(-o APT::Sandbox::User=root); fi
}

# use_own_sources: adds the system's APT repositories to the private APT folder as deb-src, and fetches their indexes.
use_own_sources() {
  local file
  for file in /etc/apt/sources.list /etc/apt/sources.list.d/*.list; do
    if [[ -f $file ]]; then sed -E 's/^deb[[:space:]]/deb-src /' "$file" >"$apt_folder/parts/${file##*/}.list"; fi
  done
  for file in /etc/apt/sources.list.d/*.sources; do
    if [[ -f $file ]]; then sed -E 's/^Types:.*/Types: deb-src/' "$file" >"$apt_folder/parts/${file##*/}"; fi
  done
  apt-get "${apt_options[@]}" update
}

# use_suite deb|deb-src SUITE: points the private APT folder at the Debian release SUITE, on the mirrors that this
# system already uses, and fetches the indexes.
use_suite() {
  local list=$apt_folder/parts/suite.list codename name
  codename=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
  # Find the system's mirrors. Its APT sources may name the release by its codename, or by an alias such as "stable".
  for name in "$codename" stable oldstable testing unstable sid; do
    apt-get indextargets --no-release-info --format "$1 \$(REPO_URI) $2 main" 'Created-By: Packages' "Release: $name"
  done | sort -u >"$list"
  [[ -s $list ]] || { echo "APT has no mirror of this system's release ($codename)." >&2; return 1; }
  # Ignore errors, because the list may include third-party repositories that lack the requested suite. If Debian's own
  # index is missing, the later download fails.
  apt-get "${apt_options[@]}" update || true
}

# download_upstream PACKAGE: downloads the upstream tarball of a source package, in the newest version that the mirror
# serves, and prints the tarball's path.
download_upstream() {
  local version
  # Try each version, newest first. The index may list a version that the mirror lacks, and an older package revision
  # usually has the same upstream tarball.
  for version in $(apt-cache "${apt_options[@]}" showsrc "$1" | sed -n 's/^Version: //p' | sort -rV | uniq); do
    rm -f "$apt_folder"/got/*
    if (cd "$apt_folder/got" && apt-get "${apt_options[@]}" source --download-only --tar-only "$1=$version") >&2; then
      compgen -G "$apt_folder/got/*.orig.tar.??" && return
    fi
  done
  return 1
}

# has_checksum FILE SHA256: succeeds if the file has that SHA-256 checksum.
has_checksum() { echo "$2  $1" | sha256sum --check --status 2>/dev/null; }
