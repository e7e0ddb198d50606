using System;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>The CIM status codes that this module reports.</summary>
public enum CimStatus
{
    Ok = 0,
    Failed = 1,
    AccessDenied = 2,
    InvalidNamespace = 3,
    InvalidParameter = 4,
    InvalidClass = 5,
    NotFound = 6,
    NotSupported = 7,
    InvalidQuery = 15,
    MethodNotFound = 17,
}

/// <summary>The error of a failed CIM or WMI request. It has the status code and HRESULT by which scripts distinguish failures.</summary>
public sealed class CimException : Exception
{
    public CimException()
    {
    }

    public CimException(string message) : base(message)
    {
    }

    public CimException(string message, Exception innerException) : base(message, innerException)
    {
    }

    internal CimException(CimStatus status, string message, uint code = 0, uint result = 0) : base(message)
    {
        NativeErrorCode = status;
        ErrorCode = code;
        HResult = unchecked((int)(result != 0 ? result : code != 0 && status == CimStatus.Failed ? 0x80070000 | code : Result(status)));
    }

    public CimStatus NativeErrorCode { get; } = CimStatus.Failed;

    public uint StatusCode => (uint)NativeErrorCode;

    /// <summary>The Win32 error of the underlying cluster API call, or 0.</summary>
    public uint ErrorCode { get; }

    public string MessageId => $"HRESULT 0x{HResult:x8}";

    internal static CimException InvalidQuery(string cause) => new CimException(CimStatus.InvalidQuery, $"Invalid query. {cause}");

    internal static CimException InvalidParameter(string cause) => new CimException(CimStatus.InvalidParameter, cause);

    internal static CimException Of(Win32Failure failure)
    {
        const uint accessDenied = 5;
        var status = failure.Code == accessDenied ? CimStatus.AccessDenied : Win32.IsGone(failure.Code) ? CimStatus.NotFound : CimStatus.Failed;
        return new CimException(status, $"{Win32.Describe(failure.Code)} {failure.Explanation}".Trim(), failure.Code);
    }

    internal ErrorRecord Record(bool asWmi, object? target)
    {
        var category = NativeErrorCode switch
        {
            CimStatus.AccessDenied => ErrorCategory.PermissionDenied,
            CimStatus.InvalidNamespace => asWmi ? ErrorCategory.InvalidArgument : ErrorCategory.MetadataError,
            CimStatus.InvalidClass => asWmi ? ErrorCategory.InvalidType : ErrorCategory.MetadataError,
            CimStatus.InvalidParameter or CimStatus.InvalidQuery => ErrorCategory.InvalidArgument,
            CimStatus.NotFound or CimStatus.MethodNotFound => ErrorCategory.ObjectNotFound,
            CimStatus.NotSupported => ErrorCategory.NotImplemented,
            _ => ErrorCode == Win32.ServerUnavailable ? ErrorCategory.ConnectionError : ErrorCategory.NotSpecified,
        };
        return new ErrorRecord(this, asWmi ? "GetWMIManagementException" : MessageId, category, target);
    }

    // Returns the WBEM_E_ HRESULT that corresponds to a CIM status.
    private static uint Result(CimStatus status) => status switch
    {
        CimStatus.NotFound => 0x80041002,
        CimStatus.AccessDenied => 0x80041003,
        CimStatus.InvalidParameter => 0x80041008,
        CimStatus.NotSupported => 0x8004100C,
        CimStatus.InvalidNamespace => 0x8004100E,
        CimStatus.InvalidClass => 0x80041010,
        CimStatus.InvalidQuery => 0x80041017,
        CimStatus.MethodNotFound => 0x8004102E,
        _ => 0x80041001,
    };
}
