# What a BarCluster is. This file is the one place that says so: the chart installs it, and a test
# holds the operator's own types to it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: barclusters.bitebyte.io
  labels:
    app.kubernetes.io/name: bitebyte-operator
    app.kubernetes.io/component: crd
spec:
  group: bitebyte.io
  scope: Namespaced
  names:
    kind: BarCluster
    listKind: BarClusterList
    plural: barclusters
    singular: barcluster
    shortNames: [barc]
    categories: [bitebyte]
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.replicas
          statusReplicasPath: .status.replicas
          labelSelectorPath: .status.selector
      additionalPrinterColumns:
        - name: Desired
          type: integer
          description: Members that the spec asks for.
          jsonPath: .spec.replicas
        - name: Ready
          type: integer
          description: Pods that are in touch with a leader and close behind it.
          jsonPath: .status.readyReplicas
        - name: Leader
          type: string
          description: Pod that leads.
          jsonPath: .status.leader.name
        - name: Version
          type: string
          description: Oldest version that a member runs.
          jsonPath: .status.version
        - name: Tolerates
          type: integer
          description: Voters that may fail now without orders coming to a halt.
          jsonPath: .status.faultTolerance
        - name: Status
          type: string
          description: Reason of the condition Ready.
          jsonPath: .status.conditions[?(@.type=="Ready")].reason
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
        - name: Term
          type: integer
          priority: 1
          description: Raft term of the leader.
          jsonPath: .status.leader.term
        - name: Operation
          type: string
          priority: 1
          description: What the operator is doing.
          jsonPath: .status.operation.type
        - name: Image
          type: string
          priority: 1
          jsonPath: .spec.image
      schema:
        openAPIV3Schema:
          type: object
          description: >-
            A replicated bar: an odd number of BiteByte nodes, each with a PostgreSQL of its own, that
            agree on every order by Raft. An order that was confirmed is on the disks of a majority, so
            it survives the loss of any minority of pods, machines or volumes. Its name is that of the
            pods (NAME-0, NAME-1, ..) and Services (NAME-leader, NAME-read): at most 40 characters, a-z,
            0-9 and '-', a letter first.
          required: [spec]
          x-kubernetes-validations:
            - rule: size(self.metadata.name) <= 40
              message: metadata.name must have at most 40 characters, so that the names made from it fit
            - rule: self.metadata.name.matches('^[a-z]([a-z0-9-]*[a-z0-9])?$')
              message: >-
                metadata.name must begin with a letter and hold only a-z, 0-9 and '-', because Services
                are named after it
            - rule: >-
                !has(oldSelf.status) || !has(oldSelf.status.clusterID) || (has(self.status) &&
                has(self.status.clusterID) && (self.status.clusterID == oldSelf.status.clusterID ||
                (has(self.status.recovery) &&
                self.status.recovery.previousClusterID == oldSelf.status.clusterID)))
              message: status.clusterID never changes once it is written, because the members' data belongs to it
              fieldPath: .status.clusterID
              reason: FieldValueForbidden
            - rule: >-
                !has(oldSelf.status) || !has(oldSelf.status.bootstrap) || (has(self.status) &&
                has(self.status.bootstrap) &&
                self.status.bootstrap.memberID == oldSelf.status.bootstrap.memberID)
              message: status.bootstrap.memberID never changes once it is written, because a cluster begins once
              fieldPath: .status.bootstrap
              reason: FieldValueForbidden
          properties:
            apiVersion:
              type: string
              description: bitebyte.io/v1alpha1.
            kind:
              type: string
              description: BarCluster.
            metadata:
              type: object
            spec:
              type: object
              description: >-
                What is wanted. Write access to it is as good as being the administrator of every bar in
                this cluster.
              required: [image, postgres, storage]
              properties:
                replicas:
                  type: integer
                  format: int32
                  default: 3
                  description: >-
                    Members: 1, 3, 5 or 7. A cluster of 3 goes on without any one of them, 5 without any
                    two, 7 without any three; 1 has no protection. May be changed at any time: members
                    are added and removed one after the other, the data of removed ones is kept.
                  x-kubernetes-validations:
                    - rule: self in [1, 3, 5, 7]
                      message: >-
                        spec.replicas must be 1, 3, 5 or 7: an even member makes no further failure
                        bearable
                image:
                  type: string
                  minLength: 1
                  maxLength: 500
                  pattern: ^[^\s]+$
                  description: >-
                    Image of the node, best with a digest. A change is rolled out member by member,
                    followers first, the leader last after it has handed leadership over; it stops at
                    the first member that does not come up, and changing it back is enough to revert.
                imagePullPolicy:
                  type: string
                  enum: [Always, IfNotPresent, Never]
                  default: IfNotPresent
                  description: When the images are pulled. IfNotPresent is right for tags that never move.
                imagePullSecrets:
                  type: array
                  maxItems: 8
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  description: Secrets of this namespace with the registries' credentials.
                  items:
                    type: object
                    description: One Secret of type kubernetes.io/dockerconfigjson.
                    required: [name]
                    properties:
                      name:
                        type: string
                        minLength: 1
                        maxLength: 253
                        description: Name of the Secret.
                postgres:
                  type: object
                  description: The PostgreSQL beside each node, its only disk. Nobody else may use it.
                  required: [image]
                  properties:
                    image:
                      type: string
                      minLength: 1
                      maxLength: 500
                      pattern: ^[^\s]+$
                      description: >-
                        Image of PostgreSQL with the entry point of BiteByte. Its major version must
                        stay that of the data: the container refuses data of another one.
                    resources: &resources
                      type: object
                      description: >-
                        Requests and limits of the container, as in a pod. What is left out has a
                        default. A CPU limit is better left out: it stalls the node in the middle of an
                        election.
                      properties:
                        requests:
                          type: object
                          maxProperties: 16
                          description: What the scheduler sets aside, such as cpu, memory, ephemeral-storage.
                          additionalProperties: &quantity
                            description: A quantity, such as 500m or 1Gi.
                            anyOf:
                              - type: integer
                              - type: string
                            x-kubernetes-int-or-string: true
                            pattern: ^([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE])?$
                        limits:
                          type: object
                          maxProperties: 16
                          description: What the container cannot exceed.
                          additionalProperties: *quantity
                storage:
                  type: object
                  description: >-
                    The volume of each member. It outlives the pod, the machine and, unless
                    deletionPolicy says otherwise, the BarCluster.
                  required: [size]
                  x-kubernetes-validations:
                    - rule: '!quantity(self.size).isLessThan(quantity(oldSelf.size))'
                      message: spec.storage.size may only grow, because volumes never shrink
                      fieldPath: .size
                      reason: FieldValueForbidden
                  properties:
                    size:
                      type: string
                      maxLength: 32
                      pattern: ^[1-9][0-9]*([KMGTPE]i|[kMGTPE])?$
                      description: >-
                        Size of the volume, such as 10Gi. An order takes about 2 KiB, log and indexes
                        included. A larger one makes the volumes grow while the bar runs, if their
                        StorageClass allows it.
                    growUpTo:
                      type: string
                      maxLength: 32
                      pattern: ^[1-9][0-9]*([KMGTPE]i|[kMGTPE])?$
                      description: >-
                        Volumes that are more than 80 % full grow by half, to this size at most. Left
                        out, they grow only with size.
                    storageClassName:
                      type: string
                      minLength: 1
                      maxLength: 253
                      description: >-
                        StorageClass of the volumes; left out, the default one of this Kubernetes. Local
                        volumes are fine and fast: each member has a copy of everything. After a change
                        one member after the other moves to a new volume; the old ones are kept.
                repair:
                  type: object
                  description: How long the operator waits before it heals.
                  properties:
                    machineAwaySeconds:
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 604800
                      default: 600
                      description: >-
                        A member whose machine has been dead, deleted or drained for so long, and whose
                        volume cannot follow it, is replaced by one on a new volume. The old volume is
                        kept. 0: only by an order.
                resources: *resources
                nodeSelector:
                  type: object
                  maxProperties: 32
                  description: Labels that a machine must have to run a member.
                  additionalProperties:
                    type: string
                    maxLength: 63
                tolerations:
                  type: array
                  maxItems: 32
                  x-kubernetes-list-type: atomic
                  description: Taints of machines that the pods put up with, as in a pod.
                  items:
                    type: object
                    description: One toleration.
                    properties:
                      key:
                        type: string
                        maxLength: 316
                        description: Key of the taint; left out, with operator Exists, every taint.
                      operator:
                        type: string
                        enum: [Exists, Equal]
                        description: Exists asks for the key alone; Equal (the default) also for the value.
                      value:
                        type: string
                        maxLength: 63
                        description: Value of the taint.
                      effect:
                        type: string
                        enum: [NoSchedule, PreferNoSchedule, NoExecute]
                        description: Effect of the taint; left out, all effects.
                      tolerationSeconds:
                        type: integer
                        format: int64
                        description: With NoExecute, how long the pod stays after the taint has come.
                topologySpreadConstraints:
                  type: array
                  maxItems: 8
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [topologyKey]
                  description: >-
                    How members spread over machines and zones. Left out: no two more on one machine
                    than on another (kubernetes.io/hostname, maxSkew 1, DoNotSchedule). An empty list
                    asks for nothing. Members of this BarCluster are counted, no other pods.
                  items:
                    type: object
                    description: One constraint.
                    required: [topologyKey]
                    properties:
                      topologyKey:
                        type: string
                        minLength: 1
                        maxLength: 316
                        description: Label of machines, such as topology.kubernetes.io/zone.
                      maxSkew:
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 7
                        default: 1
                        description: By how many members two places with different label values may differ.
                      whenUnsatisfiable:
                        type: string
                        enum: [DoNotSchedule, ScheduleAnyway]
                        default: DoNotSchedule
                        description: DoNotSchedule lets a pod wait; ScheduleAnyway only prefers.
                priorityClassName:
                  type: string
                  minLength: 1
                  maxLength: 253
                  description: PriorityClass of the pods.
                update:
                  type: object
                  default: {}
                  description: How a changed pod template is rolled out.
                  properties:
                    minReadySeconds:
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 600
                      default: 5
                      description: Seconds for which a renewed pod must stay ready before the next one goes.
                raft:
                  type: object
                  default: {}
                  description: Settings of the replicated log.
                  properties:
                    logEntriesKept:
                      type: integer
                      format: int32
                      minimum: 100
                      maximum: 1000000
                      default: 10000
                      description: >-
                        Applied entries that the log keeps for members that lag a little (16 MiB at
                        most); one that lags more gets a snapshot.
                tracing:
                  type: object
                  required: [otlpEndpoint]
                  description: Sends OpenTelemetry traces of requests. Left out, nothing is traced.
                  properties:
                    otlpEndpoint:
                      type: string
                      maxLength: 512
                      pattern: '^https?://[A-Za-z0-9.-]+(:([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]))?(/[A-Za-z0-9._~/-]*)?$'
                      description: >-
                        Base URL of a collector that takes OTLP over HTTP, such as
                        http://collector.monitoring:4318.
                backup:
                  type: object
                  required: [store, secretName]
                  description: >-
                    Backs the bar up: its log every few seconds, the whole of it once a day. Left out,
                    there are no backups.
                  properties:
                    store:
                      type: string
                      maxLength: 512
                      pattern: '^(s3|gs|az)://[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9._~/-]*)?$'
                      description: >-
                        Where backups lie, such as s3://BUCKET/FOLDER. Storage that speaks S3, Google's
                        (gs) or Azure's (az).
                    secretName:
                      type: string
                      minLength: 1
                      maxLength: 253
                      description: >-
                        Secret whose key `password` is the password of the backups, at least 12
                        characters: without it nobody can read them, you included. Its other keys become
                        environment variables of the members, such as AWS_ACCESS_KEY_ID,
                        AWS_SECRET_ACCESS_KEY and AWS_REGION.
                    endpoint:
                      type: string
                      maxLength: 512
                      pattern: '^https?://[A-Za-z0-9.-]+(:([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]))?(/[A-Za-z0-9._~/-]*)?$'
                      description: >-
                        Address of storage that speaks S3 and is not Amazon's, such as
                        http://minio.storage:9000. The members' NetworkPolicy opens its port.
                    hour:
                      type: integer
                      minimum: 0
                      maximum: 23
                      default: 5
                      description: Hour of the day, in UTC, at which the whole bar is backed up.
                    days:
                      type: integer
                      minimum: 1
                      maximum: 3650
                      default: 30
                      description: >-
                        Days for which backups are kept. The newest three that count stay in any case.
                    restore:
                      type: string
                      pattern: '^(newest|[0-9]{8}T[0-9]{6}Z-[0-9]{1,19})$'
                      description: >-
                        Backup that a new bar begins with: `newest`, or as `bitebyte backup list` names it.
                        Without effect on a bar that has begun.
                    restoreUntil:
                      type: string
                      format: date-time
                      description: >-
                        With it, the moment to go back to, such as 2026-12-23T21:30:00+01:00.
                bootstrap:
                  type: object
                  description: What a new bar begins with. It changes no data of one that has begun.
                  properties:
                    recovery:
                      type: object
                      required: [store, secretName]
                      description: >-
                        A backup of any bar, and the log that followed it. Its store is only read.
                        With it, spec.backup.restore and restoreUntil have no effect.
                      properties:
                        store:
                          type: string
                          maxLength: 512
                          pattern: '^(s3|gs|az)://[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9._~/-]*)?$'
                          description: As spec.backup.store of the bar that was backed up.
                        secretName:
                          type: string
                          minLength: 1
                          maxLength: 253
                          description: As its spec.backup.secretName. Needed until the bar has begun.
                        endpoint:
                          type: string
                          maxLength: 512
                          pattern: '^https?://[A-Za-z0-9.-]+(:([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]))?(/[A-Za-z0-9._~/-]*)?$'
                          description: As its spec.backup.endpoint.
                        backup:
                          type: string
                          pattern: '^(newest|[0-9]{8}T[0-9]{6}Z-[0-9]{1,19})$'
                          default: newest
                          description: >-
                            status.backupID of a BarBackup, or `newest`: the last one before `until`.
                        until:
                          type: string
                          format: date-time
                          description: >-
                            The moment to go back to, such as 2026-12-23T21:30:00+01:00. Left out, all
                            that is known comes back, also what happened after the backup.
                certificates:
                  type: object
                  required: [peerAuthoritySecretName, adminAuthoritySecretName]
                  description: >-
                    Authorities of your own, such as cert-manager makes them, for this bar alone. The
                    operator rotates to them, and again when they change. Left out, it makes its own.
                  x-kubernetes-validations:
                    - rule: self.peerAuthoritySecretName != self.adminAuthoritySecretName
                      message: spec.certificates needs two authorities, so that no admin can pose as a member
                  properties:
                    peerAuthoritySecretName:
                      type: string
                      maxLength: 253
                      pattern: '^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$'
                      description: TLS Secret with the CA for the links between members.
                    adminAuthoritySecretName:
                      type: string
                      maxLength: 253
                      pattern: '^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$'
                      description: TLS Secret with the CA for the admin API.
                ingress:
                  type: object
                  description: >-
                    An Ingress for the site and the API. Left out, there is none, and a present one is
                    removed.
                  required: [host]
                  properties:
                    className:
                      type: string
                      minLength: 1
                      maxLength: 253
                      description: IngressClass; left out, the default one.
                    host:
                      type: string
                      minLength: 1
                      maxLength: 253
                      description: DNS name at which guests reach the bar, such as bar.example.com.
                      x-kubernetes-validations:
                        - rule: self.matches('^[a-z0-9]([a-z0-9-]*[a-z0-9])?([.][a-z0-9]([a-z0-9-]*[a-z0-9])?)*$')
                          message: >-
                            spec.ingress.host must be a DNS name in lower case, such as bar.example.com,
                            without scheme, port or path
                    tlsSecretName:
                      type: string
                      minLength: 1
                      maxLength: 253
                      description: >-
                        Secret with certificate and key of the host; left out, the Ingress speaks plain
                        HTTP. Sign-in needs HTTPS in front of it, here or at a proxy.
                    backend:
                      type: string
                      enum: [Leader, Read]
                      default: Leader
                      description: >-
                        Where requests go. Leader: to the pod that leads, which follows an election
                        within a second. Read: to any ready pod, which spreads the work, but a machine
                        that has died keeps its share until Kubernetes misses it (20 to 40 s).
                    annotations:
                      type: object
                      maxProperties: 64
                      description: >-
                        Annotations of the Ingress, for its controller. They win over those that the
                        operator sets for event streams (no buffering, long timeouts).
                      additionalProperties:
                        type: string
                        maxLength: 4096
                networkPolicy:
                  type: object
                  default: {}
                  description: >-
                    Who may reach the pods. Always closed: everything but HTTP, the peers among
                    themselves, and the operator.
                  properties:
                    httpFrom:
                      type: object
                      maxProperties: 8
                      description: >-
                        Labels of namespaces whose pods may reach HTTP, such as
                        kubernetes.io/metadata.name: ingress-nginx; a namespace must have all of them.
                        Left out or empty: anybody may.
                      additionalProperties:
                        type: string
                        maxLength: 63
                trustedProxies:
                  type: integer
                  format: int32
                  default: 1
                  minimum: 0
                  maximum: 5
                  description: >-
                    Which entry of X-Forwarded-For, counted from its end, is the guest: 1 behind an
                    ingress or a gateway, one more for each proxy before it, 0 where guests connect to
                    the members themselves. Too few make all guests one address; too many let each
                    choose their own.
                rateLimitPercent:
                  type: integer
                  format: int32
                  minimum: 0
                  maximum: 100000
                  description: >-
                    Scales how fast accounts, bars and uploads may be made (docs/operating/security.md); 0 lifts the limits.
                    Left out: 100.
                sealingSecretName:
                  type: string
                  minLength: 1
                  maxLength: 253
                  description: >-
                    Secret whose key `sealing-keys` seals the secrets in the database (docs/operating/encryption.md).
                    It is yours: the operator neither makes nor deletes it, and a restored bar needs it.
                    Left out: they are stored as they are, and what was sealed before cannot be opened.
                openShift:
                  type: boolean
                  default: false
                  description: >-
                    The members run with the user id that OpenShift gives the namespace, and may use its
                    DNS. The operator must be installed with openShift=true. Cannot be changed.
                  x-kubernetes-validations:
                    - rule: self == oldSelf
                      message: openShift cannot be changed, because the databases belong to the user who made them
                paused:
                  type: boolean
                  default: false
                  description: >-
                    The operator changes nothing, and goes on telling the status. The members go on by
                    themselves.
                hibernated:
                  type: boolean
                  default: false
                  description: >-
                    All pods are stopped and all volumes stay. The bar takes no orders and makes no
                    backups until it is false again.
                deletionPolicy:
                  type: string
                  enum: [Retain, Delete]
                  default: Retain
                  description: >-
                    What becomes of the volumes when the BarCluster is deleted. Retain keeps them: a
                    BarCluster of the same name finds its data again. Delete deletes them, and every
                    order with them.
                progressDeadlineSeconds:
                  type: integer
                  format: int32
                  minimum: 30
                  maximum: 86400
                  default: 600
                  description: >-
                    Seconds that one step (a pod that comes up, a member that catches up) may take.
                    After that the operator stops there and says so in the condition Degraded.
            status:
              type: object
              description: What the operator sees. Written by nobody else.
              properties:
                observedGeneration:
                  type: integer
                  format: int64
                  description: metadata.generation that this status belongs to.
                conditions:
                  type: array
                  maxItems: 16
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  description: >-
                    Initialized: the cluster was made, once and for ever. Available: it takes orders.
                    Ready: it is as the spec wants it. Progressing: the operator is changing something.
                    Degraded: something needs a look. Paused: spec.paused is set.
                  items:
                    type: object
                    description: One condition.
                    required: [type, status, reason, message, lastTransitionTime]
                    x-kubernetes-validations:
                      - rule: >-
                          self.type != 'Initialized' || oldSelf.status != 'True' || self.status == 'True'
                        message: the condition Initialized stays True, because a cluster begins once
                    properties:
                      type:
                        type: string
                        maxLength: 64
                        description: Name of the condition.
                      status:
                        type: string
                        enum: ["True", "False", Unknown]
                        description: Whether it holds.
                      reason:
                        type: string
                        maxLength: 128
                        pattern: ^[A-Z][A-Za-z0-9]*$
                        description: Why, in one word, for programs.
                      message:
                        type: string
                        maxLength: 4096
                        description: Why, and what to do, for people.
                      lastTransitionTime:
                        type: string
                        format: date-time
                        description: When status changed last.
                      observedGeneration:
                        type: integer
                        format: int64
                        description: metadata.generation that the condition belongs to.
                clusterID:
                  type: string
                  maxLength: 19
                  pattern: ^[1-9][0-9]*$
                  description: Identity of the cluster; a volume of another one is refused. Only a recovery changes it.
                bootstrap:
                  type: object
                  description: The order that began the cluster, given once.
                  required: [memberID]
                  properties:
                    memberID:
                      type: string
                      maxLength: 19
                      pattern: ^[1-9][0-9]*$
                      description: The first member. Never changes.
                replicas:
                  type: integer
                  format: int32
                  description: Pods that there are.
                readyReplicas:
                  type: integer
                  format: int32
                  description: Pods that are ready.
                voters:
                  type: integer
                  format: int32
                  description: Members that vote.
                learners:
                  type: integer
                  format: int32
                  description: Members that have a copy and do not vote, or not yet.
                selector:
                  type: string
                  maxLength: 512
                  description: Label selector of the pods, for the scale subresource.
                leader:
                  type: object
                  description: Who leads; left out when nobody does.
                  properties:
                    name:
                      type: string
                      maxLength: 64
                      description: Name of the pod.
                    memberID:
                      type: string
                      maxLength: 19
                      description: Id of the member.
                    term:
                      type: integer
                      format: int64
                      description: Raft term in which it was elected.
                version:
                  type: string
                  maxLength: 64
                  description: Oldest version that a member runs.
                faultTolerance:
                  type: integer
                  format: int32
                  description: >-
                    Healthy voters that may fail now without orders coming to a halt. Below 0: a
                    majority is missing already.
                members:
                  type: array
                  maxItems: 32
                  x-kubernetes-list-type: atomic
                  description: The members as the leader sees them, in the order of their names.
                  items:
                    type: object
                    description: One member.
                    required: [name]
                    properties:
                      name:
                        type: string
                        maxLength: 64
                        description: Name of its pod.
                      memberID:
                        type: string
                        maxLength: 19
                        description: Its id, drawn when its database was made; never used twice.
                      role:
                        type: string
                        maxLength: 32
                        description: Leader, Voter, Learner or Leaving.
                      ready:
                        type: boolean
                        description: Whether the pod is ready.
                      healthy:
                        type: boolean
                        description: Whether the leader hears from it.
                      lag:
                        type: integer
                        format: int64
                        description: >-
                          Log entries that it is behind, rounded so that an ordinary load does not
                          show; -1 if that is not known.
                      version:
                        type: string
                        maxLength: 64
                        description: Version that it runs.
                      node:
                        type: string
                        maxLength: 253
                        description: Machine that its pod is on.
                      fenced:
                        type: boolean
                        description: Whether it is fenced, and its node has stopped.
                      claimUID:
                        type: string
                        maxLength: 64
                        description: Uid of the claim that holds its data.
                fences:
                  type: array
                  maxItems: 32
                  x-kubernetes-list-type: atomic
                  description: >-
                    Pods that shall run no node, of those that the annotation bitebyte.io/fence names.
                  items:
                    type: object
                    description: One fence.
                    properties:
                      name:
                        type: string
                        maxLength: 64
                        description: Name of the pod.
                      podUID:
                        type: string
                        maxLength: 64
                        description: Uid of the pod that is restarted for it.
                recoveryOffer:
                  type: object
                  description: >-
                    While the quorum is lost: what could be saved. The annotation bitebyte.io/recover
                    with its token acknowledges it.
                  properties:
                    token:
                      type: string
                      maxLength: 64
                      description: Holds for these survivors and these logs only.
                    survivor:
                      type: string
                      maxLength: 64
                      description: Pod from which the bar would be rebuilt.
                    message:
                      type: string
                      maxLength: 4096
                      description: What would be lost.
                    survivors:
                      type: array
                      maxItems: 32
                      x-kubernetes-list-type: atomic
                      description: The voters that answer.
                      items:
                        type: object
                        description: One survivor.
                        properties:
                          name:
                            type: string
                            maxLength: 64
                            description: Name of its pod.
                          memberID:
                            type: string
                            maxLength: 19
                            description: Id of the member.
                          lastTerm:
                            type: integer
                            format: int64
                            description: Term of the last entry of its log.
                          lastIndex:
                            type: integer
                            format: int64
                            description: Number of the last entry of its log.
                          commitIndex:
                            type: integer
                            format: int64
                            description: Last entry that it knows a majority had.
                          appliedAt:
                            type: string
                            maxLength: 64
                            description: >-
                              When the newest command that it has applied was given; empty if it does
                              not know.
                recovery:
                  type: object
                  required: [previousClusterID]
                  description: The recovery that was acknowledged last.
                  properties:
                    token:
                      type: string
                      maxLength: 64
                      description: Token of its offer.
                    survivor:
                      type: string
                      maxLength: 64
                      description: Pod from which the bar was rebuilt.
                    memberID:
                      type: string
                      maxLength: 19
                      description: Id of that member.
                    previousClusterID:
                      type: string
                      maxLength: 19
                      description: The cluster that was given up.
                    startedAt:
                      type: string
                      format: date-time
                      description: When it began.
                    away:
                      type: array
                      maxItems: 32
                      x-kubernetes-list-type: atomic
                      description: Members that did not answer then.
                      items:
                        type: string
                        maxLength: 64
                        description: Name of a pod.
                    fenced:
                      type: boolean
                      description: Whether no pod of the old cluster is left.
                operation:
                  type: object
                  description: What the operator is in the middle of; left out when there is nothing.
                  properties:
                    type:
                      type: string
                      maxLength: 64
                      description: Kind of operation.
                    member:
                      type: string
                      maxLength: 64
                      description: Name of the pod whose turn it is.
                    memberID:
                      type: string
                      maxLength: 19
                      description: Id of the member whose turn it is.
                    generation:
                      type: integer
                      format: int64
                      description: metadata.generation that it serves.
                    evidence:
                      type: string
                      maxLength: 1024
                      description: >-
                        What was seen when it began, and must be seen again before anything is
                        destroyed.
                    startedAt:
                      type: string
                      format: date-time
                      description: When it began.
                    deadline:
                      type: string
                      format: date-time
                      description: When the operator stops waiting and says so.
                    message:
                      type: string
                      maxLength: 4096
                      description: What it waits for.
                currentRevision:
                  type: string
                  maxLength: 128
                  description: Revision of the pod template that every pod had last.
                updateRevision:
                  type: string
                  maxLength: 128
                  description: Revision that the pods shall have.
