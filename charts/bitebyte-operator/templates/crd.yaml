{{- if .Values.crds.create }}
{{- /*
The CRDs are templates, because Helm never upgrades files in crds/. The annotation keeps them, and
with them every BarCluster, when the release is uninstalled.
*/}}
{{- include "bitebyte-operator.objects" (dict "root" . "kinds" (list "CustomResourceDefinition") "annotations" (dict "helm.sh/resource-policy" "keep")) }}
{{- end }}
