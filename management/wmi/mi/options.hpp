#pragma once
// Implements MI's option objects for systems without MI, such as Wine. Options are stored, except for credentials, but
// have no effect.
//
// The client owns and deletes each object. Only one thread at a time may use it.
#include "wmi/mi/abi.hpp"

namespace clus::wmi::mi {

extern const OperationOptionsFT kOperationOptionsTable;
extern const DestinationOptionsFT kDestinationOptionsTable;
extern const SubscriptionDeliveryOptionsFT kDeliveryOptionsTable;

Number new_options(Options* options, const void* table);

}  // namespace clus::wmi::mi
