# Sample alert rules for the metrics of clusnode. Every machine reports the same findings, so the rules merge them.
# The last two rules expect a scrape job named clusapi.
groups:
  - name: clusapi
    rules:
      - alert: ClusterRoleDown
        expr: max by (cluster, object) (clusapi_health_finding{kind="role"}) == 2
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: 'Role {{ $labels.object }} of {{ $labels.cluster }} is down. Run clusctl health.'
      - alert: ClusterStrayResource
        expr: max by (cluster, object) (clusapi_health_finding{kind="stray"}) == 2
        labels: {severity: critical}
        annotations:
          summary: 'Resource {{ $labels.object }} runs outside the control of {{ $labels.cluster }}. Run clusctl health.'
      - alert: ClusterQuorumLost
        expr: max by (cluster) (clusapi_health_finding{kind="quorum"}) == 2
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.cluster }} has lost quorum. Run clusctl health.'
      - alert: ClusterSiteWithoutMajority
        expr: max by (job) (clusapi_site_available) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: No machine reaches a majority of the voters. Run clusnode status.
      - alert: ClusterDegraded
        expr: max by (cluster, kind, object) (clusapi_health_finding) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.cluster }} has a warning for {{ $labels.object }}. Run clusctl health.'
      - alert: ClusterMachineUnavailable
        expr: up{job="clusapi"} == 0 or clusapi_site_available == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} does not respond, or cannot reach the site. Run clusnode status there.'
      - alert: ClusterSiteSilent
        expr: max by (job) (up{job="clusapi"}) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: No machine of the site responds.
