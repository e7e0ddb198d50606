#!/bin/sh
# Stores a cluster with a node for each reason to be down, as a release writes it.
#   make_down_nodes.sh CLUSCTL DATABASE
set -eu
CLUSAPI_STATE_DIR=$(mktemp -d)
export CLUSAPI_STATE_DIR
trap 'rm -rf "$CLUSAPI_STATE_DIR"' EXIT
"$1" cluster create C1 --node N1,Quarantined,Isolated,Off,Stopped,SplitOff,Disconnected
"$1" cluster set QuarantineThreshold=1 QuarantineDuration=4000000000 ResiliencyDefaultPeriod=4000000000
"$1" group create VM
"$1" resource create Machine --group VM --type 'Virtual Machine'
"$1" group online VM Isolated --wait
for node in Quarantined Isolated Off; do "$1" node down $node; done
"$1" node up Quarantined || true  # it is refused, and remembered
"$1" node down Stopped --graceful
"$1" cluster split SplitOff
"$1" fault add --interface 'Disconnected - Ethernet'
python3 -c 'import sqlite3, sys; sqlite3.connect(sys.argv[1]).execute("VACUUM INTO ?", sys.argv[2:])' \
  "$CLUSAPI_STATE_DIR/cluster.db" "$2"
