{{/*
The rules below, plus the permission that members need on OpenShift to publish a pod as the leader.
*/}}
{{- define "bitebyte-operator.allRules" -}}
{{ include "bitebyte-operator.rules" . }}
{{- if .Values.openShift }}
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices/restricted]
  verbs: [create]
{{- end }}
{{- end -}}

{{/*
The operator's permissions in a watched namespace. A test checks that the code uses every one. There
is no wildcard, exec, escalate or bind, so the operator can grant a cluster's pods only permissions
that it has itself. It grants them one named EndpointSlice.
*/}}
{{- define "bitebyte-operator.rules" -}}
# The operator writes only a BarCluster's finalizer and annotations. The spec belongs to the user.
- apiGroups: [bitebyte.io]
  resources: [barclusters]
  verbs: [get, list, watch, patch]
- apiGroups: [bitebyte.io]
  resources: [barclusters/status]
  verbs: [patch]
# Owner references to a BarCluster need this where the API server enforces owner permissions.
- apiGroups: [bitebyte.io]
  resources: [barclusters/finalizers]
  verbs: [update]
# The operator creates and prunes BarBackups for schedules, and labels finished ones. Deleting one
# deletes no data.
- apiGroups: [bitebyte.io]
  resources: [barbackups]
  verbs: [list, create, patch, delete]
- apiGroups: [bitebyte.io]
  resources: [barbackupschedules]
  verbs: [list]
- apiGroups: [bitebyte.io]
  resources: [barbackups/status, barbackupschedules/status]
  verbs: [patch]
# A StatefulSet is deleted to change its PVC template, in a recovery, and under deletionPolicy
# Delete.
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, watch, create, patch, delete]
# The operator restarts a member by deleting its pod. It never modifies pods.
- apiGroups: [""]
  resources: [pods]
  verbs: [list, watch, delete]
# The StatefulSet creates the PVCs. The operator expands them and annotates those of removed
# members. It deletes one only after retaining its volume, or under deletionPolicy Delete.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [list, patch, delete]
# These objects and those below need no delete verb: the garbage collector removes them.
- apiGroups: [""]
  resources: [services, configmaps, serviceaccounts]
  verbs: [get, list, watch, create, patch]
# Secrets hold certificates and keys. The operator cannot list or watch them: it reads only its own
# and those that a spec names.
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, create, patch]
# The members need update, and the operator can grant only permissions that it has.
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [get, list, watch, create, update, patch]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch, create, patch]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [get, list, watch, create, patch]
# The Ingress is the only optional object, so it is deleted when the spec no longer has one.
- apiGroups: [networking.k8s.io]
  resources: [ingresses]
  verbs: [get, list, watch, create, patch, delete]
# The operator detaches an HTTPRoute whose host name belongs to another cluster.
- apiGroups: [gateway.networking.k8s.io]
  resources: [httproutes]
  verbs: [list, patch]
- apiGroups: [rbac.authorization.k8s.io]
  resources: [roles, rolebindings]
  verbs: [get, list, watch, create, patch]
# Listed only while a pod is absent: a quota's rejection shows only in the StatefulSet's events.
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [list, create]
{{- end -}}
