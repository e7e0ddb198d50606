#pragma once
// Declares the client part of the SDK's mi.h, which MinGW lacks. tests/wmi/mi_abi_test.py compares this file with mi.h.
// Source: Microsoft Learn, "Windows Management Infrastructure (MI)".
#include <cstddef>
#include <cstdint>

namespace clus::wmi::mi {

using Text = const wchar_t*;
using Number = std::uint32_t;
using Boolean = unsigned char;

// The values of mi.h's MI_RESULT_*, MI_Type, MI_FLAG_* and MI_OPERATIONFLAGS_*, in that order.
inline constexpr Number kOk = 0, kFailed = 1, kInvalidParameter = 4, kInvalidSuperclass = 10, kNotFound = 6,
                        kNotSupported = 7, kAlreadyExists = 11, kNoSuchProperty = 12, kTypeMismatch = 13,
                        kMethodNotFound = 17;
inline constexpr Number kBoolean = 0, kUint8 = 1, kSint8 = 2, kUint16 = 3, kSint16 = 4, kUint32 = 5, kSint32 = 6,
                        kUint64 = 7, kSint64 = 8, kDatetime = 12, kString = 13, kReference = 14, kInstance = 15,
                        kArray = 16;
inline constexpr Number kClass = 1, kProperty = 1 << 2, kAssociation = 1 << 4, kKey = 1 << 12, kReadonly = 1 << 21,
                        kNotModified = 1 << 25, kNull = 1 << 29, kBorrow = 1 << 30, kAdopt = 1U << 31;
inline constexpr Number kManualAckResults = 1, kReportOperationStarted = 0x200;

template <class... Parameters>
using Function = Number(__stdcall*)(Parameters...);

struct Instance;
struct Class;

struct Timestamp {
  Number year, month, day, hour, minute, second, microseconds;
  std::int32_t utc;
};

struct Datetime {
  Number is_timestamp;
  Timestamp u;  // in mi.h, a union of MI_Timestamp and MI_Interval, which have the same size
};

struct Array {
  void* data;
  Number size;
};

union Value {
  Datetime datetime;
  std::uint64_t uint64;
  Number uint32;
  Text string;
  const Instance* instance;
  Array array;
};

// The layout shared by MI_Application, MI_Session, MI_Operation, the option types, MI_QualifierSet and MI_ParameterSet.
// Clients may copy these structures.
template <class Table>
struct Handle {
  std::uint64_t reserved1;
  void* reserved2;
  const Table* ft;
};

using Application = Handle<struct ApplicationFT>;
using Session = Handle<struct SessionFT>;
using Operation = Handle<struct OperationFT>;
using QualifierSet = Handle<struct QualifierSetFT>;
using ParameterSet = Handle<struct ParameterSetFT>;
using Options = Handle<void>;

struct ClassDecl {
  Number flags, code;
  Text name;
  const void* qualifiers;
  Number num_qualifiers;
  const void* properties;
  Number num_properties, size;
  Text super_class;
  const ClassDecl* super_class_decl;
  const void* methods;
  Number num_methods;
  const void *schema, *provider_ft;
  Class* owning_class;
};

struct InstanceFT {
  Function<const Instance*, Instance**> clone;
  Function<Instance*> destruct, delete_;
  Function<const Instance*, const ClassDecl*, Boolean*> is_a;
  Function<const Instance*, Text*> get_class_name;
  Function<Instance*, Text> set_name_space;
  Function<const Instance*, Text*> get_name_space;
  Function<const Instance*, Number*> get_element_count;
  Function<Instance*, Text, const Value*, Number, Number> add_element, set_element;
  Function<Instance*, Number, const Value*, Number, Number> set_element_at;
  Function<const Instance*, Text, Value*, Number*, Number*, Number*> get_element;
  Function<const Instance*, Number, Text*, Value*, Number*, Number*> get_element_at;
  Function<Instance*, Text> clear_element;
  Function<Instance*, Number> clear_element_at;
  Function<const Instance*, Text*> get_server_name;
  Function<Instance*, Text> set_server_name;
  Function<const Instance*, Class**> get_class;
};

struct Instance {
  const InstanceFT* ft;
  const ClassDecl* class_decl;
  Text server_name, name_space;
  std::ptrdiff_t reserved[4];
};

struct ClassFT {
  Function<const Class*, Text*> get_class_name, get_name_space, get_server_name;
  Function<const Class*, Number*> get_element_count;
  Function<const Class*, Text, Value*, Boolean*, Number*, Text*, QualifierSet*, Number*, Number*> get_element;
  Function<const Class*, Number, Text*, Value*, Boolean*, Number*, Text*, QualifierSet*, Number*> get_element_at;
  Function<const Class*, QualifierSet*> get_class_qualifier_set;
  Function<const Class*, Number*> get_method_count;
  Function<const Class*, Number, Text*, QualifierSet*, ParameterSet*> get_method_at;
  Function<const Class*, Text, QualifierSet*, ParameterSet*, Number*> get_method;
  Function<const Class*, Text*> get_parent_class_name;
  Function<const Class*, Class**> get_parent_class;
  Function<Class*> delete_;
  Function<const Class*, Class**> clone;
};

struct Class {
  const ClassFT* ft;
  const ClassDecl* class_decl;
  Text namespace_name, server_name;
  std::ptrdiff_t reserved[4];
};

struct QualifierSetFT {
  Function<const QualifierSet*, Number*> get_qualifier_count;
  Function<const QualifierSet*, Number, Text*, Number*, Number*, Value*> get_qualifier_at;
  Function<const QualifierSet*, Text, Number*, Number*, Value*, Number*> get_qualifier;
};

struct ParameterSetFT {
  Function<const ParameterSet*, Number*, QualifierSet*> get_method_return_type;
  Function<const ParameterSet*, Number*> get_parameter_count;
  Function<const ParameterSet*, Number, Text*, Number*, Text*, QualifierSet*> get_parameter_at;
  Function<const ParameterSet*, Text, Number*, Text*, QualifierSet*, Number*> get_parameter;
};

template <class... Result>
using Callback = void(__stdcall*)(Operation*, void*, Result..., Boolean, Number, Text, const Instance*,
                                  Function<Operation*>);

struct OperationCallbacks {
  void *callback_context, *prompt_user, *write_error, *write_message, *write_progress;
  Callback<const Instance*> instance_result;
  Callback<const Instance*, Text, Text> indication_result;
  Callback<const Class*> class_result;
  void* streamed_parameter_result;
};

struct OperationFT {
  Function<Operation*> close;
  Function<Operation*, Number> cancel;
  Function<Operation*, Session*> get_session;
  Function<Operation*, const Instance**, Boolean*, Number*, Text*, const Instance**> get_instance;
  Function<Operation*, const Instance**, Text*, Text*, Boolean*, Number*, Text*, const Instance**> get_indication;
  Function<Operation*, const Class**, Boolean*, Number*, Text*, const Instance**> get_class;
};

// The type of the MI_Session functions that start an operation. The SDK declares them void, but ours return 0, because
// one client, Prometheus' windows_exporter, reads the return register as a status.
template <class... Parameters>
using Start = Function<Session*, Number, Options*, Text, Parameters..., OperationCallbacks*, Operation*>;

using Completion = void(__stdcall*)(void*);

struct SessionFT {
  Function<Session*, void*, Completion> close;
  Function<Session*, Application*> get_application;
  Start<const Instance*> get_instance, modify_instance, create_instance, delete_instance;
  Start<Text, Text, const Instance*, const Instance*> invoke;
  Start<Text, Boolean> enumerate_instances;
  Start<Text, Text> query_instances;
  Start<const Instance*, Text, Text, Text, Text, Boolean> associator_instances;
  Start<const Instance*, Text, Text, Boolean> reference_instances;
  Start<Text, Text, const Options*> subscribe;
  Start<Text> get_class;
  Start<Text, Boolean> enumerate_classes;
  Function<Session*, Number, OperationCallbacks*, Operation*> test_connection;
};

struct ApplicationFT {
  Function<Application*> close;
  Function<Application*, Text, Text, Options*, void*, Instance**, Session*> new_session;
  Function<Application*, Text, Text, void*, Instance**, void*> new_hosted_provider;
  Function<Application*, Text, const ClassDecl*, Instance**> new_instance;
  Function<Application*, Options*> new_destination_options;
  Function<Application*, Boolean, Options*> new_operation_options;
  Function<Application*, Number, Options*> new_subscription_delivery_options;
  Function<Application*, Number, Text, void*> new_serializer, new_deserializer;
  Function<Application*, Text, const Class*, Instance**> new_instance_from_class;
  Function<Application*, const ClassDecl*, Text, Text, Class**> new_class;
};

template <class Given>
using SetOption = Function<Options*, Text, Given, Number>;
template <class Returned>
using GetOption = Function<const Options*, Text, Returned*, Number*, Number*>;
using CountOptions = Function<const Options*, Number*>;
using OptionAt = Function<const Options*, Number, Text*, Value*, Number*, Number*>;
using OptionNamed = Function<const Options*, Text, Value*, Number*, Number*, Number*>;
using CredentialsAt = Function<const Options*, Number, Text*, void*, Number*>;
using PasswordAt = Function<const Options*, Number, Text*, wchar_t*, Number, Number*, Number*>;

struct OperationOptionsFT {
  Function<Options*> delete_;
  SetOption<Text> set_string;
  SetOption<Number> set_number;
  Function<Options*, Text, Number, const Value*, Boolean, Number> set_custom_option;
  GetOption<Text> get_string;
  GetOption<Number> get_number;
  CountOptions get_option_count;
  OptionAt get_option_at;
  OptionNamed get_option;
  Function<const Options*, Text, Number*, Number, Number*, Number*> get_enabled_channels;
  Function<const Options*, Options*> clone;
  SetOption<const Timestamp*> set_interval;
  GetOption<Timestamp> get_interval;
};

struct DestinationOptionsFT {
  Function<Options*> delete_;
  SetOption<Text> set_string;
  SetOption<Number> set_number;
  SetOption<const void*> add_credentials;
  GetOption<Text> get_string;
  GetOption<Number> get_number;
  CountOptions get_option_count;
  OptionAt get_option_at;
  OptionNamed get_option;
  CountOptions get_credentials_count;
  CredentialsAt get_credentials_at;
  PasswordAt get_credentials_password_at;
  Function<const Options*, Options*> clone;
  SetOption<const Timestamp*> set_interval;
  GetOption<Timestamp> get_interval;
};

struct SubscriptionDeliveryOptionsFT {
  SetOption<Text> set_string;
  SetOption<Number> set_number;
  SetOption<const Datetime*> set_date_time;
  SetOption<const Timestamp*> set_interval;
  SetOption<const void*> add_credentials;
  Function<Options*> delete_;
  GetOption<Text> get_string;
  GetOption<Number> get_number;
  GetOption<Datetime> get_date_time;
  GetOption<Timestamp> get_interval;
  CountOptions get_option_count;
  OptionAt get_option_at;
  OptionNamed get_option;
  CountOptions get_credentials_count;
  CredentialsAt get_credentials_at;
  PasswordAt get_credentials_password_at;
  Function<const Options*, Options*> clone;
};

struct UtilitiesFT {
  Function<Text, Number> map_error_to_mi_error_category;
  Function<Number, Text, Text, Instance**> cim_error_from_error_code;
};

struct ClientFT_V1 {
  const ApplicationFT* application_ft;
  const SessionFT* session_ft;
  const OperationFT* operation_ft;
  const void *hosted_provider_ft, *serializer_ft, *deserializer_ft;
  const SubscriptionDeliveryOptionsFT* subscribe_delivery_options_ft;
  const DestinationOptionsFT* destination_options_ft;
  const OperationOptionsFT* operation_options_ft;
  const UtilitiesFT* utilities_ft;
};

using Initialize = Number(__cdecl*)(Number flags, Text id, Instance** error, Application* application);

// The type of ClusapiLoadMi, an export of clusapi-cim.dll that is not part of MI. It fills in `tables`, and returns the
// implementation of MI_Application_InitializeV1.
using Load = Initialize(__cdecl*)(ClientFT_V1* tables);

}  // namespace clus::wmi::mi
