{{- $wanted := ternary .Values.rbac.keepVolumes .Values.admissionPolicy.create (kindIs "bool" .Values.rbac.keepVolumes) }}
{{- if and .Values.rbac.create $wanted }}
{{- $name := printf "%s-%s-volumes" .Release.Namespace (include "bitebyte-operator.fullname" .) }}
{{- $account := include "bitebyte-operator.serviceAccountName" . }}
# The operator sets a volume to Retain before it deletes a member's PVC. PersistentVolumes are
# cluster-scoped, and RBAC cannot limit which ones are changed or how, so the policy below does.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
  labels:
    {{- include "bitebyte-operator.labels" . | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get, patch]
  # The operator checks that a StorageClass exists before it migrates a member to it.
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get]
  # The operator reads the other classes that a spec can name, to report a missing one.
  - apiGroups: [networking.k8s.io]
    resources: [ingressclasses]
    verbs: [get]
  - apiGroups: [scheduling.k8s.io]
    resources: [priorityclasses]
    verbs: [get]
  # The operator reports a networkPolicy.httpFrom that matches no namespace.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}
  labels:
    {{- include "bitebyte-operator.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $name }}
subjects:
  - kind: ServiceAccount
    name: {{ $account }}
    namespace: {{ .Release.Namespace }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  labels:
    {{- include "bitebyte-operator.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [persistentvolumes]
  matchConditions:
    - name: is-written-by-the-operator
      expression: request.userInfo.username == 'system:serviceaccount:{{ .Release.Namespace }}:{{ $account }}'
  variables:
    - {name: was, expression: dyn(oldObject)}
    - {name: now, expression: dyn(object)}
  validations:
    - expression: >-
        has(oldObject.spec.claimRef) && oldObject.spec.claimRef.name.matches('^data-.+-[0-6]$')
        {{- if not .Values.clusterWide }}
        && oldObject.spec.claimRef.namespace in {{ include "bitebyte-operator.namespaces" . }}
        {{- end }}
      message: the operator may change only volumes of the clusters that it manages
      reason: Forbidden
    - expression: >-
        object.spec.persistentVolumeReclaimPolicy == 'Retain' &&
        size(variables.now.spec) == size(variables.was.spec) &&
        variables.now.spec.all(key, key == 'persistentVolumeReclaimPolicy' ||
        variables.now.spec[?key] == variables.was.spec[?key]) &&
        ['finalizers', 'ownerReferences'].all(key,
        variables.now.metadata[?key] == variables.was.metadata[?key]) &&
        ['labels', 'annotations'].all(part, [variables.was, variables.now].all(one,
        one.metadata[?part].orValue({}).all(key, key.startsWith('bitebyte.io/') ||
        variables.now.metadata[?part][?key] == variables.was.metadata[?part][?key])))
      message: the operator may only mark a volume and set its reclaim policy to Retain
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  labels:
    {{- include "bitebyte-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
{{- end }}
