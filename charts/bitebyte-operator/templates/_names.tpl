{{/*
The name of the release's objects. The chart's name is added unless the release name contains it.
*/}}
{{- define "bitebyte-operator.fullname" -}}
{{- if contains .Chart.Name .Release.Name -}}
{{- .Release.Name | trunc 52 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" (.Release.Name | trunc 34 | trimSuffix "-") .Chart.Name -}}
{{- end -}}
{{- end -}}

{{- define "bitebyte-operator.serviceAccountName" -}}
{{- if .Values.serviceAccount.create -}}
{{- .Values.serviceAccount.name | default (include "bitebyte-operator.fullname" .) -}}
{{- else -}}
{{- required "serviceAccount.name is required when serviceAccount.create is false" .Values.serviceAccount.name -}}
{{- end -}}
{{- end -}}

{{/* The pod selector. The clusters' NetworkPolicies admit the operator by the first label. */}}
{{- define "bitebyte-operator.selectorLabels" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{- define "bitebyte-operator.labels" -}}
{{ include "bitebyte-operator.selectorLabels" . }}
app.kubernetes.io/version: {{ include "bitebyte-operator.imageTag" . | quote }}
app.kubernetes.io/component: operator
app.kubernetes.io/part-of: bitebyte
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name (.Chart.Version | replace "+" "_") }}
{{- end -}}

{{- define "bitebyte-operator.image" -}}
{{- if .Values.image.digest -}}
{{- printf "%s@%s" .Values.image.repository .Values.image.digest -}}
{{- else -}}
{{- printf "%s:%s" .Values.image.repository (.Values.image.tag | default (include "bitebyte-operator.imageTag" .)) -}}
{{- end -}}
{{- end -}}

{{/* The watched namespaces, as a JSON list. Empty means all. */}}
{{- define "bitebyte-operator.namespaces" -}}
{{- if .Values.clusterWide -}}
{{- if .Values.watchNamespaces -}}
{{- fail "watchNamespaces and clusterWide are mutually exclusive: set only one of them" -}}
{{- end -}}
[]
{{- else -}}
{{- .Values.watchNamespaces | default (list .Release.Namespace) | uniq | sortAlpha | toJson -}}
{{- end -}}
{{- end -}}

{{/*
Fails if the Prometheus operator is not installed. Takes a dict: root, value (the chart value that
needs it).
*/}}
{{- define "bitebyte-operator.needsPrometheusOperator" -}}
{{- if not (.root.Capabilities.APIVersions.Has "monitoring.coreos.com/v1") -}}
{{- fail (printf "%s needs the Prometheus operator (API monitoring.coreos.com/v1), which is not installed; when rendering without a cluster, add --api-versions monitoring.coreos.com/v1" .value) -}}
{{- end -}}
{{- end -}}

{{/*
The default image tag: in a checkout the one that `make images` last built, in a packaged chart the
appVersion. Tags and label values cannot contain "+".
*/}}
{{- define "bitebyte-operator.imageTag" -}}
{{- .Files.Get "image-tag" | trim | default .Chart.AppVersion | replace "+" "_" -}}
{{- end -}}

{{/*
The API server's ports, as a JSON list: the configured ones and those of its EndpointSlice. A refused
lookup fails the installation, so it is tried only by a release that also installs the CRDs.
If nothing is found, the default list gains minikube's port.
*/}}
{{- define "bitebyte-operator.apiServerPorts" -}}
{{- $ports := list -}}
{{- range .Values.networkPolicy.apiServerPorts -}}
{{- $ports = append $ports (int .) -}}
{{- end -}}
{{- $slice := dict -}}
{{- if .Values.crds.create -}}
{{- $slice = lookup "discovery.k8s.io/v1" "EndpointSlice" "default" "kubernetes" -}}
{{- end -}}
{{- range $slice.ports -}}
{{- $ports = append $ports (int .port) -}}
{{- else -}}
{{- if eq (toJson $ports) "[443,6443]" -}}
{{- $ports = append $ports 8443 -}}
{{- end -}}
{{- end -}}
{{- $ports | uniq | toJson -}}
{{- end -}}
