#pragma once
/* The Linux programs that change the system, by their subject in CLUSAPI_ALLOW_ON_HOST. The lists have the form of
 * programs_posix.h. powershell/src/Computer/Guard/HostCommands.cs reads this file, too, so keep each row on one line. */

typedef struct {
  const char *key, *list;
} ListOfWords;

static const ListOfWords kProgramsBySubject[] = {
    {"disks", "mount:umount:mkfs:mkfs.*:fdisk:sfdisk:parted:wipefs"},
    {"services", "systemctl:service"},
    {"networks", "iptables:nft:nmcli"},
    {"system", "sudo:doas:pkexec:su"},
};

/* With one of these arguments, or with none at all, a program only reads. */
static const ListOfWords kReadingWordsByProgram[] = {
    {"*", "status:show:list:list-*:is-*:cat:--status-all:--list:--version:--help"},
    {"systemctl", "--failed"},
    {"iptables", "-L:-nL:-nvL:-vnL:-S"},
    {"fdisk", "-l"},
    {"sfdisk", "-l"},
    {"parted", "-l"},
};
