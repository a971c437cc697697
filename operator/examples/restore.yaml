# A new cluster from the backups of production.yaml. It only reads that store, so it can run beside
# the original. Before it takes over, give it an ingress and a backup folder of its own.
apiVersion: bitebyte.io/v1alpha1
kind: BarCluster
metadata:
  name: restored
spec:
  image: localhost/bitebyte-app:dev
  postgres:
    image: localhost/bitebyte-postgres:dev
  storage:
    size: 10Gi
  bootstrap:
    recovery:
      store: s3://bucket/night-owl
      endpoint: https://s3.example.com
      secretName: night-owl-backups
      # For point-in-time recovery:
      # until: "2026-12-23T21:30:00+01:00"
