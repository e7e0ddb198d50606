#pragma once
// Helpers with which the WMI provider calls the cluster API. They throw a Failure.
//
// management/client lets each binary define client::raise(). The definition in calls.cpp throws an exception that is
// both a client::Error, which management/tasks catches to roll back, and a Failure, which the front ends catch.
#include "cim/instance.hpp"
#include "tasks/task.hpp"

namespace clus::cim {

using client::check, client::check_started, client::decode_text, client::decode_texts, client::Handle, client::narrow,
    client::open_key, client::owned, client::read_items, client::read_names, client::read_text, client::read_two_texts,
    client::registry_value, client::RegistryKey, client::wide, client::wide_name, client::WideText, tasks::test_request;

bool is_gone(const Failure& failure);
bool is_unreachable(const Failure& failure);

// Sends a control code, and returns its output as a string array. Returns null if the object does not support the code
// in its current state.
Value try_ask_texts(const Handle& handle, DWORD function, std::string input = {});

}  // namespace clus::cim
