// Implements MI_Application. Where Windows has its own MI library, that library creates the option objects and the
// instances not based on one of our MI_Classes, because the client may later use them in a forwarded operation.
#include "wmi/mi/errors.hpp"
#include "wmi/mi/operation.hpp"
#include "wmi/mi/options.hpp"
#include "wmi/mi/session.hpp"

namespace clus::wmi::mi {
namespace {

// Returns the system's MI_Application that `application` wraps, or null if the system has no MI, as under Wine.
Application* system_in(const Application* application) {
  return static_cast<Application*>(required(application).reserved2);
}

template <auto kEntry, class Otherwise>
constexpr auto of_system_or(Otherwise) {
  return Entry([](Application* application, auto... arguments) -> Number {
    Application* const system = system_in(application);
    return system ? (system->ft->*kEntry)(system, arguments...) : Otherwise()(arguments...);
  });
}

Number refuse(const char* function) { throw cim::not_supported(function); }

Number close_application(Application* application) {
  const std::unique_ptr<Application> system(system_in(application));
  application->reserved2 = nullptr;
  return system ? system->ft->close(system.get()) : kOk;
}

// Implements MI_Application_NewSession. Also creates a session of the system's MI, to forward the operations that are
// not simulated, unless `host` is a simulated computer other than the program's own node.
void new_session(Application* application, Text protocol, Text host, Options* options, void* callbacks,
                 Instance** error, Session* session) {
  set_output(error, nullptr);
  Session wrapped = required(session) = {};
  Application* const system = system_in(application);
  if (system && computer_named(narrow(host)) != Computer::OtherSimulated)
    check(system->ft->new_session(system, protocol, is_own_node(narrow(host)) ? nullptr : host, options, callbacks,
                                  error, &wrapped));
  *session = wrap_session(*application, wrapped, host);
}

template <auto kEntry, class Template>
Number instantiate(Application* application, Text name, const Template* given, const ClassDecl* declaration,
                   Instance** instance) {
  const DescriptionPtr description = own_description(declaration);
  if (Application* const system = system_in(application); system && !description)
    return (system->ft->*kEntry)(system, name, given, instance);
  if (declaration && !description) return refuse("An instance of a client's own MI_ClassDecl");
  required(instance) = new_instance(name, description);
  return kOk;
}

Number class_of_declaration(Application* application, const ClassDecl* declaration, Text name_space, Text server,
                            Class** made) {
  if (const DescriptionPtr description = own_description(declaration))
    return required(made) = new_class(description, name_space, server), kOk;
  Application* const system = system_in(application);
  return system ? system->ft->new_class(system, declaration, name_space, server, made)
                : refuse("MI_Application_NewClass");
}

constexpr ApplicationFT kApplicationTable{
    Entry([](auto* application) { return close_application(application); }),
    Entry([](auto... arguments) { new_session(arguments...); }),
    of_system_or<&ApplicationFT::new_hosted_provider>(
        [](auto...) { return refuse("MI_Application_NewHostedProvider"); }),
    Entry([](auto* application, Text name, const ClassDecl* of, Instance** instance) {
      return instantiate<&ApplicationFT::new_instance>(application, name, of, of, instance);
    }),
    of_system_or<&ApplicationFT::new_destination_options>(
        [](Options* options) { return new_options(options, &kDestinationOptionsTable); }),
    of_system_or<&ApplicationFT::new_operation_options>(
        [](Boolean, Options* options) { return new_options(options, &kOperationOptionsTable); }),
    of_system_or<&ApplicationFT::new_subscription_delivery_options>(
        [](Number, Options* options) { return new_options(options, &kDeliveryOptionsTable); }),
    of_system_or<&ApplicationFT::new_serializer>([](auto...) { return refuse("MI_Application_NewSerializer"); }),
    of_system_or<&ApplicationFT::new_deserializer>([](auto...) { return refuse("MI_Application_NewDeserializer"); }),
    Entry([](auto* application, Text name, const Class* of, Instance** instance) {
      return instantiate<&ApplicationFT::new_instance_from_class>(application, name, of, of ? of->class_decl : nullptr,
                                                                  instance);
    }),
    Entry([](auto... arguments) { return class_of_declaration(arguments...); })};

// An entry of the exported MI_Operation function table, which forwards the call to the operation's own table. The
// operation may belong to this library or to the system's MI.
template <auto kEntry>
constexpr Entry kByItsTable([](Operation* operation, auto... arguments) {
  return (required(required(operation).ft).*kEntry)(operation, arguments...);
});

constexpr OperationFT kAnyOperationTable{
    kByItsTable<&OperationFT::close>,          kByItsTable<&OperationFT::cancel>,
    kByItsTable<&OperationFT::get_session>,    kByItsTable<&OperationFT::get_instance>,
    kByItsTable<&OperationFT::get_indication>, kByItsTable<&OperationFT::get_class>};

Initialize system_entry() {
  return reinterpret_cast<Initialize>(system_export(L"mi.dll", "MI_Application_InitializeV1"));
}

Number __cdecl initialize(Number flags, Text id, Instance** error, Application* application) try {
  required(application) = {};
  std::unique_ptr<Application> system;
  if (const Initialize initialize_system = system_entry()) {
    system = std::make_unique<Application>();
    check(initialize_system(flags, id, error, system.get()));
  }
  *application = {0, system.release(), &kApplicationTable};
  return kOk;
} catch (...) {
  return current_result();
}

}  // namespace

extern "C" Initialize __cdecl ClusapiLoadMi(ClientFT_V1* tables) try {
  const auto* const system = static_cast<const ClientFT_V1* const*>(system_export(L"mi.dll", "mi_clientFT_V1"));
  *tables = system ? **system
                   : ClientFT_V1{{},
                                 {},
                                 &kOperationTable,
                                 {},
                                 {},
                                 {},
                                 &kDeliveryOptionsTable,
                                 &kDestinationOptionsTable,
                                 &kOperationOptionsTable,
                                 &kUtilitiesTable};
  tables->application_ft = &kApplicationTable;
  tables->operation_ft = &kAnyOperationTable;
  tables->session_ft = &kSessionTable;
  return initialize;
} catch (const std::bad_alloc&) {
  return nullptr;
}

}  // namespace clus::wmi::mi
