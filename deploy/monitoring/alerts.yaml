# Rules for Prometheus; docs/operate/monitoring.md says what to do about each. alerts-test.yaml tests them with promtool.
groups:
  - name: autonet
    rules:
      - alert: AutonetAbsent
        expr: absent(autonet_serving)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "no node has answered Prometheus for two minutes"
      # A node that was removed is no target any more, and so has no "up".
      - alert: AutonetNodeDown
        expr: up == 0 and on (job, instance) present_over_time(autonet_serving[7d])
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has not answered Prometheus for two minutes"
      - alert: AutonetNotServing
        expr: autonet_serving == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has not served for two minutes"
      - alert: AutonetJournalSilent
        expr: autonet_journal_answers == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "the database does not answer {{ $labels.instance }}"
      # While the database is silent, no process recovers, and the alert above says why.
      - alert: AutonetProcessUnrecoverable
        expr: autonet_processes_unrecovered > 0 and autonet_journal_answers == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} processes on {{ $labels.instance }} cannot recover from the journal"
      - alert: AutonetSecondCluster
        expr: autonet_cluster_strangers > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} shares its keyspace with {{ $value }} nodes of another cluster"
      # A failover slows one window of five minutes, which is too short to fire these two.
      - alert: AutonetJournalSlow
        expr: histogram_quantile(0.99, rate(autonet_journal_write_seconds_bucket[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "over 1% of the journal writes of {{ $labels.instance }} take more than a second"
      - alert: AutonetSubmissionsSlow
        expr: histogram_quantile(0.99, rate(autonet_submission_seconds_bucket[5m])) > 5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "over 1% of the submissions to {{ $labels.instance }} take more than five seconds"
      - alert: AutonetCutOff
        expr: autonet_fresh == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not reach a majority of the nodes"
      - alert: AutonetMemberSilent
        expr: max(autonet_cluster_unreachable) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} members of the cluster do not answer"
      - alert: AutonetLawUnready
        expr: autonet_law_ready == 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} lacks the versions of an enacted law; see law show for the date"
      - alert: AutonetDiskFull
        expr: autonet_blobs_free_bytes < 0.1 * (autonet_blobs_free_bytes + autonet_blobs_bytes)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "blobs take over nine tenths of the room that {{ $labels.instance }} has for them"
      # NaN != 0 is true, so a check that never finishes also fires.
      - alert: AutonetBlobsAtRisk
        expr: autonet_blobs_at_risk != 0 and autonet_cluster_members > 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "some blobs may be lost with the disk of {{ $labels.instance }}"
      - alert: AutonetBlobLost
        expr: autonet_blobs_lost > 0 and ignoring(outcome) increase(autonet_blobs_maintenance_total{outcome="lost"}[1d]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has lost a blob that no other node has"
      - alert: AutonetPruningFails
        expr: autonet_blobs_pruning_failed == 1
        for: 2h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot delete expired blobs"
      # The age is +Inf on a node that has no spore yet, and NaN on one without a spore folder.
      - alert: AutonetSporeOld
        expr: autonet_spore_age_seconds > 2 * autonet_spore_interval_seconds
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no recent spore"
      - alert: AutonetConfinedBlobsDegraded
        expr: autonet_blobs_confined_degraded > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "blobs on {{ $labels.instance }} cannot be repaired within their zones"
      - alert: AutonetCertificateEnds
        expr: autonet_tls_end_timestamp_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: "a TLS certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}"
      - alert: AutonetCharged
        expr: increase(autonet_atn_total{flow="charged"}[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "participants of {{ $labels.instance }} lost {{ $value | humanize }} ATN within the hour"
      - alert: AutonetCheckpointsLag
        expr: autonet_checkpoint_lag_seconds > 0.2 * autonet_checkpoint_lag_limit_seconds
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "messages accepted by {{ $labels.instance }} have waited {{ $value | humanizeDuration }} for a checkpoint"
      - alert: AutonetJournalNotDurable
        expr: autonet_journal_durable == 0
        labels: {severity: critical}
        annotations:
          summary: "the database of {{ $labels.instance }} acknowledges writes before they are on disk"
      - alert: AutonetBridgeLags
        expr: autonet_bridge_lag_seconds > 3600
        labels: {severity: warning}
        annotations:
          summary: "the bridge of {{ $labels.instance }} has owed the chain a checkpoint for {{ $value | humanizeDuration }}"
      - alert: AutonetBridgeChallenged
        expr: autonet_bridge_open_challenges > 0
        labels: {severity: critical}
        annotations:
          summary: "a checkpoint of the bridge of {{ $labels.instance }} is challenged"
      - alert: AutonetBridgeGasLow
        expr: autonet_bridge_wallet_ether < 0.1
        labels: {severity: warning}
        annotations:
          summary: "the wallet of {{ $labels.instance }} has {{ $value }} ether left"
      - alert: AutonetBridgeFails
        expr: autonet_bridge_healthy == 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot see the chain or do its bridge duties"
      - alert: AutonetBridgeWatcherDown
        expr: up == 0 and on (job, instance) (present_over_time(autonet_bridge_healthy[7d]) unless present_over_time(autonet_serving[7d]))
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "the watcher {{ $labels.instance }} has not answered Prometheus for ten minutes"
      # NaN means that the node could not find out. It satisfies no threshold above, and only it differs from itself.
      - alert: AutonetCheckUnknown
        expr: >-
          label_replace(autonet_journal_durable != autonet_journal_durable, "check", "durability", "", "")
          or label_replace(autonet_law_ready != autonet_law_ready, "check", "law", "", "")
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has had no result of its {{ $labels.check }} check for 15 minutes"
