using System.Collections;
using System.Management.Automation;
using System.Management.Automation.Language;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>Calls a cmdlet of the system in place of one of ours, so that its errors name the line of the user's script.</summary>
internal static class ForwardedCall
{
    internal static SteppablePipeline Begin(PSCmdlet caller, CommandInfo original, Hashtable parameters, bool expectsInput)
    {
        // This is "param($__command, $__parameters) & $__command @__parameters", at the caller's place.
        var place = PlaceOf(caller.MyInvocation);
        VariableExpressionAst Variable(string name, bool splatted = false) => new(place, name, splatted);
        ParameterAst Parameter(string name) => new(place, Variable(name), null, null);
        var call = new CommandAst(place, [Variable("__command"), Variable("__parameters", splatted: true)], TokenKind.Ampersand, null);
        var script = new ScriptBlockAst(place, new ParamBlockAst(place, null, [Parameter("__command"), Parameter("__parameters")]),
            new StatementBlockAst(place, [new PipelineAst(place, call)], null), isFilter: false);

        var pipeline = script.GetScriptBlock().GetSteppablePipeline(CommandOrigin.Internal, [original, parameters]);
        pipeline.Begin(expectsInput, (EngineIntrinsics)caller.GetVariableValue("ExecutionContext"));
        return pipeline;
    }

    private static ScriptExtent PlaceOf(InvocationInfo call)
    {
        var line = call.Line.TrimEnd('\r', '\n');
        ScriptPosition At(int column) => new(call.ScriptName, call.ScriptLineNumber, column, line);
        return new ScriptExtent(At(System.Math.Max(call.OffsetInLine, 1)), At(line.Length + 1));
    }
}
