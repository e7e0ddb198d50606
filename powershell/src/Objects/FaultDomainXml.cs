using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Xml;
using System.Xml.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>The fault domains as a Topology with nested Site, Rack, Chassis and Node elements. Case does not count in names.</summary>
internal static class FaultDomainXml
{
    private const string Root = "Topology";

    private static readonly FaultDomainType[] Types = { FaultDomainType.Site, FaultDomainType.Rack, FaultDomainType.Chassis, FaultDomainType.Node };

    internal static string Write(FaultDomains tree)
    {
        var children = tree.Entries.OrderBy(entry => entry.Name, StringComparer.OrdinalIgnoreCase).ToLookup(entry => entry.Parent);
        return new XElement(Root, children[null].Select(Element)).ToString();

        XElement Element(FaultDomains.Entry entry) => new XElement(
            entry.Type.ToString(),
            new XAttribute("Name", entry.Name),
            new XAttribute("Description", entry.Description),
            new XAttribute("Location", entry.Location),
            children[entry].Select(Element));
    }

    /// <summary>Makes the tree that of the text. A domain that stays keeps its id, and a node that is not named goes to the top.</summary>
    internal static void Read(string text, FaultDomains tree)
    {
        var topology = Parse(text);
        if (!Is(topology.Name, Root)) throw Mistake(topology, $"The outermost element is {Root}, not {topology.Name}.");
        var ids = tree.Entries.ToLookup(entry => (entry.Type, entry.Name.ToUpperInvariant()), entry => entry.Id);
        var placed = new HashSet<FaultDomains.Entry>();
        tree.Clear();
        ReadChildren(topology, null);

        void ReadChildren(XElement holder, FaultDomains.Entry? parent)
        {
            foreach (var element in holder.Elements())
            {
                var type = Array.Find(Types, each => Is(element.Name, each.ToString()));
                if (type == FaultDomainType.Unknown) throw Mistake(element, $"{element.Name} is not Site, Rack, Chassis or Node.");
                var name = Attribute(element, "Name") ?? throw Mistake(element, $"The {type} has no Name.");
                var entry = type == FaultDomainType.Node ? tree.Find(name) : tree.Add(name, type, ids[(type, name.ToUpperInvariant())].FirstOrDefault());
                if (entry?.Type != type) throw Mistake(element, $"'{name}' is not a node of the cluster.");
                if (!placed.Add(entry)) throw Mistake(element, $"The node '{name}' is named twice.");
                entry.Parent = parent;
                entry.Description = Attribute(element, "Description") ?? entry.Description;
                entry.Location = Attribute(element, "Location") ?? entry.Location;
                ReadChildren(element, entry);
            }
        }
    }

    private static XElement Parse(string text)
    {
        try
        {
            using var reader = XmlReader.Create(new StringReader(text.Trim()), new XmlReaderSettings { DtdProcessing = DtdProcessing.Prohibit });
            return XElement.Load(reader, LoadOptions.SetLineInfo);
        }
        catch (XmlException wrong)
        {
            throw Errors.Argument($"The topology is not XML: {wrong.Message}");
        }
    }

    private static bool Is(XName name, string wanted) => string.Equals(name.LocalName, wanted, StringComparison.OrdinalIgnoreCase);

    private static string? Attribute(XElement element, string name) => element.Attributes().FirstOrDefault(item => Is(item.Name, name))?.Value;

    private static ClusterCmdletException Mistake(IXmlLineInfo where, string message) =>
        Errors.Argument($"Line {where.LineNumber} of the topology: {message}");
}
