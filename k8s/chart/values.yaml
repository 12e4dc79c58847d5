# Values of the chart, each with its default; values.schema.json refuses others. docs/operate/kubernetes.md walks through an installation.

image:
  # deploy/image/build writes the image; push it to a registry that the cluster reads.
  repository: localhost/autonet
  # TAG, sha256:DIGEST or TAG@sha256:DIGEST. Empty: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

network:
  # A Secret with genesis.json, and, for nodes that take part in projects, NAME.p12 and NAME.password of each, where NAME is
  # the pod's: what "autonet network create" writes.
  secret: autonet-network
  # A Secret with tls.crt, tls.key and ca.crt (autonet network certify, or cert-manager): only pods that have it can join.
  # It may be renewed at any time.
  tlsSecret: autonet-tls
  # Another volume with the same three files in the Secret's place, for a key of each pod's own, such as by cert-manager's CSI driver:
  #   tlsVolume:
  #     csi:
  #       driver: csi.cert-manager.io
  #       readOnly: true
  #       volumeAttributes:
  #         csi.cert-manager.io/issuer-name: autonet
  #         csi.cert-manager.io/dns-names: ${POD_NAME},autonet.${POD_NAMESPACE} # members must have one name in common
  #         csi.cert-manager.io/key-usages: server auth,client auth
  #         csi.cert-manager.io/fs-group: "10001"
  tlsVolume: {}
  # Allows both to be empty, where only members can reach the pods' port 25520. Whatever does reach it can join.
  trusted: false
  # A Secret with the same three for the gateway and the HTTP API, which may be the same one; empty for connections without TLS.
  # docs/operate/keys.md says what a certificate needs that "autonet network certify" did not make.
  gatewayTlsSecret: ""
  # A Secret with ca.crt: only clients with a certificate of this authority are served. It needs the one before.
  clientSecret: ""
  # Addresses of owners for whose projects the nodes work.
  sponsors: []
  # Time after which a settled project's data, updates and intermediate models are deleted, such as 30d; empty keeps them.
  blobRetention: ""

nodes:
  # They host processes and keep blobs. A majority must be there, so three outlive the loss of one.
  replicas: 3
  # Whether nodes have their keystores from the network's Secret: those that "autonet network create" gave ATN, which takes part
  # in projects. Each sees its own alone. A node whose keystore is not there draws one at its first start, as all do otherwise.
  keystores: false
  # The zone of each pod, in the pods' order, such as [eu-1a, eu-1b, eu-1c, eu-1a]; fragments of a blob are spread over zones.
  # Needed before Kubernetes 1.35, which is the first to tell pods their zone. It places no pod: name the zones of their disks.
  zones: []
  # Further settings, as src/main/resources/application.conf explains them, below autonet. ${POD_INDEX} is the number of a pod:
  #   settings: |
  #     work = [{ role = solver, identity = solver-1, data { set = digits, seed = 1, share = ${POD_INDEX}, shares = 3 } }]
  # To sell computation and judge it, add auto = true and the court of the network's network.conf. Models use the host's cores,
  # up to eight, unless threads = N or a CPU limit is set. Gateways also get the settings that members share, such as
  # process.shards and cluster.stable-after, from here and from the environment below.
  settings: ""
  # Further variables of the environment, such as {AUTONET_LOG: INFO}.
  # With a court, set {AUTONET_MODEL_CACHE_GIB: "2"}: cached weights share the disk with the blobs.
  environment: {}
  resources:
    requests: {cpu: "1", memory: 2Gi}
    limits: {memory: 2Gi}
  storage:
    size: 20Gi
    # Empty: the cluster's default class.
    className: ""
  # A ReadWriteMany PersistentVolumeClaim to which every node writes automatic spores (docs/operate/backup.md); empty for none.
  sporeClaim: ""
  # SIGTERM is the drain: a node has so long to finish what it owes, hand over and leave.
  drainSeconds: 150
  autoscaling:
    # Adds nodes by a series that falls as they are added. Needs an adapter that serves autonet_entities as a custom metric.
    enabled: false
    minReplicas: 3
    maxReplicas: 9
    entitiesPerNode: 5000
    # Also by autonet_submissions_in_flight, of which a node takes 1,024; 0: not. Only without gateways, which count them otherwise.
    submissionsPerNode: 0

gateways:
  # Nodes that host nothing and keep nothing: they check and route calls, and may come and go. With 0, the nodes answer clients.
  replicas: 0
  # Empty: the nodes' image. deploy/image/build --gateway writes a smaller one, whose tag ends in -gateway.
  image:
    repository: ""
    tag: ""
  # As for nodes: further settings below autonet, such as gateway.requests-per-address = 0, and variables of the environment.
  settings: ""
  environment: {}
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 1Gi}
  autoscaling:
    enabled: false
    minReplicas: 2
    maxReplicas: 10
    cpuPercent: 70

operator:
  # Adds, removes and replaces nodes one at a time, only while all are ready, and tells in an AutonetCluster how they are. Needs
  # k8s/autonetcluster.yaml; nodes work without it.
  enabled: false
  # The least number of nodes: fewer are refused. 0 for a majority of nodes.replicas.
  quorum: 0
  resources:
    requests: {cpu: 50m, memory: 256Mi}
    limits: {memory: 384Mi}

gpuWorker:
  # A Secret with keystore.p12 and password, for a worker that trains and sells on an NVIDIA card; empty for no worker.
  secret: ""
  # The name of its key in that keystore.
  as: worker
  # Further flags of autonet worker --auto, such as [--max-stake, "500", --court, "court:HEX"].
  arguments: []
  # A PersistentVolumeClaim for its unfinished work and its models; without one, a new pod loses both.
  claim: ""
  # Such as nvidia, if that is not the cluster's default runtime.
  runtimeClassName: ""
  # Replaces the nodeSelector of the other pods.
  nodeSelector: {}
  tolerations: [{key: nvidia.com/gpu, operator: Exists, effect: NoSchedule}]
  resources:
    requests: {cpu: "2", memory: 16Gi}
    limits: {memory: 16Gi, nvidia.com/gpu: 1}

backup:
  # When a backup of the whole network is written, as cron has it, such as "0 3 * * *"; empty for never.
  schedule: ""
  # A PersistentVolumeClaim that takes the backups, each in a folder of its own. Nothing removes old ones.
  claim: ""
  # A folder on that volume to which each run adds only what has changed; empty for a whole backup each time.
  series: ""
  # The zone of that volume. Backups include the files that are confined to it; empty for no confined file.
  zone: ""
  # A backup that has not ended after so long fails, so that the next one can begin.
  deadlineSeconds: 21600
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 1Gi}

# While restore.claim is set, no node runs, and a Job restores a backup to the database and the first node's disk (docs/operate/backup.md).
restore:
  # The PersistentVolumeClaim that has the backup.
  claim: ""
  # The backup's folder on it.
  folder: ""
  # Instead of a backup: check the keyspace as it is, after you have loaded a Cassandra snapshot, and accept the loss of whatever it
  # lacks (docs/operate/recovery.md). No node runs while this is true.
  inPlace: false

cassandra:
  # HOST:PORT of one or more nodes of the database; it must sync its commit log before it answers (commitlog_sync: batch).
  contactPoints: []
  localDatacenter: datacenter1
  keyspace: autonet
  # Set when the keyspace is created: 3 for a database of three or more nodes.
  replicationFactor: 3
  # A Secret with username and password, for a database that asks who calls, and with ca.crt, for one with TLS.
  secret: ""
  # Whether nodes reach it over TLS.
  tls: false
  # Whether its certificates must name the addresses of its nodes; with false, any of that authority will do.
  verifyHosts: true
  # Whether nodes serve although it has commitlog_sync: periodic, with which a power cut can lose acknowledged payments.
  allowUnsynced: false
  trial:
    # A database of one node beside the others, to try Autonet out: there is no second copy of what it holds. It takes the place of
    # the values above.
    enabled: false
    # The official image, 5.0.
    image: cassandra:5.0
    size: 10Gi
    resources:
      requests: {cpu: 500m, memory: 2Gi}
      limits: {memory: 2Gi}

service:
  # ClusterIP, NodePort or LoadBalancer.
  type: ClusterIP
  annotations: {}

http:
  # The JSON API and the console at port 9093.
  enabled: true
  # Origins of web pages that may call it.
  origins: []

networkPolicy:
  # Members alone reach the port of the cluster, and those below the metrics.
  enabled: true
  # Peers of a NetworkPolicy that may read metrics, such as the namespace of Prometheus; none: everybody inside.
  metricsFrom: []

podMonitor:
  # For the Prometheus operator. Without it, pods carry the usual annotations.
  enabled: false

# The domain of the cluster's names.
clusterDomain: cluster.local

podAnnotations: {}
# Nodes prefer x86-64, which training needs. To require it: {kubernetes.io/arch: amd64}.
nodeSelector: {}
tolerations: []
priorityClassName: ""
