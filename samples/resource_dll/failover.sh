#!/bin/sh
# A test of the sample resource DLL, to be run by: clusctl run --resource-dll "Sample File=..." --node N1,N2 --
set -eu

# Waits until the resource runs on this node, for a minute at most.
runs_on() {
  for _ in $(seq 600); do
    if grep -qsx "$1" owner.txt; then
      clusctl group online Web --wait
      return
    fi
    sleep 0.1
  done
  return 1
}

clusctl group create Web --owner N1
clusctl resource create File --group Web --type "Sample File"
clusctl resource set File --private Path=owner.txt
clusctl resource set File LooksAlivePollInterval=100 RestartThreshold=1 RestartDelay=0
clusctl group online Web --wait
runs_on N1

echo "The health check fails, and the resource restarts."
rm owner.txt
runs_on N1

echo "It fails again, and its group fails over."
rm owner.txt
runs_on N2

echo "Its node dies, and the group returns."
clusctl node down N2
runs_on N1

clusctl group offline Web --wait
test ! -e owner.txt
clusctl resource delete File
echo "Passed."
