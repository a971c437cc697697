---
# Source: bitebyte-operator/templates/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bitebyte-operator
  namespace: bar
  labels:
    app.kubernetes.io/name: bitebyte-operator
    app.kubernetes.io/instance: bitebyte-operator
    app.kubernetes.io/version: "0.2.0_unknown"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: bitebyte
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: bitebyte-operator-0.2.0_unknown
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: bitebyte-operator
      app.kubernetes.io/instance: bitebyte-operator
  policyTypes: [Ingress, Egress]
  ingress:
    # Metrics. The kubelet's probes come from the node, which network policies let through.
    - from:
        - namespaceSelector: {}
      ports:
        - protocol: TCP
          port: http
  egress:
    # The admin API of the bars' members.
    - to:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app.kubernetes.io/name: bitebyte
      ports:
        - protocol: TCP
          port: 9080
    # Names.
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
      ports:
        - protocol: UDP
          port: 53
        - protocol: TCP
          port: 53
    # The API server, whose address a chart cannot know: everywhere, unless apiServerTo says where.
    - ports:
        - protocol: TCP
          port: 443
        - protocol: TCP
          port: 6443
        - protocol: TCP
          port: 8443
---
# Source: bitebyte-operator/templates/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: bitebyte-operator
  namespace: bar
  labels:
    app.kubernetes.io/name: bitebyte-operator
    app.kubernetes.io/instance: bitebyte-operator
    app.kubernetes.io/version: "0.2.0_unknown"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: bitebyte
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: bitebyte-operator-0.2.0_unknown
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: bitebyte-operator
      app.kubernetes.io/instance: bitebyte-operator
---
# Source: bitebyte-operator/templates/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: bitebyte-operator
  namespace: bar
  labels:
    app.kubernetes.io/name: bitebyte-operator
    app.kubernetes.io/instance: bitebyte-operator
    app.kubernetes.io/version: "0.2.0_unknown"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: bitebyte
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: bitebyte-operator-0.2.0_unknown
# The operator's pods ask for the token themselves; nobody else who uses this account gets one.
automountServiceAccountToken: false
---
# Source: bitebyte-operator/templates/rbac.yaml
# The operator's own Lease: of two replicas, the one that holds it acts.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: bitebyte-operator-lease
  namespace: bar
  labels:
    app.kubernetes.io/name: bitebyte-operator
    app.kubernetes.io/instance: bitebyte-operator
    app.kubernetes.io/version: "0.2.0_unknown"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: bitebyte
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: bitebyte-operator-0.2.0_unknown
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: ["bitebyte-operator"]
    verbs: [get, update]
  # The name of what is created is not known to the authoriser, so this one cannot be narrowed.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
---
# Source: bitebyte-operator/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: bitebyte-operator
  namespace: bar
  labels:
    app.kubernetes.io/name: bitebyte-operator
    app.kubernetes.io/instance: bitebyte-operator
    app.kubernetes.io/version: "0.2.0_unknown"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: bitebyte
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: bitebyte-operator-0.2.0_unknown
rules:
  # The bars themselves. Writing is for the finalizer; what they should be is the user's.
  - apiGroups: [bitebyte.io]
    resources: [barclusters]
    verbs: [get, list, watch, patch]
  - apiGroups: [bitebyte.io]
    resources: [barclusters/status]
    verbs: [patch]
  # So that what a bar owns can name it as its owner where the cluster enforces this permission.
  - apiGroups: [bitebyte.io]
    resources: [barclusters/finalizers]
    verbs: [update]
  # Made and cleared away for schedules, and labelled when they are over. No data goes with one.
  - apiGroups: [bitebyte.io]
    resources: [barbackups]
    verbs: [list, create, patch, delete]
  - apiGroups: [bitebyte.io]
    resources: [barbackupschedules]
    verbs: [list]
  - apiGroups: [bitebyte.io]
    resources: [barbackups/status, barbackupschedules/status]
    verbs: [patch]
  # Deleted for a new template of claims, for a recovery, and where deletionPolicy says Delete.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch, delete]
  # A member is restarted by the deletion of its pod. Pods are never written.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, watch, delete]
  # Claims come from the StatefulSet. They grow, and are stamped when their member has left. They are
  # deleted only after their volume is retained, or where deletionPolicy says Delete.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [list, patch, delete]
  # What goes with the bar is deleted by Kubernetes' own garbage collection, here and below.
  - apiGroups: [""]
    resources: [services, configmaps, serviceaccounts]
    verbs: [get, list, watch, create, patch]
  # Certificates and their keys. Without list and watch: only its own and those in a spec are read.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, create, patch]
  # update is for the members: the operator can hand out only what it holds.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get, list, watch, create, update, patch]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, watch, create, patch]
  # The one object that a spec may ask for and then no longer.
  - apiGroups: [networking.k8s.io]
    resources: [ingresses]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [roles, rolebindings]
    verbs: [get, list, watch, create, patch]
  # Listed only while a pod is absent: a quota's rejection shows only in the StatefulSet's events.
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [list, create]
---
# Source: bitebyte-operator/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: bitebyte-operator-lease
  namespace: bar
  labels:
    app.kubernetes.io/name: bitebyte-operator
    app.kubernetes.io/instance: bitebyte-operator
    app.kubernetes.io/version: "0.2.0_unknown"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: bitebyte
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: bitebyte-operator-0.2.0_unknown
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: bitebyte-operator-lease
subjects:
  - kind: ServiceAccount
    name: bitebyte-operator
    namespace: bar
---
# Source: bitebyte-operator/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: bitebyte-operator
  namespace: bar
  labels:
    app.kubernetes.io/name: bitebyte-operator
    app.kubernetes.io/instance: bitebyte-operator
    app.kubernetes.io/version: "0.2.0_unknown"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: bitebyte
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: bitebyte-operator-0.2.0_unknown
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: bitebyte-operator
subjects:
  - kind: ServiceAccount
    name: bitebyte-operator
    namespace: bar
---
# Source: bitebyte-operator/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bitebyte-operator
  namespace: bar
  labels:
    app.kubernetes.io/name: bitebyte-operator
    app.kubernetes.io/instance: bitebyte-operator
    app.kubernetes.io/version: "0.2.0_unknown"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: bitebyte
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: bitebyte-operator-0.2.0_unknown
  annotations:
    # container-image-pull-policy: tags of releases do not move, and where one could, a digest is the
    #   answer (image.digest). Always would tie every start to the registry being there.
    # deployment-has-host-podantiaffinity: the spread over hosts below says the same; two rules for
    #   one wish can only disagree.
    kube-score/ignore: container-image-pull-policy,deployment-has-host-podantiaffinity
spec:
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: bitebyte-operator
      app.kubernetes.io/instance: bitebyte-operator
  strategy:
    type: RollingUpdate
    rollingUpdate:
      # The one who holds the Lease acts and the other waits, so old and new may run side by side.
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/name: bitebyte-operator
        app.kubernetes.io/instance: bitebyte-operator
        app.kubernetes.io/version: "0.2.0_unknown"
        app.kubernetes.io/component: operator
        app.kubernetes.io/part-of: bitebyte
        app.kubernetes.io/managed-by: Helm
        helm.sh/chart: bitebyte-operator-0.2.0_unknown
      annotations:
        kubectl.kubernetes.io/default-container: operator
    spec:
      serviceAccountName: bitebyte-operator
      automountServiceAccountToken: true
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: "localhost/bitebyte-operator:0.2.0_unknown"
          imagePullPolicy: IfNotPresent
          env:
            - name: BITEBYTE_OPERATOR_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: BITEBYTE_OPERATOR_POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: BITEBYTE_OPERATOR_LEASE_NAME
              value: "bitebyte-operator"
            # Empty: the BarClusters of all namespaces.
            - name: BITEBYTE_OPERATOR_WATCH_NAMESPACES
              value: "bar"
            # IPv4 or IPv6: where the operator listens, and the members of its bars.
            - name: BITEBYTE_OPERATOR_POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            # For the network policies of the bars.
            - name: BITEBYTE_OPERATOR_API_SERVER_PORTS
              value: "443,6443,8443"
            - name: BITEBYTE_OPERATOR_LOG_FORMAT
              value: json
            - name: BITEBYTE_OPERATOR_LOG_LEVEL
              value: "info"
          ports:
            - name: http
              containerPort: 8081
              protocol: TCP
          startupProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 2
            failureThreshold: 30
          livenessProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              cpu: "1"
              ephemeral-storage: 64Mi
              memory: 256Mi
            requests:
              cpu: 50m
              ephemeral-storage: 16Mi
              memory: 96Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        # In memory: the client certificates pass through it, since TLS libraries take files.
        - name: tmp
          emptyDir:
            medium: Memory
            sizeLimit: 16Mi
      topologySpreadConstraints:
        # Two machines where there are two, one where there is one.
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: bitebyte-operator
              app.kubernetes.io/instance: bitebyte-operator
