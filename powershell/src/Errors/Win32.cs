using System;
using System.ComponentModel;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>The exception for a failed cluster API call. Cmdlets convert it to a user-facing error with <see cref="Errors"/>.</summary>
internal sealed class Win32Failure : Exception
{
    internal Win32Failure(uint code, string? explanation = null) : base(Win32.Describe(code))
    {
        Code = code;
        Explanation = explanation;
    }

    internal uint Code { get; }

    /// <summary>The library's detailed explanation of the failure, or null.</summary>
    internal string? Explanation { get; }

    /// <summary>Whether the failure is an "access denied" from opening the cluster, for which cmdlets have a special message.</summary>
    internal bool IsOfConnection { get; set; }

    /// <summary>
    /// For a multi-step task such as creating a cluster, the category of the failure. <see cref="Subject"/> names the affected object.
    /// </summary>
    internal TaskError Kind { get; set; }

    internal string Subject { get; set; } = string.Empty;
}

/// <summary>The Win32 error codes that the module handles, and helpers that throw when an API call has failed.</summary>
internal static partial class Win32
{
    internal const uint Success = 0;
    internal const uint InvalidFunction = 1;
    internal const uint FileNotFound = 2;
    internal const uint AccessDenied = 5;
    internal const uint InvalidHandle = 6;
    internal const uint BadNetworkPath = 53;
    internal const uint InvalidParameter = 87;
    internal const uint InvalidName = 123;
    internal const uint NotEmpty = 145;
    internal const uint MoreData = 234;
    internal const uint NoMoreItems = 259;
    internal const uint IoPending = 997;
    internal const uint NotFound = 1168;
    internal const uint Timeout = 1460;
    internal const uint ServerUnavailable = 1722;
    internal const uint EndpointNotRegistered = 1753;
    internal const uint ResourceNotOnline = 5004;
    internal const uint ResourceGone = 5006;
    internal const uint ResourceNotFound = 5007;
    internal const uint AlreadyExists = 5010;
    internal const uint AddressInUse = 5057;
    internal const uint GroupGone = 5012;
    internal const uint GroupNotFound = 5013;
    internal const uint InvalidState = 5023;
    internal const uint PropertiesStored = 5024;
    internal const uint ResourceOnline = 5019;
    internal const uint NodeNotFound = 5042;
    internal const uint NetworkNotFound = 5045;
    internal const uint NetworkInterfaceNotFound = 5047;
    internal const uint NodeUnreachable = 5051;
    internal const uint InvalidNetwork = 5054;
    internal const uint NoNetworkForAddress = 5894;
    internal const uint NodeAlreadyUp = 5061;
    internal const uint ResourceTypeNotFound = 5078;
    internal const uint GroupSetGone = 5991;
    internal const uint GroupSetNotFound = 5992;

    internal static string NameOf(uint code) => Names.TryGetValue(code, out var name) ? name : "Win32 error";

    internal static bool IsNotFound(uint code) =>
        code is ResourceNotFound or GroupNotFound or NodeNotFound or NetworkNotFound or NetworkInterfaceNotFound or ResourceTypeNotFound
            or GroupSetNotFound;

    /// <summary>Returns whether an error code means that the cluster object does not exist, or has been deleted.</summary>
    internal static bool IsGone(uint code) => IsNotFound(code) || code is ResourceGone or GroupGone or GroupSetGone or NotFound;

    /// <summary>
    /// Returns whether an error code means that the cluster cannot be reached, because it does not exist or has no quorum.
    /// </summary>
    internal static bool IsUnreachable(uint code) => code is ServerUnavailable or EndpointNotRegistered;

    internal static void Check(uint code)
    {
        if (code != Success) throw new Win32Failure(code, Outcome.LastCause());
    }

    /// <summary>Throws unless the code is success or ERROR_IO_PENDING. Returns whether the operation is pending.</summary>
    internal static bool CheckStarted(uint code)
    {
        if (code != IoPending && code != Success) throw new Win32Failure(code, Outcome.LastCause());
        return code == IoPending;
    }

    internal static T Check<T>(T handle) where T : ObjectHandle
    {
        if (!handle.IsInvalid) return handle;
        var code = Library.LastError();
        var cause = Outcome.LastCause();
        handle.Dispose();
        throw new Win32Failure(code, cause);
    }

    internal static IntPtr Check(IntPtr list) => list != IntPtr.Zero ? list : throw new Win32Failure(Library.LastError());

    /// <summary>
    /// Returns the message text of a Win32 error: the system's text on Windows, and otherwise one from this module's table.
    /// </summary>
    internal static string Describe(uint code)
    {
        if (Library.OnWindows) return new Win32Exception(unchecked((int)code)).Message;
        return Texts.TryGetValue(code, out var text) ? text : $"Error {code}. {UnknownText}";
    }
}
