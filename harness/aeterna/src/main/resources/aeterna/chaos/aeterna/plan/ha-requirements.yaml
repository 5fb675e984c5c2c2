# Aeterna's HA requirements, by the numbers that @FromPage uses. CatalogueTest compares them with docs/aeterna/requirements.md.
"1.1":
  section: "Kubernetes Cluster Requirements"
  text: "At least 3 nodes in at least 2 zones, 4 cores and 16 GB each."
"1.2":
  section: "Kubernetes Cluster Requirements"
  text: "Latency between zones is below 10 ms."
"1.3":
  section: "Kubernetes Cluster Requirements, Storage High Availability"
  text: "The storage class replicates volumes."
"1.4":
  section: "Zone Distribution"
  text: "A two-zone cluster survives the outage of one zone."
"2.1":
  section: "Aeterna Deployment"
  text: "3 API replicas, never two on a node."
"2.2":
  section: "Aeterna Deployment, Topology Spread Constraints"
  text: "Replicas spread evenly over zones, at least one in each."
"2.3":
  section: "Aeterna Deployment, Pod Disruption Budgets"
  text: "At least 2 API replicas stay available during disruptions."
"2.4":
  section: "Aeterna Deployment"
  text: "Each replica requests 0.5 CPU and 1 GiB."
"2.5":
  section: "Replica Count Strategy, Horizontal Pod Autoscaling"
  text: "Replicas scale from 3 to 10 at 70 % CPU or 80 % memory utilisation."
"3.1":
  section: "PostgreSQL High Availability"
  text: "One primary and 2 standbys."
"3.2":
  section: "PostgreSQL High Availability"
  text: "Every commit waits for 2 of 2 standbys."
"3.3":
  section: "Failover Behavior"
  text: "A standby is promoted automatically within 30 s."
"3.4":
  section: "Failover Behavior"
  text: "PgBouncer routes to the new primary."
"3.5":
  section: "Failover Behavior"
  text: "An unhealthy primary is detected and triggers a failover."
"3.6":
  section: "PostgreSQL High Availability"
  text: "Backed up to S3 daily at 02:00, restorable to a point in time."
"4.1":
  section: "Qdrant Vector Database"
  text: "3 peers, never two in a zone."
"4.2":
  section: "Qdrant Vector Database, Cluster Consensus"
  text: "The failure of one peer is tolerated."
"4.3":
  section: "Qdrant Vector Database, Pod Disruption Budgets"
  text: "At least 2 peers stay available during disruptions."
"4.4":
  section: "Qdrant Vector Database"
  text: "Data has three replicas."
"5.1":
  section: "OPAL Authorization Server"
  text: "2 servers, preferably on different nodes, at least 1 available during disruptions."
"6.1":
  section: "Dragonfly Cache"
  text: "A primary and a replica, preferably on different nodes."
"6.2":
  section: "Dragonfly Cache"
  text: "Cached data survives restarts."
"7.1":
  section: "Pod Disruption Budgets"
  text: "At least 1 PostgreSQL pod stays available during disruptions."
"7.2":
  section: "Cross-AZ Traffic Policy"
  text: "API pods prefer the database's zone."
"7.3":
  section: "Network Policies"
  text: "Only pods labelled as gateways reach the API."
"8.1":
  section: "Critical Alerts"
  text: "An alert when fewer than 2 API replicas are available for 5 min."
"8.2":
  section: "Critical Alerts"
  text: "An alert when PostgreSQL's replication lags by 1 MB."
"8.3":
  section: "Critical Alerts"
  text: "An alert when Qdrant has fewer than 3 peers."
"8.4":
  section: "Critical Alerts"
  text: "An alert when storage is throttled."
"8.5":
  section: "Key Metrics to Monitor"
  text: "Available replicas, lag, peers, node CPU and volume capacity are monitored."
"9.1":
  section: "Simulate Component Failure"
  text: "After an API pod is deleted, a new one starts and traffic routes within 30 s."
"9.2":
  section: "Simulate Component Failure"
  text: "After the primary's pod is deleted, a standby is promoted."
"9.3":
  section: "Simulate Component Failure"
  text: "After a zone's node is drained, all pods reschedule to the remaining zone."
"10.1":
  section: "Checklist"
  text: "3 or more nodes in 2 or more zones"
"10.2":
  section: "Checklist"
  text: "The storage class replicates"
"10.3":
  section: "Checklist"
  text: "Every component has its minimum number of replicas"
"10.4":
  section: "Checklist"
  text: "PodDisruptionBudgets for all components"
"10.5":
  section: "Checklist"
  text: "Anti-affinity"
"10.6":
  section: "Checklist"
  text: "Topology spread"
"10.7":
  section: "Checklist"
  text: "Autoscaler tested"
"10.8":
  section: "Checklist"
  text: "Backup and restore validated"
"10.9":
  section: "Checklist"
  text: "Monitoring and alerting"
"10.10":
  section: "Checklist"
  text: "Load tests confirm all requirements under failures"
