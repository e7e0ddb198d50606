#include "resutils/os/cipher.hpp"

#include <bcrypt.h>  // must be included after <windows.h>

namespace clus::resutils::os {
namespace {

struct CloseAlgorithm {
  void operator()(void* algorithm) const { BCryptCloseAlgorithmProvider(algorithm, 0); }
};
struct DestroyKey {
  void operator()(void* key) const { BCryptDestroyKey(key); }
};

}  // namespace

Status fill_randomly(std::span<BYTE> bytes) {
  const NTSTATUS status =
      BCryptGenRandom(nullptr, bytes.data(), static_cast<ULONG>(bytes.size()), BCRYPT_USE_SYSTEM_PREFERRED_RNG);
  return status == 0 ? Error::None : Error::GenFailure;
}

Status run_cipher(Direction direction, const Key& key, const BYTE* nonce, std::span<const BYTE> in, BYTE* out,
                  BYTE* tag) {
  constexpr auto kTagMismatch = static_cast<NTSTATUS>(0xC000A002);  // STATUS_AUTH_TAG_MISMATCH
  void* handle = nullptr;
  if (BCryptOpenAlgorithmProvider(&handle, BCRYPT_AES_ALGORITHM, nullptr, 0) != 0) return Error::GenFailure;
  const std::unique_ptr<void, CloseAlgorithm> algorithm(handle);
  WCHAR mode[] = BCRYPT_CHAIN_MODE_GCM;
  if (BCryptSetProperty(algorithm.get(), BCRYPT_CHAINING_MODE, reinterpret_cast<BYTE*>(mode), sizeof mode, 0) != 0 ||
      BCryptGenerateSymmetricKey(algorithm.get(), &handle, nullptr, 0, const_cast<BYTE*>(key.data()), kKeySize, 0) != 0)
    return Error::GenFailure;
  const std::unique_ptr<void, DestroyKey> secret(handle);

  BCRYPT_AUTHENTICATED_CIPHER_MODE_INFO info = {};
  info.cbSize = sizeof info;
  info.dwInfoVersion = BCRYPT_AUTHENTICATED_CIPHER_MODE_INFO_VERSION;
  info.pbNonce = const_cast<BYTE*>(nonce);
  info.cbNonce = kNonceSize;
  info.pbTag = tag;
  info.cbTag = kTagSize;
  auto size = static_cast<ULONG>(in.size());
  const auto run = direction == Direction::Encrypt ? BCryptEncrypt : BCryptDecrypt;
  const NTSTATUS status = run(secret.get(), const_cast<BYTE*>(in.data()), size, &info, nullptr, 0, out, size, &size, 0);
  if (status == kTagMismatch) return kBadData;
  return status == 0 ? Error::None : Error::GenFailure;
}

}  // namespace clus::resutils::os
