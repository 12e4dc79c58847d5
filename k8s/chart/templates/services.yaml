{{- $name := include "autonet.name" . }}
# For clients.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{ include "autonet.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{ include "autonet.strings" . }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector: {{ include "autonet.selector" . | nindent 4 }}
    app.kubernetes.io/component: {{ if or .Values.gateways.replicas .Values.gateways.autoscaling.enabled }}gateway{{ else }}node{{ end }}
  ports:
    - {name: grpc, port: 9090, targetPort: grpc, appProtocol: {{ if .Values.network.gatewayTlsSecret }}https{{ else }}kubernetes.io/h2c{{ end }}}
    {{- if .Values.http.enabled }}
    - {name: http, port: 9093, targetPort: http, appProtocol: {{ if .Values.network.gatewayTlsSecret }}https{{ else }}http{{ end }}}
    {{- end }}
---
# The names by which nodes know one another, from before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
  labels: {{ include "autonet.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{ include "autonet.selector" . | nindent 4 }}
    app.kubernetes.io/component: node
  ports:
    - {name: cluster, port: 25520, targetPort: cluster}
---
# Without any rights: nodes ask Kubernetes nothing.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  labels: {{ include "autonet.labels" . | nindent 4 }}
automountServiceAccountToken: false
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels: {{ include "autonet.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{ include "autonet.selector" . | nindent 6 }}
      autonet.computer/member: "true"
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{ include "autonet.selector" . | nindent 14 }}
              autonet.computer/member: "true"
      ports: [{port: cluster}]
    - ports:
        - {port: grpc}
        {{- if .Values.http.enabled }}
        - {port: http}
        {{- end }}
    - ports: [{port: metrics}]
      {{- with .Values.networkPolicy.metricsFrom }}
      from: {{ toYaml . | nindent 8 }}
        {{- if $.Values.operator.enabled }}
        - podSelector:
            matchLabels: {{ include "autonet.selector" $ | nindent 14 }}
              app.kubernetes.io/component: operator
        {{- end }}
      {{- end }}
{{- end }}
{{- if .Values.podMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  labels: {{ include "autonet.labels" . | nindent 4 }}
spec:
  selector:
    matchLabels: {{ include "autonet.selector" . | nindent 6 }}
      autonet.computer/member: "true"
  podMetricsEndpoints: [{port: metrics}]
{{- end }}
