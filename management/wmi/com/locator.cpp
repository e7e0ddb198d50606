#include "wmi/com/locator.hpp"

#include "cim/wql/path.hpp"
#include "wmi/com/arguments.hpp"
#include "wmi/com/services.hpp"
#include "wmi/com/variant.hpp"

namespace clus::wmi {
namespace {

class Locator final : public Unknown<IWbemLocator> {
 public:
  explicit Locator(REFCLSID system_class) : system_class_(system_class) {}

  STDMETHODIMP ConnectServer(BSTR path, BSTR user, BSTR password, BSTR locale, LONG flags, BSTR authority,
                             IWbemContext* context, IWbemServices** services) override {
    return give(services, [&] {
      const cim::Location where(narrow(path));
      const bool is_own = is_own_node(where.host), is_local = is_own || cim::is_local(where.host);
      const bool is_ours = is_served(where.host, where.name_space);
      if (is_ours || computer_named(where.host) == Computer::OwnNode)
        check_credentials(is_local, narrow(user), narrow(authority));
      if (is_ours && (!is_local || is_cluster_namespace(where.name_space)))
        return connect_simulated(where.host, where.name_space);

      protect_real_computer(where.host);
      ComPtr<IWbemServices> system;
      const HRESULT code = create_system_object<IWbemLocator>(system_class_)
                               ->ConnectServer(is_own ? Bstr("\\\\.\\" + where.name_space).value : path, user, password,
                                               locale, flags, authority, context, system.GetAddressOf());
      if (is_ours && FAILED(code)) return connect_simulated(where.host, where.name_space);
      check(code);
      return extend_system(where.host, where.name_space, system);
    });
  }

 private:
  const CLSID system_class_;
};

}  // namespace

ComPtr<IWbemLocator> make_locator(REFCLSID system_class) { return make<Locator>(system_class); }

}  // namespace clus::wmi
