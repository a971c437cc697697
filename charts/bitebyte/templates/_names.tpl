{{/* The BarCluster's name, from which the names of its pods, Services and PVCs are derived. */}}
{{- define "bitebyte.name" -}}
{{- $name := .Values.name | default .Release.Name -}}
{{- if not (regexMatch "^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$" $name) -}}
{{- fail (printf "name %q (the release name, unless the name value is set) is invalid: a cluster name must start with a letter and have at most 40 characters from a-z, 0-9 and -" $name) -}}
{{- end -}}
{{- $name -}}
{{- end -}}

{{- define "bitebyte.labels" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ include "bitebyte.name" . }}
app.kubernetes.io/version: {{ include "bitebyte.imageTag" . | quote }}
app.kubernetes.io/component: barcluster
app.kubernetes.io/part-of: bitebyte
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name (.Chart.Version | replace "+" "_") }}
{{- end -}}

{{/* Builds an image reference. Takes a list: the image's values, and the default tag. */}}
{{- define "bitebyte.image" -}}
{{- $image := index . 0 -}}
{{- if $image.digest -}}
{{- printf "%s@%s" $image.repository $image.digest -}}
{{- else -}}
{{- printf "%s:%s" $image.repository ($image.tag | default (index . 1)) -}}
{{- end -}}
{{- end -}}

{{/* The name of the Secret with a user-supplied CA. Takes a list: the root, and peer or admin. */}}
{{- define "bitebyte.authority" -}}
{{- $named := get (first .).Values.certificates (printf "%sAuthoritySecretName" (last .)) -}}
{{- $named | default (printf "%s-%s-authority" (include "bitebyte.name" (first .)) (last .)) -}}
{{- end -}}

{{/*
The default image tag: in a checkout the one that `make images` last built, in a packaged chart the
appVersion. Tags and label values cannot contain "+".
*/}}
{{- define "bitebyte.imageTag" -}}
{{- .Files.Get "image-tag" | trim | default .Chart.AppVersion | replace "+" "_" -}}
{{- end -}}

{{/* The Ingress's TLS Secret: the user's, the chart's trial certificate, or none. */}}
{{- define "bitebyte.tlsSecret" -}}
{{- if .Values.ingress.tlsSecretName -}}
{{ .Values.ingress.tlsSecretName }}
{{- else if .Values.ingress.trialCertificate -}}
{{ include "bitebyte.trialSecret" . }}
{{- end -}}
{{- end -}}

{{- define "bitebyte.trialSecret" -}}
{{ include "bitebyte.name" . }}-trial-tls
{{- end -}}

{{/* The Secret that creates the administrator: the chart's own, the user's, or none. */}}
{{- define "bitebyte.administratorSecret" -}}
{{- if (.Values.administrator).email -}}
{{ include "bitebyte.name" . }}-administrator
{{- else -}}
{{ (.Values.administrator).secretName | default "" }}
{{- end -}}
{{- end }}

{{/*
"true" if the site's data predates the administrator's Secret, as after a restore or a reinstall on
kept volumes. The account then has its old password, not the generated one.
*/}}
{{- define "bitebyte.hasOlderData" -}}
{{- $name := include "bitebyte.name" . -}}
{{- $isOlder := or ((.Values.bootstrap).recovery).store (and (.Values.backup).store (.Values.backup).restore) -}}
{{- $secret := lookup "v1" "Secret" .Release.Namespace (include "bitebyte.administratorSecret" .) -}}
{{- $since := dig "metadata" "creationTimestamp" "" $secret -}}
{{- range get (lookup "v1" "PersistentVolumeClaim" .Release.Namespace "") "items" | default list -}}
{{- $isOwn := regexMatch (printf "^data-%s-[0-9]+$" $name) .metadata.name -}}
{{- if and $isOwn (not .metadata.deletionTimestamp) (or (not $since) (lt .metadata.creationTimestamp $since)) -}}
{{- $isOlder = true -}}
{{- end -}}
{{- end -}}
{{- if $isOlder }}true{{ end -}}
{{- end -}}
