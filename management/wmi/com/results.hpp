#pragma once
// The three ways in which IWbemServices returns results: an enumerator, an IWbemCallResult and a sink.
//
// Except for events, a request is completed on the caller's thread, and these functions only deliver its Outcome. An
// enumerator shares the Outcome with its clones. An event enumerator owns its subscription.
#include "cim/subscription.hpp"
#include "wmi/com/unknown.hpp"

namespace clus::wmi {

// The result of a completed WMI request. A partly failed enumeration has both objects and a failure.
struct Outcome {
  std::vector<ComPtr<IWbemClassObject>> objects{};
  std::string path{};
  ComPtr<IWbemServices> services{};
  std::exception_ptr failure{};

  HRESULT status() const;
};

// Runs `work`, and returns its result. An exception is stored in Outcome::failure.
Outcome attempt(const std::function<Outcome()>& work);
Outcome outcome_of(cim::Answer answer);

// Returns a request's results as an enumerator in `list`. If the request failed, returns its error, unless
// WBEM_FLAG_RETURN_IMMEDIATELY defers the error to the enumerator's Next().
HRESULT return_list(Outcome outcome, LONG flags, IEnumWbemClassObject** list);
HRESULT return_object(Outcome outcome, LONG flags, IWbemClassObject** object, IWbemCallResult** result);
HRESULT return_to_sink(const Outcome& outcome, IWbemObjectSink* sink);

// Passes one object to a sink. Throws if the sink cannot be called, or returns an error.
void indicate(IWbemObjectSink& sink, ComPtr<IWbemClassObject> object);

Outcome read_list(IEnumWbemClassObject& list);

ComPtr<IEnumWbemClassObject> make_event_list(std::unique_ptr<cim::Subscription> subscription);

// Starts a thread that passes the subscription's events to `sink`, until the subscription ends or the sink fails.
void send_events(std::shared_ptr<cim::Subscription> subscription, ComPtr<IWbemObjectSink> sink);

}  // namespace clus::wmi
