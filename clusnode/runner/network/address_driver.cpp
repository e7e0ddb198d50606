#include "runner/network/address_driver.hpp"

#include <utility>

namespace clus::runner::network {
namespace {

class AddressDriver final : public Driver {
 public:
  AddressDriver(FloatingAddresses& addresses, const AddressGrant& grant, Voice voice)
      : addresses_(addresses), grant_(grant), voice_(std::move(voice)) {}

  ~AddressDriver() override {
    if (may_hold_) release();
  }

  Outcome start(std::stop_token token) override try {
    const auto found = addresses_.locate(grant_);
    if (const auto* const refusal = std::get_if<Outcome>(&found)) return *refusal;
    const auto& place = std::get<Place>(found);
    if (const auto other = grant_.probes ? probe(place.link, grant_.address, token) : std::nullopt)
      return {Error::AddressInUse, "Another machine has " + grant_.address.text() + ": " + mac_text(*other) +
                                       " answers for it on " + place.link.name +
                                       ". Remove it there, or choose another address."};
    may_hold_ = true;
    return addresses_.hold(place, voice_, token);
  } catch (const std::system_error& error) {
    return refusal_of_kernel(grant_.address, error);
  }

  Outcome check(Check check, std::stop_token) override { return addresses_.check(grant_.address, check); }
  Outcome stop(std::stop_token) override { return release(); }
  Outcome terminate(std::stop_token) override { return release(); }

 private:
  Outcome release() try {
    may_hold_ = false;
    return addresses_.release(grant_.address, voice_);
  } catch (const std::system_error& error) {
    return refusal_of_kernel(grant_.address, error);
  }

  FloatingAddresses& addresses_;
  const AddressGrant grant_;
  const Voice voice_;
  bool may_hold_ = false;
};

}  // namespace

std::unique_ptr<Driver> drive_address(FloatingAddresses& addresses, const AddressGrant& grant, Voice voice) {
  return std::make_unique<AddressDriver>(addresses, grant, std::move(voice));
}

}  // namespace clus::runner::network
