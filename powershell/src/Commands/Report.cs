using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Net;
using System.Text;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Builds the simple HTML reports that cmdlets such as Test-Cluster write. All text is HTML-encoded.</summary>
internal sealed class Report
{
    private readonly StringBuilder page = new StringBuilder();

    internal Report(string title)
    {
        var text = WebUtility.HtmlEncode(title);
        page.AppendLine("<!DOCTYPE html>")
            .AppendLine($"<html lang=\"en\"><head><meta charset=\"utf-8\"><title>{text}</title>")
            .AppendLine("<style>body{font-family:sans-serif}td,th{text-align:left;padding:2px 12px 2px 0}</style></head><body>")
            .AppendLine($"<h1>{text}</h1>");
    }

    internal Report Heading(string text)
    {
        page.AppendLine($"<h2>{WebUtility.HtmlEncode(text)}</h2>");
        return this;
    }

    internal Report Table(IEnumerable<string> heads, IEnumerable<IEnumerable<string>> rows)
    {
        page.AppendLine("<table>").AppendLine(Row("th", heads));
        foreach (var row in rows) page.AppendLine(Row("td", row));
        page.AppendLine("</table>");
        return this;
    }

    internal FileInfo Save(string path)
    {
        File.WriteAllText(path, page + "</body></html>\n", new UTF8Encoding(encoderShouldEmitUTF8Identifier: false));
        return new FileInfo(path);
    }

    private static string Row(string cell, IEnumerable<string> texts) =>
        $"<tr>{string.Concat(texts.Select(text => $"<{cell}>{WebUtility.HtmlEncode(text)}</{cell}>"))}</tr>";
}
