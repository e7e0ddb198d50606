#include "wmi/com/results.hpp"

#include "wmi/com/apartment.hpp"
#include "wmi/com/class_object.hpp"
#include "wmi/com/variant.hpp"

namespace clus::wmi {
namespace {

class ObjectList final : public Proxy<IEnumWbemClassObject> {
 public:
  ObjectList(std::shared_ptr<const Outcome> outcome, bool is_forward_only, std::size_t next = 0)
      : outcome_(std::move(outcome)), is_forward_only_(is_forward_only), next_(next) {}

  STDMETHODIMP Next(LONG, ULONG count, IWbemClassObject** objects, ULONG* returned) override {
    if (objects == nullptr || returned == nullptr) return WBEM_E_INVALID_PARAMETER;
    std::fill_n(objects, count, nullptr);
    const std::lock_guard lock(mutex_);
    for (*returned = 0; *returned < count && left() > 0;)
      (objects[(*returned)++] = outcome_->objects[next_++].Get())->AddRef();
    if (*returned == count) return S_OK;
    if (!outcome_->failure) return S_FALSE;
    // The enumeration failed. Return the remaining objects first, with S_OK, because S_FALSE would end the client's
    // loop before the next call can report the failure.
    return *returned > 0 ? S_OK : outcome_->status();
  }

  STDMETHODIMP Skip(LONG, ULONG count) override {
    const std::lock_guard lock(mutex_);
    const std::size_t skipped = std::min<std::size_t>(count, left());
    next_ += skipped;
    return skipped == count ? S_OK : outcome_->failure ? outcome_->status() : S_FALSE;
  }

  STDMETHODIMP Reset() override {
    if (is_forward_only_) return WBEM_E_INVALID_OPERATION;
    const std::lock_guard lock(mutex_);
    next_ = 0;
    return S_OK;
  }

  STDMETHODIMP Clone(IEnumWbemClassObject** copy) override {
    if (is_forward_only_) return WBEM_E_INVALID_OPERATION;
    const std::lock_guard lock(mutex_);
    return give(copy, [&] { return make<ObjectList>(outcome_, false, next_); });
  }

  STDMETHODIMP NextAsync(ULONG, IWbemObjectSink*) override { return unsupported("IEnumWbemClassObject::NextAsync"); }

 private:
  std::size_t left() const { return outcome_->objects.size() - next_; }

  const std::shared_ptr<const Outcome> outcome_;
  const bool is_forward_only_;
  std::size_t next_;
};

class EventList final : public Proxy<IEnumWbemClassObject> {
 public:
  explicit EventList(std::unique_ptr<cim::Subscription> subscription) : subscription_(std::move(subscription)) {}

  STDMETHODIMP Next(LONG timeout_ms, ULONG count, IWbemClassObject** objects, ULONG* returned) override {
    if (objects == nullptr || returned == nullptr) return WBEM_E_INVALID_PARAMETER;
    std::fill_n(objects, count, nullptr);
    using namespace std::chrono;
    const auto deadline = steady_clock::now() + milliseconds(timeout_ms);
    const HRESULT code = guard([&]() -> HRESULT {
      for (*returned = 0; *returned < count; ++*returned) {
        auto event = timeout_ms < 0 ? subscription_->next()
                                    : subscription_->next(ceil<milliseconds>(deadline - steady_clock::now()));
        if (!event) return WBEM_S_TIMEDOUT;
        objects[*returned] = make_class_object(*std::move(event)).Detach();
      }
      return S_OK;
    });
    return FAILED(code) && *returned > 0 ? HRESULT{WBEM_S_TIMEDOUT} : code;
  }

  STDMETHODIMP Reset() override { return WBEM_E_INVALID_OPERATION; }
  STDMETHODIMP Clone(IEnumWbemClassObject**) override { return WBEM_E_INVALID_OPERATION; }
  STDMETHODIMP Skip(LONG, ULONG) override { return unsupported("Skipping events"); }
  STDMETHODIMP NextAsync(ULONG, IWbemObjectSink*) override { return unsupported("IEnumWbemClassObject::NextAsync"); }

 private:
  const std::unique_ptr<cim::Subscription> subscription_;
};

class CallResult final : public Proxy<IWbemCallResult> {
 public:
  explicit CallResult(Outcome outcome) : outcome_(std::move(outcome)) {}

  STDMETHODIMP GetResultObject(LONG, IWbemClassObject** object) override {
    return give(object, [&] { return succeeded().objects.empty() ? nullptr : outcome_.objects[0]; });
  }
  STDMETHODIMP GetResultString(LONG, BSTR* path) override {
    return give(path, [&] { return new_bstr(succeeded().path); });
  }
  STDMETHODIMP GetResultServices(LONG, IWbemServices** services) override {
    return give(services, [&] { return succeeded().services; });
  }
  STDMETHODIMP GetCallStatus(LONG, LONG* status) override {
    return give(status, [&] { return outcome_.status(); });
  }

 private:
  const Outcome& succeeded() const {
    check(outcome_.status());
    return outcome_;
  }

  const Outcome outcome_;
};

// Checks the result of a call to the client's sink: throws if COM could not deliver the call, and otherwise returns
// `code`. Delivery fails for a sink in another process, because this library's objects cannot be marshaled.
HRESULT require_reached(HRESULT code) {
  if (code == E_NOINTERFACE || (FAILED(code) && HRESULT_FACILITY(code) == FACILITY_RPC) ||
      code == HRESULT_FROM_WIN32(RPC_S_SERVER_UNAVAILABLE))
    throw cim::not_supported("A sink in another process or apartment");
  return code;
}

}  // namespace

HRESULT Outcome::status() const {
  return failure ? guard([this] { std::rethrow_exception(failure); }) : S_OK;
}

Outcome attempt(const std::function<Outcome()>& work) try {
  const KeptLastError kept;
  return work();
} catch (...) {
  return {.failure = std::current_exception()};
}

Outcome outcome_of(cim::Answer answer) {
  Outcome outcome;
  for (cim::Instance& each : answer.instances) outcome.objects.push_back(make_class_object(std::move(each)));
  if (!answer.failures.empty()) outcome.failure = std::make_exception_ptr(answer.failures[0]);
  return outcome;
}

HRESULT return_list(Outcome outcome, LONG flags, IEnumWbemClassObject** list) {
  return give(list, [&] {
    if ((flags & WBEM_FLAG_RETURN_IMMEDIATELY) == 0) check(outcome.status());
    return make<ObjectList>(std::make_shared<Outcome>(std::move(outcome)), (flags & WBEM_FLAG_FORWARD_ONLY) != 0);
  });
}

HRESULT return_object(Outcome outcome, LONG flags, IWbemClassObject** object, IWbemCallResult** result) {
  const HRESULT status = outcome.status();
  if (object) *object = outcome.objects.empty() ? nullptr : ComPtr<IWbemClassObject>(outcome.objects[0]).Detach();
  if (result == nullptr) return status;
  return give(result, [&] {
    if ((flags & WBEM_FLAG_RETURN_IMMEDIATELY) == 0) check(status);
    return make<CallResult>(std::move(outcome));
  });
}

void indicate(IWbemObjectSink& sink, ComPtr<IWbemClassObject> object) {
  check(require_reached(sink.Indicate(1, object.GetAddressOf())));
}

HRESULT return_to_sink(const Outcome& outcome, IWbemObjectSink* sink) {
  if (sink == nullptr) return WBEM_E_INVALID_PARAMETER;
  const ComPtr<IWbemObjectSink> kept(sink);
  return guard([&] {
    const HRESULT delivered = guard([&] {
      for (const auto& each : outcome.objects) indicate(*sink, each);
    });
    const HRESULT reported = sink->SetStatus(WBEM_STATUS_COMPLETE, FAILED(delivered) ? delivered : outcome.status(),
                                             outcome.path.empty() ? nullptr : Bstr(outcome.path).value, nullptr);
    return FAILED(require_reached(reported)) ? delivered : S_OK;
  });
}

Outcome read_list(IEnumWbemClassObject& list) {
  for (Outcome outcome;;) {
    ComPtr<IWbemClassObject> object;
    ULONG returned = 0;
    check(list.Next(static_cast<LONG>(WBEM_INFINITE), 1, object.GetAddressOf(), &returned));
    if (returned == 0) return outcome;
    outcome.objects.push_back(object);
  }
}

ComPtr<IEnumWbemClassObject> make_event_list(std::unique_ptr<cim::Subscription> subscription) {
  return make<EventList>(std::move(subscription));
}

void send_events(std::shared_ptr<cim::Subscription> subscription, ComPtr<IWbemObjectSink> sink) {
  std::unique_ptr<Apartment> apartment;
  if (Apartment::confines(sink.Get())) apartment = std::make_unique<Apartment>();
  std::thread([events = std::move(subscription), receiver = std::move(sink), home = std::move(apartment)]() mutable {
    CoInitializeEx(nullptr, COINIT_MULTITHREADED);
    const auto call = [&](const auto& work) { return require_reached(home ? home->call(work) : work()); };
    const HRESULT end = guard([&] {
      for (;;) {
        auto event = make_class_object(events->next().value());
        check(call([&] { return receiver->Indicate(1, event.GetAddressOf()); }));
      }
    });
    // Send the sink its final status. If the sink cannot be reached, guard() turns the failure into a warning.
    guard([&] {
      call([&] { return std::exchange(receiver, nullptr)->SetStatus(WBEM_STATUS_COMPLETE, end, nullptr, nullptr); });
    });
    receiver.Reset();
    home.reset();
    CoUninitialize();
  }).detach();
}

}  // namespace clus::wmi
