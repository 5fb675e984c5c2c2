# What ours does that Aeterna's own image does otherwise. Without the chart's authentication, which trusts its headers then.
changes:
  - add:
      apiVersion: v1
      kind: Secret
      metadata: {name: aeterna-kms-local, namespace: aeterna}
      # 32 bytes, as the chart generates them; of a disposable testbed, where they guard nothing.
      stringData: {kms-local-key: YWV0ZXJuYS1jaGFvcy1hZXRlcm5hLWNoYW9zLWtleSE=}
    section: Aeterna Deployment
    why: the server does not start without a key
  - patch: Cluster/aeterna-postgres
    section: Aeterna Deployment
    why: what Aeterna's migrations need of a new database
    with:
      spec:
        bootstrap:
          initdb:
            postInitApplicationSQL:
              # Migration 025 creates a role with BYPASSRLS, which takes a superuser. It must be the database's owner: the server alters
              # the migrated tables at every start.
              - ALTER ROLE aeterna SUPERUSER
              # At this release the migrations fail on an empty database: 009 divides this table's times, which the server creates as
              # timestamps. With the numbers of earlier releases it passes, and 035 converts them.
              - >-
                CREATE TABLE organizational_units (id text PRIMARY KEY, name text NOT NULL, type text NOT NULL,
                parent_id text REFERENCES organizational_units (id), tenant_id text NOT NULL, metadata jsonb DEFAULT '{}',
                created_at bigint NOT NULL, updated_at bigint NOT NULL)
              - ALTER TABLE organizational_units OWNER TO aeterna
  - add:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: aeterna-migration, namespace: aeterna}
      spec:
        # A Job cannot be changed, so none stays in the way of the next deployment. Running it again changes nothing.
        ttlSecondsAfterFinished: 0
        activeDeadlineSeconds: 1800
        template:
          metadata:
            labels: {app.kubernetes.io/name: aeterna-migration}
          spec:
            restartPolicy: OnFailure
            automountServiceAccountToken: false
            securityContext: {runAsUser: 1000, runAsNonRoot: true}
            containers:
              - name: migration
                image: "${image.real.api}"
                imagePullPolicy: IfNotPresent
                # It starts before the database does. Restarts by the kubelet would back off for minutes.
                command: [sh, -c, "trap 'exit 1' TERM; until aeterna admin migrate up; do sleep 2; done"]
                env:
                  - {name: PG_HOST, value: aeterna-postgres-rw}
                  - {name: PG_DATABASE, valueFrom: {secretKeyRef: {name: aeterna-postgres-app, key: dbname}}}
                  - {name: PG_USERNAME, valueFrom: {secretKeyRef: {name: aeterna-postgres-app, key: username}}}
                  - {name: PG_PASSWORD, valueFrom: {secretKeyRef: {name: aeterna-postgres-app, key: password}}}
                resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 256Mi}}
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    section: Aeterna Deployment
    why: the server writes its administrator into tables that only the migrations create; they run on the primary, past the pooler
  - patch: Deployment/aeterna
    section: Aeterna Deployment
    why: the upstream image, with the settings that its chart gives it
    with:
      spec:
        template:
          spec:
            securityContext: {runAsUser: 1000}         # the image's own user, whose home it is
            # All manifests are applied at once, and the migrations take no lock: one Job runs them, and the replicas wait for it.
            initContainers:
              - name: migrated
                image: "${image.real.api}"
                imagePullPolicy: IfNotPresent
                command:
                  - sh
                  - -c
                  - trap 'exit 1' TERM; until aeterna admin migrate status --json | grep -q '"pending_count":.0'; do sleep 2; done
                env:
                  - {name: PG_HOST, value: aeterna-postgres-rw}
                  - {name: PG_DATABASE, valueFrom: {secretKeyRef: {name: aeterna-postgres-app, key: dbname}}}
                  - {name: PG_USERNAME, valueFrom: {secretKeyRef: {name: aeterna-postgres-app, key: username}}}
                  - {name: PG_PASSWORD, valueFrom: {secretKeyRef: {name: aeterna-postgres-app, key: password}}}
                resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 256Mi}}
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
            containers:
              - name: aeterna
                image: "${image.real.api}"
                env:
                  - {name: AETERNA_KMS_PROVIDER, value: local}
                  - {name: AETERNA_LOCAL_KMS_KEY, valueFrom: {secretKeyRef: {name: aeterna-kms-local, key: kms-local-key}}}
                  - {name: AETERNA_DEPLOYMENT_MODE, value: local}
                  - {name: AETERNA_ADMIN_BOOTSTRAP_EMAIL, value: chaos@aeterna.invalid}
                  - {name: RD_PORT, value: "6379"}
                  - {name: QD_PORT, value: "6334"}
                  - {name: AETERNA_K8S_NAMESPACE, value: aeterna}
                  # A repository that it makes when it starts; its own choice is the read-only folder that it runs in, and it would end there.
                  - {name: AETERNA_KNOWLEDGE_REPO_PATH, value: /home/aeterna/.cache/knowledge-repo}
                # The chart's requests: the autoscaler's percentages are of them, and by ours it would have ten replicas at once.
                resources: {requests: {memory: 256Mi}, limits: {memory: 1Gi}}
                volumeMounts:
                  - {name: tmp, mountPath: /tmp}
                  - {name: cache, mountPath: /home/aeterna/.cache}
                  - {name: config, mountPath: /app/config}
            volumes:
              - {name: tmp, emptyDir: {}}
              - {name: cache, emptyDir: {}}
              - {name: config, emptyDir: {}}
