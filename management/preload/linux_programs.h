#pragma once
/* The Linux programs that change the system, by their CLUSAPI_ALLOW_ON_HOST category. Lists are separated by colons.
 * powershell/src/Computer/Guard/HostCommands.cs parses this file too, so keep each row on one line. */

typedef struct {
  const char *key, *list;
} ListOfWords;

static const ListOfWords kProgramsBySubject[] = {
    {"disks", "mount:umount:mkfs:mkfs.*:fdisk:sfdisk:parted:wipefs"},
    {"services", "systemctl:service"},
    {"networks", "iptables:nft:nmcli"},
    {"system", "sudo:doas:pkexec:su"},
};

/* The arguments that mark a command as read-only, by program. A command without arguments is read-only too. */
static const ListOfWords kReadingWordsByProgram[] = {
    {"*", "status:show:list:list-*:is-*:cat:--status-all:--list:--version:--help"},
    {"systemctl", "--failed"},
    {"iptables", "-L:-nL:-nvL:-vnL:-S"},
    {"fdisk", "-l"},
    {"sfdisk", "-l"},
    {"parted", "-l"},
};
