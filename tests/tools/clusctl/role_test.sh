#!/usr/bin/env bash
# One case about a role that one command creates.
#   role_test.sh CASE CLUSCTL [EMULATOR...]
# shellcheck disable=SC2317,SC2034,SC2154,SC1091  # cases are called by name; variables are shared with programs.sh
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)

name=$1 clusctl=$2
emulator=("${@:3}")
. "$here/../../programs.sh"
. "$here/ctl.sh"
export CLUSAPI_INSTANT=1

succeeds() {
  ctl "$@"
  expect_code 0
}

role_is_created_with_address_name_and_service() {
  succeeds cluster create C1 --node N1,N2 --ip 10.0.0.10/24
  succeeds network create Six fd00::/64
  does role create Web --ip 10.0.0.51 --ip fd00::51/64 --name web-with-a-long-name --service nginx \
    --set StartupParameters=-q --check http://localhost/
  prints $'Cluster Network 1\n255.255.255.0' resource get 'Web IP Address 10.0.0.51' --private Network SubnetMask
  prints $'Six\n64' resource get 'Web IP Address fd00::51' --private Network PrefixLength
  prints web-with-a-long-name resource get 'Web Name' --private DnsName
  prints $'nginx\n-q\nhttp://localhost/' resource get 'Web Service' --private ServiceName StartupParameters HealthCheckUrl
  succeeds resource dependencies 'Web Name'
  expect_line '10.0.0.51\] or \[.*fd00::51'
  succeeds resource dependencies 'Web Service'
  expect_out '[Web Name]'
  succeeds role online Web --wait

  does role create App --application 'server --port 1'
  prints 'server --port 1' resource get 'App Service' --private CommandLine
  fails HealthCheckUrl resource get 'App Service' --private HealthCheckUrl
  does role create Data --agent /usr/lib/agent --set device=/dev/a,b
  prints $'/usr/lib/agent\n/dev/a,b' resource get 'Data Service' --private ScriptFilepath device
}

free_disk_moves_to_a_role_on_another_node() {
  succeeds cluster create C1 --node N1,N2
  succeeds resource create Disk --group 'Available Storage' --type 'Physical Disk' --set DiskSignature=1
  succeeds group online 'Available Storage' N1 --wait
  succeeds role create Web --service nginx
  succeeds group online Web N2 --wait
  does resource move Disk Web
  succeeds resource list
  expect_line 'Disk  *Online  *Web  *N2'
}

role_warns_of_options_without_effect() {
  succeeds cluster create C1 --node N1,N2 --ip 10.0.0.10/24
  succeeds role create Wide --windows-defaults --type ScaleoutFileServer --ip 10.0.0.51
  expect_err '--ip has no effect'
  succeeds role create Guest --windows-defaults --type VirtualMachine --ignore-network 10.9.0.0/24
  expect_err '--ignore-network has no effect'
  succeeds role create Files --windows-defaults --type FileServer --ip 10.0.0.52 --service nginx
  expect_err '--service replaces the resources'
  succeeds role create Web --ip 10.0.0.53 --ignore-network 10.9.0.0/24
  expect_err 'no effect, because only --windows-defaults'
  succeeds role create Narrow --windows-defaults --ip 10.0.0.56/16
  expect_err 'prefix of 10.0.0.56/16 has no effect'
  does role create Share --windows-defaults --type FileServer --ip 10.0.0.54/24
  does role create Daemon --windows-defaults --type GenericService --service httpd --ip 10.0.0.55
}

role_that_cannot_be_created_leaves_nothing() {
  local words before
  succeeds cluster create C1 --node N1,N2 --ip 10.0.0.10/24
  succeeds resource create 'Web Service' --group 'Cluster Group' --type 'Generic Service'
  succeeds show
  before=$(cat "$out")
  fails 'It has 10.0.0.0/24.' role create Web --ip 10.9.0.51
  fails 'No client network' role create Web --ip 10.0.0.51/16
  fails 'cannot have the address' role create Web --ip 10.0.0.255
  fails ERROR_OBJECT_ALREADY_EXISTS role create Web --ip 10.0.0.51 --name web --service nginx
  fails UseNetworkName role create Other --ip 10.0.0.51 --service nginx --set UseNetworkName=often
  for words in '--ip web' '--name web' '--service a --agent b' '--agent a --check tcp://localhost:1' '--set a=b' \
    '--service a --check http://web/'; do
    # shellcheck disable=SC2086
    ctl role create Other $words
    expect_code 64
  done
  ctl role create Other --ip 10.0.0.51 --service a --set nothing
  expect_code 64
  expect_err nothing
  prints "$before" show
  fails ERROR_OBJECT_ALREADY_EXISTS role create 'Cluster Group' --service nginx
  prints "$before" show
}

"$name"
exit "$failures"
