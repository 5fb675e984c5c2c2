# What runs are expected to end with when that is not HELD: scenario (a class, or Class.method), then profile, then provider,
# each of the last two may be "any"; k3s-offline is k3s on the harness's own nodes. Write BROKEN, NOT APPLICABLE or, where chance decides,
# HELD or BROKEN, with the reason after a colon:
#
#   PostgresStandbyLossScenario:
#     as-documented:
#       any: "BROKEN: every commit waits for both standbys (3.2)"
#
# Of the profile as-documented (./chaos run --profile as-documented --topology three-zones), by what ./chaos up says of it; the numbers are
# those of docs/promises.md.

EveryFault.fill-volume:
  any:
    any: "NOT APPLICABLE: volumes are folders on the node's own disk, and filling one would fill the machine"
    k3s-offline: HELD
EveryFault.skew-clock:
  any:
    k3s: "NOT APPLICABLE: nodes that are containers share the clock of the machine below"
DiskFullScenario:
  any:
    any: "NOT APPLICABLE: volumes are folders on the node's own disk, and filling one would fill the machine"
    k3s-offline: HELD
DegradedNetworkScenario.slowZonesPromoteNobody[200]:
  any:
    any: "BROKEN: with 200 ms each way between zones a request holds one of the API's five connections per replica for seconds; the page promises less than 10 ms (1.2)"
ZoneDrainScenario.everyPodReschedules:
  as-documented:
    any: "NOT APPLICABLE: pods of the API, of PostgreSQL and of Qdrant are under two budgets each: no drain can ever end (2.3, 4.3, 7.1)"
  any:
    any: "BROKEN: a pod whose volume is on a drained node runs nowhere else; what replicates by itself is served by its other instances"

RollingUpdateScenario.aNodeIsLostInTheMiddle:
  as-documented:
    any: "HELD or BROKEN: the API replica's node may have a PostgreSQL instance, and commits wait for all (3.2)"
HpaUnderLoadScenario:
  as-documented:
    any: "HELD or BROKEN: the API replica's node may have a PostgreSQL instance, and commits wait for all (3.2)"
PostgresStandbyLossScenario.theOtherStandbyConfirmsWhenAStandbysNodeFreezes:
  as-documented:
    any: "BROKEN: every commit waits for both standbys, and one of them is gone (3.2)"
NoFalseFailoverScenario.aLongerSilencePromotesOneAtMost[20]:
  as-documented:
    any: "BROKEN: the new primary waits for two standbys, and its waiting commits take the connection that the old one needs to rejoin (3.2)"
NoFalseFailoverScenario.aLongerSilencePromotesOneAtMost[25]:
  as-documented:
    any: "BROKEN: the new primary waits for two standbys, and its waiting commits take the connection that the old one needs to rejoin (3.2)"
PostgresPrimaryNodeLossScenario:
  as-documented:
    any: "BROKEN: the new primary waits for two standbys, and has one until the lost node is back (3.2)"
PostgresPrimaryHungScenario:
  as-documented:
    any: "BROKEN: the new primary waits for two standbys, and has one while the old one hangs (3.2)"
PoolerLossScenario:
  as-documented:
    any: "NOT APPLICABLE: the page configures no pooler (3.4)"
PostgresPartitionedScenario.nobodyIsPromotedForClientsThatAreCutOff:
  as-documented:
    any: "NOT APPLICABLE: the page configures no pooler (3.4)"
QdrantPeerLossScenario.anotherPeerLeadsWhenTheLeadersNodeFreezes:
  as-documented:
    any: "BROKEN: a shard has one copy, and whoever is away for long takes it along (4.2)"
NetworkPolicyHoldsScenario:
  as-documented:
    any: "BROKEN: the zone takes a standby or the primary along, and commits wait for all (3.2)"
CachePrimaryLossScenario:
  as-documented:
    any: "BROKEN: two caches that do not know each other: what the lost one had, nobody has (6.1)"
OpalServerLossScenario:
  as-documented:
    any: "NOT APPLICABLE: without a backbone, what one server is told never reaches the other's clients, whatever is lost (5.1)"
NodeDrainScenario:
  as-documented:
    any: "NOT APPLICABLE: pods of the API, of PostgreSQL and of Qdrant are under two budgets each: no drain can ever end (2.3, 4.3, 7.1)"
ZoneDrainScenario:
  as-documented:
    any: "NOT APPLICABLE: pods of the API, of PostgreSQL and of Qdrant are under two budgets each: no drain can ever end (2.3, 4.3, 7.1)"
ZoneOutageScenario:
  as-documented:
    any: "BROKEN: the zone takes a standby or the primary along, and commits wait for all; Qdrant's shards have one copy (1.4, 3.2, 4.2)"
LoadUnderFailureScenario:
  as-documented:
    any: "NOT APPLICABLE: one of the losses is a pooler's, and the page configures none (3.4)"
AlertsFireScenario:
  as-documented:
    any: "BROKEN: the page's alerts do not see what breaks: two can never fire (8.1 to 8.5)"
