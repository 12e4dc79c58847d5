{{- with .Values.operator }}
{{- if and .enabled (not (include "autonet.restoring" $)) }}
{{- $name := include "autonet.name" $ }}
{{- if not ($.Capabilities.APIVersions.Has "autonet.computer/v1alpha1/AutonetCluster") }}
{{- fail "operator.enabled needs the kind AutonetCluster: an administrator adds it with kubectl apply -f k8s/autonetcluster.yaml; helm template needs --api-versions autonet.computer/v1alpha1/AutonetCluster" }}
{{- end }}
{{- $quorum := .quorum | default (add1 (div $.Values.nodes.replicas 2)) }}
{{- if and $.Values.nodes.autoscaling.enabled (lt (int $.Values.nodes.autoscaling.minReplicas) (int $quorum)) }}
{{- fail (printf "nodes.autoscaling.minReplicas is below the operator's quorum of %d: raise it, or set operator.quorum" (int $quorum)) }}
{{- end }}
apiVersion: autonet.computer/v1alpha1
kind: AutonetCluster
metadata:
  name: {{ $name }}
  labels: {{ include "autonet.labels" $ | nindent 4 }}
  annotations: {autonet.computer/replicas: {{ $.Values.nodes.replicas | quote }}}
spec:
  {{- $kept := include "autonet.replicas" (dict "all" $ "group" "apps/v1" "kind" "StatefulSet") }}
  replicas: {{ include "autonet.replicas" (dict "all" $ "group" "autonet.computer/v1alpha1" "kind" "AutonetCluster" "new" $kept) }}
  quorum: {{ $quorum }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}-operator
  labels: {{ include "autonet.labels" $ | nindent 4 }}
automountServiceAccountToken: false
---
# What it does, and nothing else: it reads no secret, and changes nothing but the number of nodes.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-operator
  labels: {{ include "autonet.labels" $ | nindent 4 }}
rules:
  - {apiGroups: [autonet.computer], resources: [autonetclusters], resourceNames: [{{ $name }}], verbs: [get]}
  - {apiGroups: [autonet.computer], resources: [autonetclusters/status], resourceNames: [{{ $name }}], verbs: [patch]}
  - {apiGroups: [apps], resources: [statefulsets], resourceNames: [{{ $name }}], verbs: [get]}
  - {apiGroups: [apps], resources: [statefulsets/scale], resourceNames: [{{ $name }}], verbs: [patch]}
  - {apiGroups: [batch], resources: [cronjobs], resourceNames: [{{ $name }}-backup], verbs: [get]}
  - {apiGroups: [""], resources: [pods], verbs: [list]}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
  - {apiGroups: [""], resources: [events], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-operator
  labels: {{ include "autonet.labels" $ | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-operator}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}-operator, namespace: {{ $.Release.Namespace | quote }}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-operator
  labels: {{ include "autonet.labels" $ | nindent 4 }}
    app.kubernetes.io/component: operator
spec:
  replicas: 1
  selector:
    matchLabels: {{ include "autonet.selector" $ | nindent 6 }}
      app.kubernetes.io/component: operator
  template:
    metadata:
      labels: {{ include "autonet.labels" $ | nindent 8 }}
        app.kubernetes.io/component: operator
    spec:
      serviceAccountName: {{ $name }}-operator
      automountServiceAccountToken: true
      enableServiceLinks: false
      {{- with include "autonet.placement" $ | trim }}{{ . | nindent 6 }}{{ end }}
      securityContext: {runAsNonRoot: true, runAsUser: 10001, runAsGroup: 10001, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: operator
          image: {{ include "autonet.image" $ | quote }}
          imagePullPolicy: {{ $.Values.image.pullPolicy }}
          args: [operator, --cluster, {{ $name }}]
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          resources: {{ toYaml .resources | nindent 12 }}
{{- end }}
{{- end }}
