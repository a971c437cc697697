# Values of the chart bitebyte: those of one BarCluster. README.md explains each; values.schema.json
# refuses what is not listed here.

name: ""
# The definition's default is 3. A number here would take back what `kubectl scale` has said.
replicas: null

image:
  repository: localhost/bitebyte-app
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []
postgres:
  image:
    repository: localhost/bitebyte-postgres
    tag: ""
    digest: ""
  # No limit on the processor, here and below: a throttled leader is late with its heartbeats.
  resources:
    requests:
      cpu: 250m
      memory: 256Mi
    limits:
      memory: 1Gi

storage:
  size: 10Gi
  storageClassName: ""
  growUpTo: ""
repair:
  machineAwaySeconds: 600

resources:
  requests:
    cpu: 250m
    memory: 256Mi
  limits:
    memory: 512Mi

ingress:
  host: ""
  className: ""
  tlsSecretName: ""
  backend: Leader
  annotations: {}
gateway:
  host: ""
  name: ""
  namespace: ""
  sectionName: ""
  backend: Leader
trustedProxies: 1
rateLimitPercent: 100
sealingSecretName: ""
networkPolicy:
  httpFrom: {}

nodeSelector: {}
tolerations: []
topologySpreadConstraints: null
priorityClassName: ""
openShift: false

update:
  minReadySeconds: 5
raft:
  logEntriesKept: 10000
tracing:
  otlpEndpoint: ""
backup:
  store: ""
  secretName: ""
  endpoint: ""
  hour: 5
  days: 30
  restore: ""
  restoreUntil: ""
  schedule: ""
  scheduleTimeZone: UTC
bootstrap:
  recovery:
    store: ""
    secretName: ""
    endpoint: ""
    backup: ""
    until: ""
certificates:
  issuerName: ""
  issuerKind: "Issuer"
  peerAuthoritySecretName: ""
  adminAuthoritySecretName: ""
progressDeadlineSeconds: 600
paused: false
hibernated: false
deletionPolicy: Retain
