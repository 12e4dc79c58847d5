# helm test: whether the network answers at its Service.
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "autonet.name" . }}-test
  labels: {{ include "autonet.labels" . | nindent 4 }}
    app.kubernetes.io/component: test
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  {{- with include "autonet.placement" $ | trim }}{{ . | nindent 2 }}{{ end }}
  securityContext: {runAsNonRoot: true, runAsUser: 10001, runAsGroup: 10001, fsGroup: 10001, seccompProfile: {type: RuntimeDefault}}
  containers:
    - name: status
      image: {{ include "autonet.image" . | quote }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      args: {{ prepend (fromJsonArray (include "autonet.gatewayArguments" .)) "status" | toJson }}
      securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
      # The JVM copies most of the image's class archive into memory, beside its heap.
      resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 512Mi}}
      volumeMounts: {{ include "autonet.clientMount" . | default "[]" | nindent 8 }}
  volumes: {{ include "autonet.clientVolume" . | default "[]" | nindent 4 }}
