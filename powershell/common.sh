# shellcheck shell=bash disable=SC2034
# Tools of the PowerShell module, sourced by its scripts. What is fetched stays in the cache, so that a second run needs no network.
. "$root/scripts/versions"

export NUGET_PACKAGES=$clusapi_cache/nuget
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_SKIP_FIRST_TIME_EXPERIENCE=1
export POWERSHELL_TELEMETRY_OPTOUT=1 POWERSHELL_UPDATECHECK=Off
export DOTNET_TieredPGO=0 DOTNET_EnableWriteXorExecute=0  # short processes spend most of their time compiling
export HOME=${HOME:-/root}

module_folder=${CLUSAPI_MODULES:-$root/build/powershell}/FailoverClusters
pwsh=$clusapi_cache/powershell-$powershell_version/pwsh

install_powershell() {
  [[ -x $pwsh ]] && return
  local folder=${pwsh%/*}
  mkdir -p "$clusapi_cache"
  # An installation that was interrupted is not taken for a whole one.
  rm -rf "$folder" "$folder.new"
  dotnet tool install powershell --version "$powershell_version" --tool-path "$folder.new" >&2
  # The tests start PowerShell hundreds of times.
  dotnet publish "$root/powershell/tests/Precompiled.csproj" --disable-build-servers --verbosity quiet \
    -p:PSHome="$(dirname "$(find "$folder.new" -path '*/unix/pwsh.dll')")" >&2 ||
    echo "PowerShell could not be precompiled, so it starts more slowly." >&2
  mv "$folder.new" "$folder"
}
