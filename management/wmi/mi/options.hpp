#pragma once
// Options, where the system has no MI. They keep their values, except credentials, and have no effect.
//
// The client owns them, and deletes them through their table. Threads: one at a time.
#include "wmi/mi/abi.hpp"

namespace clus::wmi::mi {

extern const OperationOptionsFT kOperationOptionsTable;
extern const DestinationOptionsFT kDestinationOptionsTable;
extern const SubscriptionDeliveryOptionsFT kDeliveryOptionsTable;

Number new_options(Options* options, const void* table);

}  // namespace clus::wmi::mi
