#pragma once
// The three ways in which IWbemServices returns a result: an enumerator, a call result and a sink.
//
// Except for events, the work is done on the caller's thread before the call returns, and these functions only hand out
// its Outcome. An enumerator and its clones share that. An event enumerator owns its subscription.
#include "cim/subscription.hpp"
#include "wmi/com/unknown.hpp"

namespace clus::wmi {

// A call that has ended. It can have both objects and a failure.
struct Outcome {
  std::vector<ComPtr<IWbemClassObject>> objects{};
  std::string path{};
  ComPtr<IWbemServices> services{};
  std::exception_ptr failure{};

  HRESULT status() const;
};

// Keeps what `work` throws.
Outcome attempt(const std::function<Outcome()>& work);
Outcome outcome_of(cim::Answer answer);

// With WBEM_FLAG_RETURN_IMMEDIATELY, only the enumerator or the call result tells of a failure.
HRESULT return_list(Outcome outcome, LONG flags, IEnumWbemClassObject** list);
HRESULT return_object(Outcome outcome, LONG flags, IWbemClassObject** object, IWbemCallResult** result);
HRESULT return_to_sink(const Outcome& outcome, IWbemObjectSink* sink);

// Throws if the sink cannot be called, or refuses the object.
void indicate(IWbemObjectSink& sink, ComPtr<IWbemClassObject> object);

Outcome read_list(IEnumWbemClassObject& list);

ComPtr<IEnumWbemClassObject> make_event_list(std::unique_ptr<cim::Subscription> subscription);

// Starts a thread that owns both, and gives the events to the sink until the subscription ends or the sink fails.
void send_events(std::shared_ptr<cim::Subscription> subscription, ComPtr<IWbemObjectSink> sink);

}  // namespace clus::wmi
