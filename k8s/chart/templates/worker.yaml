{{- with .Values.gpuWorker }}
{{- if and .secret (not (include "autonet.restoring" $)) }}
{{- $name := include "autonet.name" $ }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-worker
  labels: {{ include "autonet.labels" $ | nindent 4 }}
    app.kubernetes.io/component: worker
spec:
  # Two programs with one key would use up each other's nonces.
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {{ include "autonet.selector" $ | nindent 6 }}
      app.kubernetes.io/component: worker
  template:
    metadata:
      labels: {{ include "autonet.labels" $ | nindent 8 }}
        app.kubernetes.io/component: worker
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ $.Values.nodes.drainSeconds }}
      {{- $placement := dict "image" $.Values.image "nodeSelector" (.nodeSelector | default $.Values.nodeSelector) "tolerations" (concat $.Values.tolerations .tolerations) }}
      {{- with include "autonet.placement" (dict "Values" $placement) | trim }}{{ . | nindent 6 }}{{ end }}
      {{- with .runtimeClassName }}
      runtimeClassName: {{ . | quote }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: worker
          image: {{ include "autonet.image" $ | quote }}
          imagePullPolicy: {{ $.Values.image.pullPolicy }}
          {{- $own := list "worker" "--auto" "--stay" "--engine" "gpu" "--work-dir" "/data/work" "--keystore" "/keys/keystore.p12" "--password-file" "/keys/password" "--as" .as }}
          args: {{ concat $own (fromJsonArray (include "autonet.gatewayArguments" $)) .arguments | toJson }}
          env:
            - {name: XDG_CACHE_HOME, value: /data/cache}
            - {name: CUDA_CACHE_PATH, value: /data/cache/cuda}
            # Where some clusters mount the driver.
            - {name: LD_LIBRARY_PATH, value: /usr/local/nvidia/lib64}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          resources: {{ toYaml .resources | nindent 12 }}
          volumeMounts:
            - {name: keys, mountPath: /keys, readOnly: true}
            - {name: data, mountPath: /data}
            {{- include "autonet.clientMount" $ | nindent 12 }}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: keys
          secret: {secretName: {{ .secret | quote }}, defaultMode: 0440}
        - name: data
          {{- if .claim }}
          persistentVolumeClaim: {claimName: {{ .claim | quote }}}
          {{- else }}
          emptyDir: {}
          {{- end }}
        {{- include "autonet.clientVolume" $ | nindent 8 }}
        - name: tmp
          emptyDir: {}
{{- end }}
{{- end }}
