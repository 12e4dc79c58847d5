{{- if not (include "autonet.restoring" .) }}
{{- $name := include "autonet.name" . }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{ include "autonet.labels" . | nindent 4 }}
    app.kubernetes.io/component: node
  annotations: {autonet.computer/replicas: {{ .Values.nodes.replicas | quote }}}
spec:
  replicas: {{ include "autonet.replicas" (dict "all" . "group" "apps/v1" "kind" "StatefulSet") }}
  serviceName: {{ $name }}-nodes
  # One after the other, also when nodes are removed or replaced that are not ready: a majority has to stay.
  podManagementPolicy: OrderedReady
  minReadySeconds: 5
  {{- if .Values.operator.enabled }}
  # By the operator, which sees whether the new version has all laws.
  updateStrategy: {type: OnDelete}
  {{- else }}
  # Kubernetes would add the same, and then refuse the operator's strategy, since Helm takes away only what it has set.
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0, maxUnavailable: 1}}
  {{- end }}
  selector:
    matchLabels: {{ include "autonet.selector" . | nindent 6 }}
      app.kubernetes.io/component: node
  # A disk holds shards of blobs that belong to others: it outlives a smaller cluster.
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  template:
    metadata:
      labels: {{ include "autonet.labels" . | nindent 8 }}
        app.kubernetes.io/component: node
        autonet.computer/member: "true"
      annotations: {{ include "autonet.podAnnotations" (dict "all" . "file" "node.conf") | nindent 8 }}
    spec: {{ include "autonet.pod" (dict "all" . "component" "node") | nindent 6 }}
      # Training needs x86-64. Only preferred, since a node that does not train runs anywhere; nodeSelector can require it.
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/arch, operator: In, values: [amd64]}]}}
      containers:
        - name: autonet {{- include "autonet.container" (dict "all" . "image" (include "autonet.image" .) "settings" "node.conf") | nindent 10 }}
          env: {{ include "autonet.environment" . | nindent 12 }}
            - {name: AUTONET_CLUSTER_HOST, value: {{ printf "$(POD_NAME).%s-nodes.%s.svc.%s" $name .Release.Namespace .Values.clusterDomain | quote }}}
            {{- if .Values.nodes.keystores }}
            - {name: AUTONET_KEYSTORE_FILE, value: /keystore/keystore.p12}
            - {name: AUTONET_KEYSTORE_PASSWORD_FILE, value: /keystore/keystore.password}
            {{- end }}
            {{- if .Values.nodes.sporeClaim }}
            - {name: AUTONET_SPORES_FOLDER, value: /spores}
            {{- end }}
            {{- range $name, $value := .Values.nodes.environment }}
            - {name: {{ $name | toJson }}, value: {{ $value | toJson }}}
            {{- end }}
          resources: {{ toYaml .Values.nodes.resources | nindent 12 }}
          volumeMounts: {{ include "autonet.mounts" . | nindent 12 }}
            {{- if .Values.nodes.sporeClaim }}
            - {name: spores, mountPath: /spores}
            {{- end }}
            {{- if .Values.nodes.zones }}
            # A pod beyond the list gets an empty folder here, and has no zone.
            - {name: settings, mountPath: /zone/zone.conf, subPathExpr: zone-$(POD_INDEX).conf, readOnly: true}
            {{- end }}
            {{- if .Values.nodes.keystores }}
            # Its own alone. Where the Secret has none, Kubernetes puts an empty folder, and the node draws one.
            - {name: keystores, mountPath: /keystore/keystore.p12, subPathExpr: $(POD_NAME).p12, readOnly: true}
            - {name: keystores, mountPath: /keystore/keystore.password, subPathExpr: $(POD_NAME).password, readOnly: true}
            {{- end }}
      volumes: {{ include "autonet.volumes" . | nindent 8 }}
        {{- if .Values.nodes.keystores }}
        - name: keystores
          secret: {secretName: {{ .Values.network.secret | quote }}, defaultMode: 0440}
        {{- end }}
        {{- with .Values.nodes.sporeClaim }}
        - name: spores
          persistentVolumeClaim: {claimName: {{ . | quote }}}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.nodes.storage.className }}
        storageClassName: {{ . | quote }}
        {{- end }}
        resources: {requests: {storage: {{ .Values.nodes.storage.size | quote }}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{ include "autonet.labels" . | nindent 4 }}
spec:
  # One after the other, so that a majority is always there.
  maxUnavailable: 1
  # KUBE-04. By default a single node that crashes could never be evicted, and so never be replaced.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{ include "autonet.selector" . | nindent 6 }}
      app.kubernetes.io/component: node
{{- with .Values.nodes.autoscaling }}
{{- if .enabled }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $name }}
  labels: {{ include "autonet.labels" $ | nindent 4 }}
spec:
  {{- if $.Values.operator.enabled }}
  scaleTargetRef: {apiVersion: autonet.computer/v1alpha1, kind: AutonetCluster, name: {{ $name }}}
  {{- else }}
  scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: {{ $name }}}
  {{- end }}
  minReplicas: {{ .minReplicas }}
  maxReplicas: {{ .maxReplicas }}
  behavior:
    # Every step moves shards: one node at a time, and not for a passing lull.
    scaleUp: {policies: [{type: Pods, value: 1, periodSeconds: 60}]}
    scaleDown: {stabilizationWindowSeconds: 600, policies: [{type: Pods, value: 1, periodSeconds: 120}]}
  metrics:
    - type: Pods
      pods:
        metric: {name: autonet_entities}
        target: {type: AverageValue, averageValue: {{ .entitiesPerNode | int64 | quote }}}
    {{- if .submissionsPerNode }}
    - type: Pods
      pods:
        metric: {name: autonet_submissions_in_flight}
        target: {type: AverageValue, averageValue: {{ .submissionsPerNode | int64 | quote }}}
    {{- end }}
{{- end }}
{{- end }}
{{- end }}
