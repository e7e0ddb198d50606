#pragma once
// The names of the objects that Microsoft's cluster service adds by itself, depending on the Windows Server release.

namespace clus {

inline constexpr char kStorageQos[] = "Storage Qos Resource", kVirtualMachineWmi[] = "Virtual Machine Cluster WMI",
                      kUserManager[] = "User Manager", kUserManagerGroup[] = "User Manager Group";

inline constexpr const char* kObjectsOfRelease[] = {kStorageQos, kVirtualMachineWmi, kUserManager, kUserManagerGroup};

}  // namespace clus
