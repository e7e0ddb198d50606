// Loads OpenSSL 3 on first use, through its stable ABI. So programs that encrypt nothing run without OpenSSL, and the
// library builds without its headers.
#include <dlfcn.h>
#include <unistd.h>

#include "resutils/os/cipher.hpp"

namespace clus::resutils::os {
namespace {

class OpenSsl {
  std::unique_ptr<void, int (*)(void*)> library_{dlopen("libcrypto.so.3", RTLD_NOW | RTLD_NODELETE), dlclose};
  bool complete_ = true;

  template <class Function>
  Function* find(const char* name) {
    void* const found = library_ ? dlsym(library_.get(), name) : nullptr;
    complete_ = complete_ && found;
    return reinterpret_cast<Function*>(found);
  }

 public:
  static constexpr int kGetTag = 0x10, kSetTag = 0x11;  // EVP_CTRL_AEAD_GET_TAG and EVP_CTRL_AEAD_SET_TAG
  using NewContext = void*();
  using FreeContext = void(void* context);
  using Cipher = const void*();
  using Init = int(void* context, const void* cipher, void* engine, const BYTE* key, const BYTE* nonce, int encrypt);
  using Update = int(void* context, BYTE* out, int* out_size, const BYTE* in, int in_size);
  using Final = int(void* context, BYTE* out, int* out_size);
  using Control = int(void* context, int command, int size, void* data);

  bool is_complete() const { return complete_; }

  NewContext* const new_context = find<NewContext>("EVP_CIPHER_CTX_new");
  FreeContext* const free_context = find<FreeContext>("EVP_CIPHER_CTX_free");
  Cipher* const cipher = find<Cipher>("EVP_aes_256_gcm");
  Init* const init = find<Init>("EVP_CipherInit_ex");
  Update* const update = find<Update>("EVP_CipherUpdate");
  Final* const finish = find<Final>("EVP_CipherFinal_ex");
  Control* const control = find<Control>("EVP_CIPHER_CTX_ctrl");
};

}  // namespace

Status fill_randomly(std::span<BYTE> bytes) {
  return getentropy(bytes.data(), bytes.size()) == 0 ? Error::None : Error::GenFailure;
}

Status run_cipher(Direction direction, const Key& key, const BYTE* nonce, std::span<const BYTE> in, BYTE* out,
                  BYTE* tag) {
  const OpenSsl ssl{};
  if (!ssl.is_complete()) return error_of(ERROR_MOD_NOT_FOUND);
  const std::unique_ptr<void, OpenSsl::FreeContext*> context(ssl.new_context(), ssl.free_context);
  if (!context) return Error::NotEnoughMemory;
  const bool encrypt = direction == Direction::Encrypt;
  int size = 0;
  if (ssl.init(context.get(), ssl.cipher(), nullptr, key.data(), nonce, encrypt) != 1) return Error::GenFailure;
  if (!in.empty() && ssl.update(context.get(), out, &size, in.data(), static_cast<int>(in.size())) != 1)
    return Error::GenFailure;
  if (!encrypt && ssl.control(context.get(), OpenSsl::kSetTag, kTagSize, tag) != 1) return Error::GenFailure;
  if (ssl.finish(context.get(), out + size, &size) != 1) return encrypt ? Error::GenFailure : kBadData;
  if (encrypt && ssl.control(context.get(), OpenSsl::kGetTag, kTagSize, tag) != 1) return Error::GenFailure;
  return {};
}

}  // namespace clus::resutils::os
