# shellcheck shell=bash disable=SC2154  # scripts/machines sources this file, and sets the variables used here
# Functions of scripts/machines for test machines (sets of Linux namespaces) that run systemd as process 1.
# That systemd is isolated from the host:
#   - it sees only its own cgroup subtree, a read-only /proc/sys and /sys, and no disks, consoles or watchdogs in /dev;
#   - it has a few targets and a journal, and none of the host's units, generators or settings;
#   - its changes to /usr and to dpkg's database go to overlays in the machine's folder.

has_systemd() { [[ -d $1/systemd ]]; }

make_systemd_files() {
  local home=$1 units=$1/systemd/units target
  mkdir -p "$units" "$home"/systemd/{empty,usr,usr-work,dpkg,dpkg-work} "$home"/{dev,var/lib/dpkg,var/cache}
  rm -rf "$home"/etc/{systemd,fstab,machine-id}
  mkdir -p "$home/etc/systemd/system"
  tr -d - </proc/sys/kernel/random/uuid >"$home/etc/machine-id"
  printf '%s\n' '[Journal]' ReadKMsg=no Audit= ForwardToWall=no >"$home/etc/systemd/journald.conf"
  for target in sysinit basic network network-online shutdown; do
    printf '%s\n' '[Unit]' DefaultDependencies=no >"$units/$target.target"
  done
  printf '%s\n' '[Unit]' 'Requires=basic.target systemd-journald.service' After=basic.target AllowIsolate=yes \
    >"$units/multi-user.target"
  ln -s multi-user.target "$units/default.target"
  cp /lib/systemd/system/systemd-journald.socket "$units"
  printf '%s\n' '[Unit]' DefaultDependencies=no {Requires,After}=systemd-journald.socket Before=sysinit.target \
    '[Service]' Type=notify ExecStart=/lib/systemd/systemd-journald StandardOutput=null >"$units/systemd-journald.service"
}

# Creates a cgroup for the test machine in the folder $1, below the current cgroup, and moves this shell into it.
enter_cgroup() {
  local home=$1 top cgroup
  remove_cgroup "$home"
  top=$(findmnt --types cgroup2 --first-only --noheadings --output TARGET) || die "systemd needs cgroups of version 2"
  cgroup=$(mktemp -d "$top$(sed -n 's/^0:://p' /proc/self/cgroup)/clusapi-${home##*/}.XXXXXX")
  chmod 755 "$cgroup"
  echo "$cgroup" >"$home/systemd/cgroup"
  echo "$BASHPID" >"$cgroup/cgroup.procs"
}

remove_cgroup() {
  local cgroup tries
  cgroup=$(cat "$1/systemd/cgroup" 2>/dev/null) || return 0
  for ((tries = 0; tries < 500; ++tries)); do   # retry, because the cgroup's last process may still be exiting
    if [[ ! -d $cgroup ]] || find "$cgroup" -depth -type d -delete 2>/dev/null; then return; fi
    sleep 0.02
  done
  die "$cgroup cannot be removed"
}

# Mounts the private /usr, /dev, /sys and dpkg database that isolate a test machine's systemd from the host. Must run in
# the machine's namespaces and folder, before the machine's own /etc and /var are mounted.
mount_for_systemd() {
  local name
  mount -t overlay -o lowerdir=/var/lib/dpkg,upperdir=systemd/dpkg,workdir=systemd/dpkg-work dpkg var/lib/dpkg
  mount -t overlay -o lowerdir=/usr,upperdir=systemd/usr,workdir=systemd/usr-work usr /usr
  mount --bind systemd/units /lib/systemd/system
  for name in /usr/{,local/}lib/systemd/{system-generators,system-environment-generators,{system,journald}.conf.d}; do
    if [[ -d $name ]]; then mount --bind -o ro systemd/empty "$name"; fi
  done
  if [[ -d /usr/local/lib/systemd/system ]]; then mount --bind -o ro systemd/empty /usr/local/lib/systemd/system; fi

  mount -t tmpfs -o mode=755 dev dev
  for name in null zero full random urandom tty; do cp -a "/dev/$name" dev; done
  mkdir dev/{pts,shm}
  mount -t devpts -o newinstance,ptmxmode=666 devpts dev/pts
  mount -t tmpfs shm dev/shm
  ln -s pts/ptmx /proc/self/fd dev
  mount --no-mtab --rbind dev /dev

  mount --bind -o ro /proc/sys /proc/sys
  mount -t sysfs -o ro sysfs /sys
  mount -t cgroup2 cgroup2 /sys/fs/cgroup
}

# Waits for eth0, and then replaces this shell with systemd. Passes $1, the test machine's folder, to systemd only so
# that process_of can recognize the machine by its command line.
become_systemd() {
  cd /
  until [[ $(ip link show eth0 up 2>/dev/null) ]]; do sleep 0.02; done
  exec setpriv --bounding-set=-sys_boot,-sys_module,-sys_rawio,-sys_time,-syslog,-audit_control,-audit_read,-wake_alarm \
    env -i container=other /lib/systemd/systemd "$1"
}

# Waits until systemd on the test machine $1 has finished booting, even if some units failed.
await_systemd() {
  until [[ $( (run "$1" systemctl is-system-running --wait) 2>/dev/null) =~ running|degraded ]]; do
    process_of "$1" >/dev/null || die "systemd does not start on $1: $(cat "$folder/$1/boot.log")"
    sleep 0.05
  done
}

# Installs the clusnode daemon and its systemd units on the test machine $1, unless clusnode.service is already there.
install_units() {
  local units=$folder/$1/systemd/units
  if [[ -e $units/clusnode.service ]]; then return; fi
  cp "$project"/clusnode/node/systemd/* "$units"
  (run "$1" install "$programs/clusnode" /usr/local/bin/clusnode)
  (run "$1" systemctl daemon-reload)
}
