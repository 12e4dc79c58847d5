{{- if and (or .Values.gateways.replicas .Values.gateways.autoscaling.enabled) (not (include "autonet.restoring" .)) }}
{{- $name := include "autonet.name" . }}
{{- $own := .Values.gateways.image }}
{{- $image := include "autonet.imageReference" (dict "repository" ($own.repository | default .Values.image.repository) "tag" ($own.tag | default .Values.image.tag | default .Chart.AppVersion)) }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-gateway
  labels: {{ include "autonet.labels" . | nindent 4 }}
    app.kubernetes.io/component: gateway
spec:
  {{- if not .Values.gateways.autoscaling.enabled }}
  replicas: {{ .Values.gateways.replicas }}
  {{- end }}
  selector:
    matchLabels: {{ include "autonet.selector" . | nindent 6 }}
      app.kubernetes.io/component: gateway
  strategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
  template:
    metadata:
      labels: {{ include "autonet.labels" . | nindent 8 }}
        app.kubernetes.io/component: gateway
        autonet.computer/member: "true"
      annotations: {{ include "autonet.podAnnotations" (dict "all" . "file" "gateway.conf") | nindent 8 }}
    spec: {{ include "autonet.pod" (dict "all" . "component" "gateway") | nindent 6 }}
      containers:
        - name: autonet {{- include "autonet.container" (dict "all" . "image" $image "settings" "gateway.conf") | nindent 10 }}
          env: {{ include "autonet.environment" . | nindent 12 }}
            - {name: AUTONET_CLUSTER_HOST, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            {{- range $name, $value := include "autonet.gatewayEnvironment" . | fromJson }}
            - {name: {{ $name | toJson }}, value: {{ $value | toJson }}}
            {{- end }}
          resources: {{ toYaml .Values.gateways.resources | nindent 12 }}
          volumeMounts: {{ include "autonet.mounts" . | nindent 12 }}
      volumes: {{ include "autonet.volumes" . | nindent 8 }}
        - name: data
          emptyDir: {}
{{- with .Values.gateways.autoscaling }}
{{- if .enabled }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $name }}-gateway
  labels: {{ include "autonet.labels" $ | nindent 4 }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ $name }}-gateway}
  minReplicas: {{ .minReplicas }}
  maxReplicas: {{ .maxReplicas }}
  metrics:
    - type: Resource
      resource: {name: cpu, target: {type: Utilization, averageUtilization: {{ .cpuPercent }}}}
{{- end }}
{{- end }}
{{- end }}
