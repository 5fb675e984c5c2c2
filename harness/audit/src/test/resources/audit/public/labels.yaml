# Which findings on these stacks are true, and why; model-labelled. False ones would annoy users who did nothing wrong.
true:
  argo-cd:
    no-budget:
      argocd-server: kubectl drain of two nodes at once evicts both API servers; the installation brings no budget
      argocd-repo-server: with both gone no application can be rendered; the installation brings no budget
      argocd-redis-ha-haproxy: the only way to Redis, and a drain may take all three
    leaves-at-once:
      Deployment/argocd-server: it closes its port at SIGTERM; the CLI and the pages see refused connections at each update
      Deployment/argocd-repo-server: it closes its port at SIGTERM, and a synchronisation under way fails
      Deployment/argocd-redis-ha-haproxy: HAProxy closes its port at once when it is told to end
    nothing-requested:
      Deployment/argocd-server: the manifests of the installation name no resources
      Deployment/argocd-repo-server: the manifests of the installation name no resources, and it needs much memory for large repositories
      StatefulSet/argocd-application-controller: the manifests of the installation name no resources, and it needs most of all parts
      Deployment/argocd-redis-ha-haproxy: the manifests of the installation name no resources
    noticed-late:
      Deployment/argocd-server: its readinessProbe asks twice a minute and wants three failures
    restarted-at-once:
      Deployment/argocd-redis-ha-haproxy: both probes ask for the same page with the same numbers
    evicted-late:
      Deployment/argocd-server: nothing is written, and Kubernetes adds 300 s
      Deployment/argocd-repo-server: nothing is written, and Kubernetes adds 300 s
      Deployment/argocd-redis-ha-haproxy: nothing is written, and Kubernetes adds 300 s
    asks-registry-to-start:
      Deployment/argocd-server: Always is written although the tag is a fixed version
      Deployment/argocd-repo-server: Always is written although the tag is a fixed version
      StatefulSet/argocd-application-controller: Always is written although the tag is a fixed version
  cert-manager:
    crash-rolls-out:
      Deployment/cert-manager: it has neither a readinessProbe nor minReadySeconds
      Deployment/cert-manager-cainjector: it has neither a readinessProbe nor minReadySeconds
    leaves-at-once:
      Deployment/cert-manager-webhook: certificates that are applied in that second are rejected, since the webhook fails closed
    one-zone:
      Deployment/cert-manager: only nodes are told apart
      Deployment/cert-manager-cainjector: only nodes are told apart
      Deployment/cert-manager-webhook: only nodes are told apart
    timeout-over-period:
      Deployment/cert-manager: it waits 15 s and would ask every 10 s
    unhealthy-blocks-drain:
      PodDisruptionBudget/cert-manager: the policy is not set, and the pods keep no data
      PodDisruptionBudget/cert-manager-cainjector: the policy is not set, and the pods keep no data
      PodDisruptionBudget/cert-manager-webhook: the policy is not set, and the pods keep no data
    evicted-late:
      Deployment/cert-manager-webhook: nothing is written, and Kubernetes adds 300 s
  coredns:
    evicted-late:
      Deployment/coredns: nothing is written, and Kubernetes adds 300 s
    one-zone:
      Deployment/coredns: only nodes are told apart
  guestbook:
    single-replica:
      Deployment/redis-leader: every entry is written through it
    no-readiness:
      Deployment/redis-leader: there is no probe at all
      Deployment/redis-follower: there is no probe at all
      Deployment/frontend: there is no probe at all
    no-budget:
      redis-follower: a drain may take both, and the pages read from them
      frontend: a drain may take all three web servers
    one-node:
      Deployment/redis-follower: no affinity and no spread are written
      Deployment/frontend: no affinity and no spread are written
    leaves-at-once:
      Deployment/redis-follower: the pages connect anew for every request
      Deployment/frontend: Apache closes its port at once when it is told to end
    evicted-late:
      Deployment/redis-leader: nothing is written, and Kubernetes adds 300 s
      Deployment/redis-follower: nothing is written, and Kubernetes adds 300 s
      Deployment/frontend: nothing is written, and Kubernetes adds 300 s
  ingress-nginx:
    version-in-immutable-field:
      Job/ingress-nginx-admission-create: it is no hook and has no TTL, so kubectl apply of a release with another image is rejected
    one-node:
      Deployment/ingress-nginx-controller: no affinity and no spread are written
    evicted-late:
      Deployment/ingress-nginx-controller: nothing is written, and Kubernetes adds 300 s
    unhealthy-blocks-drain:
      PodDisruptionBudget/ingress-nginx-controller: the policy is not set, and the pods keep no data
  metrics-server:
    leaves-at-once:
      Deployment/metrics-server: autoscalers and kubectl top get errors for a moment at each update
    evicted-late:
      Deployment/metrics-server: nothing is written, and Kubernetes adds 300 s
    one-zone:
      Deployment/metrics-server: only nodes are told apart
    unhealthy-blocks-drain:
      PodDisruptionBudget/metrics-server: the policy is not set, and the pods keep no data
  monitoring:
    leaves-at-once:
      StatefulSet/prometheus-k8s: dashboards get errors for a moment at each update
      StatefulSet/alertmanager-main: its pages get errors for a moment at each update
    zone-not-drained:
      PodDisruptionBudget/prometheus-k8s: both may be in one zone, with their volumes, and the second one can never go
    one-zone:
      StatefulSet/prometheus-k8s: only nodes are told apart
      StatefulSet/alertmanager-main: only nodes are told apart
  zookeeper:
    zone-loss:
      zk: only nodes are told apart, so that two of three servers may be in one zone
    zone-not-drained:
      PodDisruptionBudget/zk-pdb: two may be in one zone, with their volumes, and the second one can never go
    restarted-at-once:
      StatefulSet/zk: both probes run the same command with the same numbers
  external-secrets:
    crash-rolls-out:
      Deployment/external-secrets: it has neither a readinessProbe nor minReadySeconds
    single-replica:
      Deployment/external-secrets-webhook: without it no secret can be changed, since the webhook fails closed
    unhealthy-blocks-drain:
      PodDisruptionBudget/external-secrets-pdb: the policy is not set, and the pods keep no data
    evicted-late:
      Deployment/external-secrets-webhook: nothing is written, and Kubernetes adds 300 s
  keycloak:
    no-budget:
      keycloak: a drain may take both, and all sessions that are kept in memory
    one-node:
      StatefulSet/keycloak: no affinity and no spread are written
    leaves-at-once:
      StatefulSet/keycloak: logins in that second are refused
  loki:
    zone-not-drained:
      PodDisruptionBudget/loki-write: two may be in one zone, with their volumes, and the second one can never go
    leaves-at-once:
      StatefulSet/loki-write: it closes its port at SIGTERM, and the gateway answers with errors for a moment
      Deployment/loki-read: it closes its port at SIGTERM, and the gateway answers with errors for a moment
    unhealthy-blocks-drain:
      PodDisruptionBudget/loki-read: the policy is not set, and the readers keep no data
    evicted-late:
      Deployment/loki-read: nothing is written, and Kubernetes adds 300 s
  kafka:
    zone-loss:
      events-combined: the controllers are not required to be in different zones
  nats:
    no-memory-request:
      StatefulSet/nats: one of its containers requests no memory
    zone-loss:
      nats: only nodes are told apart, so that two of three servers may be in one zone
    zone-not-drained:
      PodDisruptionBudget/nats: two may be in one zone, with their volumes, and the second one can never go
  traefik:
    leaves-at-once:
      Deployment/traefik: by default Traefik gives no time to accept requests once it is told to end
    evicted-late:
      Deployment/traefik: nothing is written, and Kubernetes adds 300 s
    one-zone:
      Deployment/traefik: only nodes are told apart
    update-skews-spread:
      Deployment/traefik: old and new pods are counted together, and may leave two new ones in one place
    unhealthy-blocks-drain:
      PodDisruptionBudget/traefik: the policy is not set, and the pods keep no data
  vault:
    zone-loss:
      vault: only nodes are told apart, so that two of three servers may be in one zone
    zone-not-drained:
      PodDisruptionBudget/vault: two may be in one zone, with their volumes, and the second one can never go
    single-replica:
      Deployment/vault-agent-injector: without it new pods start without their secrets
    restarted-at-once:
      Deployment/vault-agent-injector: both probes ask for the same page with the same numbers
    evicted-late:
      Deployment/vault-agent-injector: nothing is written, and Kubernetes adds 300 s
    timeout-over-period:
      Deployment/vault-agent-injector: it waits 5 s and would ask every 2 s
    serves-unready:
      Service/vault-active: a leader that hangs cannot remove its own label, and stays in the Service although its probe fails
false:
  vault:
    liveness-asks-readiness:
      Deployment/vault-agent-injector: in spite of its name the page tells of the process and its certificate alone
