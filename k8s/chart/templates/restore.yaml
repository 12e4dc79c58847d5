{{- if include "autonet.restoring" . }}
{{- $name := include "autonet.name" . }}
{{- $backup := .Values.restore.claim }}
{{- if and $backup .Values.restore.inPlace }}
{{- fail "restore.claim and restore.inPlace are both set: restore either a backup, or the keyspace as it is" }}
{{- end }}
{{- if and $backup (not .Values.restore.folder) }}
{{- fail "restore.claim is set and restore.folder is not: name the backup's folder on that volume" }}
{{- end }}
{{- if and $backup (lookup "apps/v1" "StatefulSet" .Release.Namespace $name) }}
{{- fail "restore.claim is set and this release has nodes: uninstall it first, and restore into an empty keyspace" }}
{{- end }}
{{- $disk := printf "data-%s-0" $name }}
{{- if and $backup (not (lookup "v1" "PersistentVolumeClaim" .Release.Namespace $disk)) }}
# The StatefulSet later finds its first disk by this name.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $disk }}
  labels: {{ include "autonet.labels" . | nindent 4 }}
    app.kubernetes.io/component: node
  annotations: {helm.sh/resource-policy: keep}
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.nodes.storage.className }}
  storageClassName: {{ . | quote }}
  {{- end }}
  resources: {requests: {storage: {{ .Values.nodes.storage.size | quote }}}}
---
{{- end }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-restore
  labels: {{ include "autonet.labels" . | nindent 4 }}
    app.kubernetes.io/component: restore
spec:
  # Another attempt continues an interrupted one.
  backoffLimit: 3
  template:
    metadata:
      labels: {{ include "autonet.labels" . | nindent 8 }}
        app.kubernetes.io/component: restore
        # POD_INDEX, which the first node's settings may use.
        apps.kubernetes.io/pod-index: "0"
        # Network policies admit only members to the database.
        autonet.computer/member: "true"
    spec: {{ include "autonet.pod" (dict "all" . "component" "restore") | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: restore
          image: {{ include "autonet.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [restore, {{ if $backup }}{{ print "/backups/" .Values.restore.folder | quote }}{{ else }}--in-place{{ end }}, --config, /settings/node.conf]
          env: {{ include "autonet.environment" . | replace "$(POD_NAME)" (print $name "-0") | nindent 12 }}
            - {name: AUTONET_CLUSTER_HOST, value: {{ printf "%s-0.%s-nodes.%s.svc.%s" $name $name .Release.Namespace .Values.clusterDomain | quote }}}
            {{- if .Values.nodes.sporeClaim }}
            - {name: AUTONET_SPORES_FOLDER, value: /spores}
            {{- end }}
            {{- range $name, $value := .Values.nodes.environment }}
            - {name: {{ $name | toJson }}, value: {{ $value | toJson }}}
            {{- end }}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          resources: {{ toYaml .Values.nodes.resources | nindent 12 }}
          volumeMounts: {{ include "autonet.mounts" . | nindent 12 }}
            {{- if $backup }}
            - {name: backups, mountPath: /backups, readOnly: true}
            {{- end }}
            {{- if .Values.nodes.zones }}
            - {name: settings, mountPath: /zone/zone.conf, subPath: zone-0.conf, readOnly: true}
            {{- end }}
      volumes: {{ include "autonet.volumes" . | nindent 8 }}
        - name: data
          {{- if $backup }}
          persistentVolumeClaim: {claimName: {{ $disk }}}
        - name: backups
          persistentVolumeClaim: {claimName: {{ $backup | quote }}}
          {{- else }}
          emptyDir: {}
          {{- end }}
{{- end }}
