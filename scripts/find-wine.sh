# shellcheck shell=bash disable=SC2034  # the variables look unused, but scripts that source this file read them
# Finds Wine in CLUSAPI_WINE_FOLDER, or else where the packages of Debian and Ubuntu put it. To be sourced.
# Sets wine_folder, wine_server, and the loaders wine_x64 and wine_x86, without checking that these paths exist.
#
# Older Wine packages put all three programs in /usr/lib/wine. Newer packages have a folder for each architecture.
wine_folder=${CLUSAPI_WINE_FOLDER:-/usr/lib/wine}
if [[ -z ${CLUSAPI_WINE_FOLDER-} && -x /usr/lib/x86_64-linux-gnu/wine/wine ]]; then
  wine_folder=/usr/lib/x86_64-linux-gnu/wine
fi

if [[ $wine_folder != /usr/lib/wine && ! -e $wine_folder/wineserver64 && -e $wine_folder/wineserver ]]; then
  wine_server=$wine_folder/wineserver wine_x64=$wine_folder/wine wine_x86=$wine_folder/../../i386-linux-gnu/wine/wine
else
  wine_server=$wine_folder/wineserver64 wine_x64=$wine_folder/wine64 wine_x86=$wine_folder/wine
fi
