# shellcheck shell=bash
# Fetches from the Debian mirrors that this system is configured with, and leaves the system's own package lists as they are.
# To be sourced. It needs no root. The package client checks each file against the signed index.

# private_apt FOLDER: makes FOLDER the place of the lists and downloads of the functions below. The caller then writes the
# sources into FOLDER/parts.
private_apt() {
  apt_folder=$1
  mkdir -p "$apt_folder"/{parts,lists/partial,cache/archives/partial,got}
  apt_options=(-qq -o Dir::Etc::SourceList=/dev/null -o "Dir::Etc::SourceParts=$apt_folder/parts"
    -o "Dir::State::Lists=$apt_folder/lists" -o "Dir::Cache=$apt_folder/cache" -o Acquire::Languages=none
    -o Acquire::Retries=2 -o Acquire::http::Timeout=20)
  if ((EUID == 0)); then apt_options+=(-o APT::Sandbox::User=root); fi
}

# use_own_sources: takes the source packages of all that this system installs from.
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

# use_suite deb|deb-src SUITE: takes another release of Debian, from the mirror of this system's release.
use_suite() {
  local list=$apt_folder/parts/suite.list codename name
  codename=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
  for name in "$codename" stable oldstable testing unstable sid; do  # sources may name the release by its role
    apt-get indextargets --no-release-info --format "$1 \$(REPO_URI) $2 main" 'Created-By: Packages' "Release: $name"
  done | sort -u >"$list"
  [[ -s $list ]] || { echo "APT has no mirror of this system's release ($codename)." >&2; return 1; }
  # Repositories of others use the same names, and lack this suite. If Debian's is missing, the download fails.
  apt-get "${apt_options[@]}" update || true
}

# download_upstream PACKAGE: prints the path of the upstream archive of the newest source package that the mirror serves.
download_upstream() {
  local version
  # The newest version may be in the index and yet not on the mirror; an older one mostly has the same archive.
  for version in $(apt-cache "${apt_options[@]}" showsrc "$1" | sed -n 's/^Version: //p' | sort -rV | uniq); do
    rm -f "$apt_folder"/got/*
    if (cd "$apt_folder/got" && apt-get "${apt_options[@]}" source --download-only --tar-only "$1=$version") >&2; then
      compgen -G "$apt_folder/got/*.orig.tar.??" && return
    fi
  done
  return 1
}

# has_checksum FILE SHA256
has_checksum() { echo "$2  $1" | sha256sum --check --status 2>/dev/null; }
