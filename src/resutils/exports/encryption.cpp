// Encrypts data with a key that is stored in a resource's registry key, so that every node can decrypt. The output
// consists of a format byte, a random nonce, the ciphertext and the authentication tag.
#include "resutils/os/cipher.hpp"
#include "resutils/registry.hpp"

using namespace clus;
using namespace clus::resutils;

struct _HCLUSCRYPTPROVIDER {
  os::Key key{};
};

namespace {

constexpr BYTE kCipherFormat = 1;
constexpr std::size_t kCipherHead = 1 + os::kNonceSize, kCipherOverhead = kCipherHead + os::kTagSize;
constexpr std::size_t kMostToEncrypt = std::size_t{1} << 30U;
constexpr WCHAR kKeysOfResource[] = CLUSAPI_TEXT("CryptoKeys");
constexpr Error kNoKey = from_win32(static_cast<DWORD>(NTE_BAD_KEYSET));

// Creates and stores a random encryption key for a resource. If two programs race, the first key stays and both
// succeed.
Status make_key(HRESOURCE resource, LPCWSTR name) {
  os::Key key{};
  if (const Status filled = os::fill_randomly(key); !filled) return filled;
  const auto of_resource = opened(GetClusterResourceKey(resource, KEY_ALL_ACCESS));
  const auto keys = of_resource ? create_key(of_resource->get(), kKeysOfResource, KEY_ALL_ACCESS) : of_resource.error();
  if (!keys) return keys.error();
  Batch batch(keys->get());
  batch.add(CLUSREG_CONDITION_NOT_EXISTS, name);
  batch.add(CLUSREG_SET_VALUE, name, {REG_BINARY, std::string(key.begin(), key.end())});
  const Status stored = batch.commit();
  return stored.error() == Error::ConditionFailed ? Status() : stored;
}

Result<StoredValue> find_key(HRESOURCE resource, LPCWSTR name, bool may_make) {
  const auto of_resource = opened(GetClusterResourceKey(resource, KEY_READ));
  if (!of_resource) return of_resource.error();
  auto key = read_value(of_resource->get(), kKeysOfResource, name);
  if (key.error() != Error::FileNotFound) return key;
  const Status made = may_make ? make_key(resource, name) : kNoKey;
  return made ? read_value(of_resource->get(), kKeysOfResource, name) : made.error();
}

// Returns the name of the registry value that stores the encryption key `name`. Escapes backslashes, which a registry
// batch would take for a subkey path.
Text value_name_of_key(LPCWSTR name) {
  Text escaped;
  for (const WCHAR unit : name ? TextView(name) : TextView()) {
    if (unit == '\\' || unit == '%')
      escaped += unit == '%' ? CLUSAPI_TEXT("%25") : CLUSAPI_TEXT("%5C");
    else
      escaped += unit;
  }
  return escaped;
}

// Allocates `size` bytes, lets `fill` write them, and on success passes the memory to the caller in *out and *cb.
template <class Fill>
Status give_filled(std::size_t size, PBYTE* out, PDWORD cb, const Fill& fill) {
  Local memory(LocalAlloc(LPTR, size + 1));  // + 1, so that an empty result is not a null pointer
  if (!memory) return Error::NotEnoughMemory;
  if (const Status filled = fill(static_cast<BYTE*>(memory.get())); !filled) return filled;
  *out = static_cast<BYTE*>(memory.release());
  *cb = static_cast<DWORD>(size);
  return {};
}

Status check_cipher_call(HCLUSCRYPTPROVIDER provider, const BYTE* in, DWORD cb_in, PBYTE* out, PDWORD cb_out) {
  if (!out || !cb_out || (!in && cb_in != 0)) return Error::InvalidParameter;
  *out = nullptr;
  *cb_out = 0;
  return provider ? Error::None : Error::InvalidHandle;
}

}  // namespace

HCLUSCRYPTPROVIDER WINAPI OpenClusterCryptProvider(LPCWSTR lpszResource, LPCTSTR lpszProvider, DWORD dwType,
                                                   DWORD dwFlags) {
  return OpenClusterCryptProviderEx(lpszResource, nullptr, lpszProvider, dwType, dwFlags);
}

HCLUSCRYPTPROVIDER WINAPI OpenClusterCryptProviderEx(LPCWSTR lpszResource, LPCWSTR lpszKeyname, LPCTSTR, DWORD,
                                                     DWORD dwFlags) {
  return guard_value<HCLUSCRYPTPROVIDER>(nullptr, [&]() -> Result<HCLUSCRYPTPROVIDER> {
    const auto cluster = lpszResource ? open_local_cluster() : Error::InvalidParameter;
    const auto resource = cluster ? open_resource(cluster->get(), lpszResource) : cluster.error();
    if (!resource) return resource.error();
    const auto key = find_key(resource->get(), value_name_of_key(lpszKeyname).c_str(),
                              (dwFlags & CLUS_CREATE_CRYPT_CONTAINER_NOT_FOUND) != 0);
    if (!key) return key.error();
    if (key->data.size() != os::kKeySize) return kNoKey;
    auto* const provider = new _HCLUSCRYPTPROVIDER;
    std::memcpy(provider->key.data(), key->data.data(), os::kKeySize);
    return provider;
  });
}

DWORD WINAPI CloseClusterCryptProvider(HCLUSCRYPTPROVIDER hClusCryptProvider) {
  if (!hClusCryptProvider) return ERROR_INVALID_HANDLE;
  delete hClusCryptProvider;
  return ERROR_SUCCESS;
}

DWORD WINAPI ClusterEncrypt(HCLUSCRYPTPROVIDER hClusCryptProvider, PBYTE pData, DWORD cbData, PBYTE* ppData,
                            PDWORD pcbData) {
  return guard([&]() -> Status {
    if (const Status checked = check_cipher_call(hClusCryptProvider, pData, cbData, ppData, pcbData); !checked)
      return checked;
    if (cbData > kMostToEncrypt) return Error::NoSystemResources;
    return give_filled(cbData + kCipherOverhead, ppData, pcbData, [&](BYTE* out) {
      out[0] = kCipherFormat;
      const Status filled = os::fill_randomly({out + 1, os::kNonceSize});
      if (!filled) return filled;
      return os::run_cipher(os::Direction::Encrypt, hClusCryptProvider->key, out + 1, {pData, cbData},
                            out + kCipherHead, out + kCipherHead + cbData);
    });
  });
}

DWORD WINAPI ClusterDecrypt(HCLUSCRYPTPROVIDER hClusCryptProvider, PBYTE pCryptInput, DWORD cbCryptInput,
                            PBYTE* ppCryptOutput, PDWORD pcbCryptOutput) {
  return guard([&]() -> Status {
    const Status checked =
        check_cipher_call(hClusCryptProvider, pCryptInput, cbCryptInput, ppCryptOutput, pcbCryptOutput);
    if (!checked) return checked;
    if (cbCryptInput < kCipherOverhead || cbCryptInput > kMostToEncrypt + kCipherOverhead ||
        pCryptInput[0] != kCipherFormat)
      return os::kBadData;
    const std::span<const BYTE> text(pCryptInput + kCipherHead, cbCryptInput - kCipherOverhead);
    return give_filled(text.size(), ppCryptOutput, pcbCryptOutput, [&](BYTE* out) {
      return os::run_cipher(os::Direction::Decrypt, hClusCryptProvider->key, pCryptInput + 1, text, out,
                            pCryptInput + kCipherHead + text.size());
    });
  });
}

DWORD WINAPI FreeClusterCrypt(PVOID pCryptInfo) {
  LocalFree(pCryptInfo);
  return ERROR_SUCCESS;
}
