using System.Collections;
using System.Management.Automation;
using System.Management.Automation.Language;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// Forwards a call from one of our replacement cmdlets to the original cmdlet, so that errors still point to the line in the user's script.
/// </summary>
internal static class ForwardedCall
{
    internal static SteppablePipeline Begin(PSCmdlet caller, CommandInfo original, Hashtable parameters, bool expectsInput)
    {
        // Build the AST of "param($__command, $__parameters) & $__command @__parameters", with the caller's script position.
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
