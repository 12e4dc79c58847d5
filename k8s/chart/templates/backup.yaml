{{- with .Values.backup }}
{{- if and .schedule (not (include "autonet.restoring" $)) }}
{{- $name := include "autonet.name" $ }}
{{- if not .claim }}
{{- fail "backup.schedule is set and backup.claim is not: name a PersistentVolumeClaim that takes the backups" }}
{{- end }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-backup
  labels: {{ include "autonet.labels" $ | nindent 4 }}
    app.kubernetes.io/component: backup
spec:
  schedule: {{ .schedule | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # A backup that did not hold is left as it is, and its Job tells why; the next one begins anew.
      backoffLimit: 0
      # No later one begins while this one runs, or waits for its disk.
      activeDeadlineSeconds: {{ int .deadlineSeconds }}
      template:
        metadata:
          labels: {{ include "autonet.labels" $ | nindent 12 }}
            app.kubernetes.io/component: backup
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          {{- with include "autonet.placement" $ | trim }}{{ . | nindent 10 }}{{ end }}
          securityContext:
            runAsNonRoot: true
            runAsUser: 10001
            runAsGroup: 10001
            fsGroup: 10001
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile: {type: RuntimeDefault}
          containers:
            - name: backup
              image: {{ include "autonet.image" $ | quote }}
              imagePullPolicy: {{ $.Values.image.pullPolicy }}
              {{- $out := ternary (list "/backups/$(POD_NAME)") (list (print "/backups/" .series) "--incremental") (empty .series) }}
              args: {{ concat (list "backup" "--out") $out (ternary (list) (list "--zone" .zone) (empty .zone)) (fromJsonArray (include "autonet.gatewayArguments" $)) | toJson }}
              env:
                - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
              securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
              resources: {{ toYaml .resources | nindent 16 }}
              volumeMounts:
                - {name: backups, mountPath: /backups}
                {{- include "autonet.clientMount" $ | nindent 16 }}
                - {name: tmp, mountPath: /tmp}
          volumes:
            - name: backups
              persistentVolumeClaim: {claimName: {{ .claim | quote }}}
            {{- include "autonet.clientVolume" $ | nindent 12 }}
            - name: tmp
              emptyDir: {}
{{- end }}
{{- end }}
