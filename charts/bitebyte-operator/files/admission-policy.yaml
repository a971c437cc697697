# Restricts what a member may write to the EndpointSlice of its leader Service. Its Role allows
# writing that one object, but an EndpointSlice can send a Service's clients anywhere
# (CVE-2021-25740), so the API server also checks the content. The policy does not apply to the
# operator or to users. Like the CRDs it stays after `helm uninstall`, because members keep running.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: leader-endpointslice.bitebyte.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/name: bitebyte-operator
    app.kubernetes.io/component: admission
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    objectSelector:
      matchLabels:
        app.kubernetes.io/name: bitebyte
        app.kubernetes.io/managed-by: bitebyte-operator
    resourceRules:
      - apiGroups: [discovery.k8s.io]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [endpointslices]
        scope: Namespaced
  matchConditions:
    - name: is-written-by-a-member
      expression: >-
        has(oldObject.metadata.labels) &&
        'app.kubernetes.io/instance' in oldObject.metadata.labels &&
        request.userInfo.username == 'system:serviceaccount:' + request.namespace + ':' +
        oldObject.metadata.labels['app.kubernetes.io/instance']
  variables:
    - name: instance
      expression: oldObject.metadata.labels['app.kubernetes.io/instance']
    - name: endpoints
      expression: 'has(object.endpoints) && object.endpoints != null ? object.endpoints : []'
    - name: oldEndpoints
      expression: >-
        has(oldObject.endpoints) && oldObject.endpoints != null ? oldObject.endpoints : []
    - name: pods
      expression: >-
        'authentication.kubernetes.io/pod-name' in request.userInfo.extra ?
        request.userInfo.extra['authentication.kubernetes.io/pod-name'] : []
    - name: oldTerm
      expression: >-
        has(oldObject.metadata.annotations) &&
        'bitebyte.io/leader-term' in oldObject.metadata.annotations ?
        oldObject.metadata.annotations['bitebyte.io/leader-term'] : '0'
    - name: newTerm
      expression: >-
        has(object.metadata.annotations) &&
        'bitebyte.io/leader-term' in object.metadata.annotations ?
        object.metadata.annotations['bitebyte.io/leader-term'] : '0'
  validations:
    - expression: >-
        size(variables.endpoints) <= 1 &&
        variables.endpoints.all(endpoint, size(endpoint.addresses) == 1)
      message: a member may publish at most one leader, with one address
      reason: Forbidden
    # A member without a leader checks whether the published one is alive by editing an annotation.
    - expression: >-
        variables.endpoints == variables.oldEndpoints ||
        variables.endpoints.all(endpoint, !has(endpoint.targetRef) ||
        (endpoint.targetRef.kind == 'Pod' &&
        (size(variables.pods) == 0 ? endpoint.targetRef.name.startsWith(variables.instance + '-') :
        endpoint.targetRef.name in variables.pods)))
      message: a member may publish only its own pod as the leader
      reason: Forbidden
    - expression: >-
        variables.newTerm.matches('^[0-9]{1,18}$') &&
        (!variables.oldTerm.matches('^[0-9]{1,18}$') ||
        int(variables.newTerm) >= int(variables.oldTerm))
      message: >-
        the bitebyte.io/leader-term annotation must not decrease: a leader with a later term has
        already been published
      reason: Forbidden
    - expression: >-
        object.metadata.labels == oldObject.metadata.labels &&
        (has(object.ports) ? object.ports : []) == (has(oldObject.ports) ? oldObject.ports : [])
      message: a member may not change the labels or ports of the leader's EndpointSlice
      reason: Forbidden
    - expression: >-
        (has(object.metadata.ownerReferences) ? object.metadata.ownerReferences : []) ==
        (has(oldObject.metadata.ownerReferences) ? oldObject.metadata.ownerReferences : [])
      message: a member may not change the owner of the leader's EndpointSlice
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: leader-endpointslice.bitebyte.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/name: bitebyte-operator
    app.kubernetes.io/component: admission
spec:
  policyName: leader-endpointslice.bitebyte.io
  validationActions: [Deny]
