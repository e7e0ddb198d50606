// Replaces Wine's combase.dll, which loads ole32.dll. That of Windows does not.
static long status = (long)0x800401F0;  // CO_E_NOTINITIALIZED

long __stdcall CoInitializeEx(void* reserved, unsigned long model) {
  (void)reserved, (void)model;
  return status = 0;
}

long __stdcall CoGetApartmentType(int* type, int* qualifier) {
  *type = 1;  // APTTYPE_MTA
  *qualifier = 0;
  return status;
}
