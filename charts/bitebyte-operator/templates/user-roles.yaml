{{- if .Values.rbac.aggregateToUserRoles }}
{{- $name := printf "%s-%s" .Release.Namespace (include "bitebyte-operator.fullname" .) }}
# Users who can view a namespace can also view its BarClusters.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-view
  labels:
    {{- include "bitebyte-operator.labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-view: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [bitebyte.io]
    resources: [barclusters, barclusters/status, barclusters/scale, barbackups, barbackupschedules]
    verbs: [get, list, watch]
---
# Only a namespace's admins may write a BarCluster, because it selects the image that can read the
# data.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-admin
  labels:
    {{- include "bitebyte-operator.labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [bitebyte.io]
    resources: [barclusters, barbackups, barbackupschedules]
    verbs: [create, update, patch, delete, deletecollection]
  - apiGroups: [bitebyte.io]
    resources: [barclusters/scale]
    verbs: [update, patch]
{{- end }}
