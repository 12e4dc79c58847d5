{{- with .Values.cassandra.trial }}
{{- if .enabled }}
{{- $name := printf "%s-database" (include "autonet.name" $) }}
# A database to try Autonet out with: one node, without a second copy.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{ include "autonet.labels" $ | nindent 4 }}
data:
  cassandra.yaml: |
    cluster_name: autonet
    partitioner: org.apache.cassandra.dht.Murmur3Partitioner
    num_tokens: 1
    endpoint_snitch: SimpleSnitch
    seed_provider:
      - class_name: org.apache.cassandra.locator.SimpleSeedProvider
        parameters: [{seeds: "{{ $name }}-0"}]
    start_native_transport: true
    # Acknowledged is on disk.
    commitlog_sync: batch
    data_file_directories: [/var/lib/cassandra/data]
    commitlog_directory: /var/lib/cassandra/commitlog
    saved_caches_directory: /var/lib/cassandra/saved_caches
    hints_directory: /var/lib/cassandra/hints
    cdc_raw_directory: /var/lib/cassandra/cdc_raw
    auto_snapshot: false
    # Less than a node waits for a write, so that none takes effect after that.
    write_request_timeout: 5s
    read_request_timeout: 10s
    cas_contention_timeout: 10s
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{ include "autonet.labels" $ | nindent 4 }}
spec:
  # Not headless: a node looks the name up once, and the next pod has another address.
  selector: {{ include "autonet.selector" $ | nindent 4 }}
    app.kubernetes.io/component: database
  ports:
    - {name: cql, port: 9042, targetPort: cql}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{ include "autonet.labels" $ | nindent 4 }}
    app.kubernetes.io/component: database
spec:
  replicas: 1
  serviceName: {{ $name }}
  selector:
    matchLabels: {{ include "autonet.selector" $ | nindent 6 }}
      app.kubernetes.io/component: database
  template:
    metadata:
      labels: {{ include "autonet.labels" $ | nindent 8 }}
        app.kubernetes.io/component: database
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      {{- with include "autonet.placement" $ | trim }}{{ . | nindent 6 }}{{ end }}
      # The user that the image has for it.
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: cassandra
          image: {{ .image | quote }}
          command: [cassandra, -f]
          env:
            - {name: JVM_EXTRA_OPTS, value: "-Dcassandra.config=file:///settings/cassandra.yaml"}
            - {name: MAX_HEAP_SIZE, value: 1G}
          ports:
            - {name: cql, containerPort: 9042}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          readinessProbe:
            tcpSocket: {port: cql}
            periodSeconds: 3
          resources: {{ toYaml .resources | nindent 12 }}
          volumeMounts:
            - {name: settings, mountPath: /settings, readOnly: true}
            - {name: data, mountPath: /var/lib/cassandra}
      volumes:
        - name: settings
          configMap: {name: {{ $name }}}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $.Values.nodes.storage.className }}
        storageClassName: {{ . | quote }}
        {{- end }}
        resources: {requests: {storage: {{ .size | quote }}}}
{{- if $.Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels: {{ include "autonet.labels" $ | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{ include "autonet.selector" $ | nindent 6 }}
      app.kubernetes.io/component: database
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{ include "autonet.selector" $ | nindent 14 }}
              autonet.computer/member: "true"
      ports: [{port: cql}]
{{- end }}
{{- end }}
{{- end }}
