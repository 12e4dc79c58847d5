# promtool test rules deploy/monitoring/alerts-test.yaml
rule_files: [alerts.yaml]
evaluation_interval: 30s
tests:
  - name: a node that dies, one that is removed, and a target that is no node
    interval: 30s
    input_series:
      - {series: 'up{job="j", instance="a"}', values: "1x20"}
      - {series: 'autonet_serving{job="j", instance="a"}', values: "1x20"}
      - {series: 'up{job="j", instance="dies"}', values: "1 1 0x18"}
      - {series: 'autonet_serving{job="j", instance="dies"}', values: "1 1 stale"}
      - {series: 'up{job="j", instance="removed"}', values: "1 1 0 stale"}
      - {series: 'autonet_serving{job="j", instance="removed"}', values: "1 1 stale"}
      - {series: 'up{job="j", instance="other"}', values: "0x20"}
    alert_rule_test:
      - {eval_time: 2m, alertname: AutonetNodeDown}
      - eval_time: 10m
        alertname: AutonetNodeDown
        exp_alerts:
          - exp_labels: {severity: critical, job: j, instance: dies}
            exp_annotations: {summary: "dies has not answered Prometheus for two minutes"}
      - {eval_time: 10m, alertname: AutonetAbsent}
  - name: all nodes are gone
    interval: 30s
    input_series:
      - {series: 'autonet_serving{instance="a"}', values: "1 1 stale"}
    alert_rule_test:
      - {eval_time: 2m, alertname: AutonetAbsent}
      - eval_time: 4m
        alertname: AutonetAbsent
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "no node has answered Prometheus for two minutes"}
  - name: a node whose database stands still
    interval: 30s
    input_series:
      - {series: 'autonet_serving{instance="a"}', values: "1 1 0x8 1x8"}
      - {series: 'autonet_serving{instance="b"}', values: "1x18"}
      - {series: 'autonet_journal_answers{instance="a"}', values: "1 1 0x8 1x8"}
      - {series: 'autonet_fresh{instance="a"}', values: "1x18"}
    alert_rule_test:
      - {eval_time: 1m30s, alertname: AutonetNotServing}
      - eval_time: 2m30s
        alertname: AutonetJournalSilent
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "the database does not answer a"}
      - eval_time: 4m
        alertname: AutonetNotServing
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "a has not served for two minutes"}
      - {eval_time: 4m, alertname: AutonetCutOff}
      - {eval_time: 8m, alertname: AutonetNotServing}
  - name: a cut, and a law that the program lacks
    interval: 30s
    input_series:
      - {series: 'autonet_fresh{instance="a"}', values: "0x10"}
      - {series: 'autonet_cluster_unreachable{instance="a"}', values: "2x10"}
      - {series: 'autonet_cluster_unreachable{instance="b"}', values: "1x10"}
      - {series: 'autonet_law_ready{instance="a"}', values: "0x10"}
    alert_rule_test:
      - eval_time: 2m
        alertname: AutonetCutOff
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "a does not reach a majority of the nodes"}
      - eval_time: 2m
        alertname: AutonetMemberSilent
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "2 members of the cluster do not answer"}
      - eval_time: 0m
        alertname: AutonetLawUnready
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "a lacks the versions of an enacted law; see law show for the date"}
  - name: a disk that fills, and a participant that was late
    interval: 1m
    input_series:
      - {series: 'autonet_blobs_free_bytes{instance="a"}', values: "50 9x20"}
      - {series: 'autonet_blobs_bytes{instance="a"}', values: "50 91x20"}
      - {series: 'autonet_atn_total{instance="a", flow="charged"}', values: "0x5 10x15"}
      - {series: 'autonet_atn_total{instance="a", flow="earned"}', values: "0+10x20"}
    alert_rule_test:
      - {eval_time: 5m, alertname: AutonetDiskFull}
      - eval_time: 12m
        alertname: AutonetDiskFull
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "blobs take over nine tenths of the room that a has for them"}
      - {eval_time: 4m, alertname: AutonetCharged}
      - eval_time: 12m
        alertname: AutonetCharged
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, flow: charged}
            exp_annotations: {summary: "participants of a lost 10 ATN within the hour"}
  - name: blobs on one disk, a check that never finishes, a sound node and a lone one
    interval: 4m
    input_series:
      - {series: 'autonet_blobs_at_risk{instance="a"}', values: "3x5"}
      - {series: 'autonet_blobs_at_risk{instance="b"}', values: "NaN NaN NaN NaN NaN NaN"}
      - {series: 'autonet_blobs_at_risk{instance="c"}', values: "3 0x4"}
      - {series: 'autonet_blobs_at_risk{instance="lone"}', values: "3x5"}
      - {series: 'autonet_cluster_members{instance="a"}', values: "3x5"}
      - {series: 'autonet_cluster_members{instance="b"}', values: "3x5"}
      - {series: 'autonet_cluster_members{instance="c"}', values: "3x5"}
      - {series: 'autonet_cluster_members{instance="lone"}', values: "1x5"}
    alert_rule_test:
      - {eval_time: 10m, alertname: AutonetBlobsAtRisk}
      - eval_time: 16m
        alertname: AutonetBlobsAtRisk
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "some blobs may be lost with the disk of a"}
          - exp_labels: {severity: warning, instance: b}
            exp_annotations: {summary: "some blobs may be lost with the disk of b"}
  - name: a new loss, an old one, and sweeps that keep failing
    interval: 4m
    input_series:
      - {series: 'autonet_blobs_lost{instance="a"}', values: "0 1x4"}
      - {series: 'autonet_blobs_maintenance_total{instance="a",outcome="lost"}', values: "0 1x4"}
      - {series: 'autonet_blobs_lost{instance="b"}', values: "1x5"}
      - {series: 'autonet_blobs_maintenance_total{instance="b",outcome="lost"}', values: "1x5"}
      - {series: 'autonet_blobs_pruning_failed{instance="a"}', values: "1x35"}
    alert_rule_test:
      - eval_time: 10m
        alertname: AutonetBlobLost
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "a has lost a blob that no other node has"}
      - {eval_time: 1h, alertname: AutonetPruningFails}
      - eval_time: 125m
        alertname: AutonetPruningFails
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "a cannot delete expired blobs"}
  - name: confined blobs that their zones cannot hold, and some that were repaired
    interval: 4m
    input_series:
      - {series: 'autonet_blobs_confined_degraded{instance="a"}', values: "2x5"}
      - {series: 'autonet_blobs_confined_degraded{instance="b"}', values: "2 2 0x3"}
    alert_rule_test:
      - {eval_time: 10m, alertname: AutonetConfinedBlobsDegraded}
      - eval_time: 16m
        alertname: AutonetConfinedBlobsDegraded
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "blobs on a cannot be repaired within their zones"}
  - name: a certificate that ends
    interval: 1h
    input_series:
      - {series: 'autonet_tls_end_timestamp_seconds{instance="a"}', values: "1296000x48"}
    alert_rule_test:
      - {eval_time: 23h, alertname: AutonetCertificateEnds}
      - eval_time: 30h
        alertname: AutonetCertificateEnds
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "a TLS certificate of a ends in 13d 18h 0m 0s"}
  - name: checkpoints that fall behind on one node
    interval: 1m
    input_series:
      - {series: 'autonet_checkpoint_lag_seconds{instance="a"}', values: "0+60x10"}
      - {series: 'autonet_checkpoint_lag_seconds{instance="b"}', values: "40x10"}
      - {series: 'autonet_checkpoint_lag_limit_seconds{instance="a"}', values: "600x10"}
      - {series: 'autonet_checkpoint_lag_limit_seconds{instance="b"}', values: "600x10"}
    alert_rule_test:
      - {eval_time: 2m, alertname: AutonetCheckpointsLag}
      - eval_time: 5m
        alertname: AutonetCheckpointsLag
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "messages accepted by a have waited 5m 0s for a checkpoint"}
  - name: a database that stops syncing its commit log
    interval: 1m
    input_series:
      - {series: 'autonet_journal_durable{instance="a"}', values: "1 1 0 0"}
    alert_rule_test:
      - {eval_time: 1m, alertname: AutonetJournalNotDurable}
      - eval_time: 3m
        alertname: AutonetJournalNotDurable
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "the database of a acknowledges writes before they are on disk"}
  - name: a bridge that gets into trouble
    interval: 1m
    input_series:
      - {series: 'autonet_bridge_lag_seconds{instance="a"}', values: "900 7200x15"}
      - {series: 'autonet_bridge_open_challenges{instance="a"}', values: "0 1x15"}
      - {series: 'autonet_bridge_wallet_ether{instance="a"}', values: "2 0.05x15"}
      - {series: 'autonet_bridge_healthy{instance="a"}', values: "0x16"}
    alert_rule_test:
      - {eval_time: 0m, alertname: AutonetBridgeLags}
      - eval_time: 15m
        alertname: AutonetBridgeLags
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "the bridge of a has owed the chain a checkpoint for 2h 0m 0s"}
      - {eval_time: 0m, alertname: AutonetBridgeChallenged}
      - eval_time: 15m
        alertname: AutonetBridgeChallenged
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "a checkpoint of the bridge of a is challenged"}
      - {eval_time: 0m, alertname: AutonetBridgeGasLow}
      - eval_time: 15m
        alertname: AutonetBridgeGasLow
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "the wallet of a has 0.05 ether left"}
      - {eval_time: 0m, alertname: AutonetBridgeFails}
      - eval_time: 15m
        alertname: AutonetBridgeFails
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "a cannot see the chain or do its bridge duties"}
  - name: a watcher that dies beside a signing node that dies
    interval: 1m
    input_series:
      - {series: 'up{job="j", instance="w"}', values: "1 1 0x15"}
      - {series: 'autonet_bridge_healthy{job="j", instance="w"}', values: "1 1 stale"}
      - {series: 'up{job="j", instance="a"}', values: "1 1 0x15"}
      - {series: 'autonet_bridge_healthy{job="j", instance="a"}', values: "1 1 stale"}
      - {series: 'autonet_serving{job="j", instance="a"}', values: "1 1 stale"}
    alert_rule_test:
      - {eval_time: 5m, alertname: AutonetBridgeWatcherDown}
      - eval_time: 15m
        alertname: AutonetBridgeWatcherDown
        exp_alerts:
          - exp_labels: {severity: critical, job: j, instance: w}
            exp_annotations: {summary: "the watcher w has not answered Prometheus for ten minutes"}
  - name: spores that are fresh, old, never written and not configured
    interval: 1m
    input_series:
      - {series: 'autonet_spore_age_seconds{instance="fresh"}', values: "Inf Inf 0+60x60"}
      - {series: 'autonet_spore_age_seconds{instance="old"}', values: "7000+60x60"}
      - {series: 'autonet_spore_age_seconds{instance="never"}', values: "Inf _ _ _ Inf _ _ _ Inf _ _ _ Inf _ _ _ Inf _ _ _ Inf _ _ _ Inf _ _ _ Inf _ _ _ Inf _ _ _"}
      - {series: 'autonet_spore_age_seconds{instance="off"}', values: "NaN _ _ _ NaN _ _ _ NaN _ _ _ NaN _ _ _ NaN _ _ _ NaN _ _ _ NaN _ _ _ NaN _ _ _ NaN _ _ _"}
      - {series: 'autonet_spore_interval_seconds{instance="fresh"}', values: "3600x60"}
      - {series: 'autonet_spore_interval_seconds{instance="old"}', values: "3600x60"}
      - {series: 'autonet_spore_interval_seconds{instance="never"}', values: "3600x60"}
      - {series: 'autonet_spore_interval_seconds{instance="off"}', values: "NaN _ _ _ NaN _ _ _ NaN _ _ _ NaN _ _ _ NaN _ _ _ NaN _ _ _ NaN _ _ _ NaN _ _ _ NaN _ _ _"}
    alert_rule_test:
      - {eval_time: 29m, alertname: AutonetSporeOld}
      - eval_time: 35m
        alertname: AutonetSporeOld
        exp_alerts:
          - exp_labels: {severity: warning, instance: old}
            exp_annotations: {summary: "old has no recent spore"}
          - exp_labels: {severity: warning, instance: never}
            exp_annotations: {summary: "never has no recent spore"}
  - name: checks without a result
    interval: 1m
    input_series:
      - {series: 'autonet_journal_durable{instance="a"}', values: "NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN"}
      - {series: 'autonet_law_ready{instance="a"}', values: "NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN"}
      - {series: 'autonet_journal_durable{instance="b"}', values: "NaN 1x15"}
    alert_rule_test:
      - {eval_time: 5m, alertname: AutonetCheckUnknown}
      - eval_time: 16m
        alertname: AutonetCheckUnknown
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, check: durability}
            exp_annotations: {summary: "a has had no result of its durability check for 15 minutes"}
          - exp_labels: {severity: warning, instance: a, check: law}
            exp_annotations: {summary: "a has had no result of its law check for 15 minutes"}
  - name: a damaged log, and recoveries that only wait for the database
    interval: 1m
    input_series:
      - {series: 'autonet_processes_unrecovered{instance="damaged"}', values: "2x10"}
      - {series: 'autonet_journal_answers{instance="damaged"}', values: "1x10"}
      - {series: 'autonet_processes_unrecovered{instance="outage"}', values: "9x10"}
      - {series: 'autonet_journal_answers{instance="outage"}', values: "0x7 1x2"}
    alert_rule_test:
      - {eval_time: 4m, alertname: AutonetProcessUnrecoverable}
      - eval_time: 10m
        alertname: AutonetProcessUnrecoverable
        exp_alerts:
          - exp_labels: {severity: critical, instance: damaged}
            exp_annotations: {summary: "2 processes on damaged cannot recover from the journal"}
  - name: a second cluster on the keyspace
    interval: 1m
    input_series:
      - {series: 'autonet_cluster_strangers{instance="a"}', values: "1x5"}
      - {series: 'autonet_cluster_strangers{instance="restarted"}', values: "0 1 0x3"}
    alert_rule_test:
      - eval_time: 3m
        alertname: AutonetSecondCluster
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "a shares its keyspace with 1 nodes of another cluster"}
  - name: lasting slowness, one failover, and an idle node
    interval: 1m
    input_series:
      - {series: 'autonet_journal_write_seconds_bucket{instance="slow", le="1.0"}', values: "0+95x20"}
      - {series: 'autonet_journal_write_seconds_bucket{instance="slow", le="30.0"}', values: "0+100x20"}
      - {series: 'autonet_journal_write_seconds_bucket{instance="slow", le="+Inf"}', values: "0+100x20"}
      - {series: 'autonet_journal_write_seconds_bucket{instance="failover", le="1.0"}', values: "0 100 110+100x18"}
      - {series: 'autonet_journal_write_seconds_bucket{instance="failover", le="30.0"}', values: "0+100x20"}
      - {series: 'autonet_journal_write_seconds_bucket{instance="failover", le="+Inf"}', values: "0+100x20"}
      - {series: 'autonet_journal_write_seconds_bucket{instance="idle", le="1.0"}', values: "0x20"}
      - {series: 'autonet_journal_write_seconds_bucket{instance="idle", le="30.0"}', values: "0x20"}
      - {series: 'autonet_journal_write_seconds_bucket{instance="idle", le="+Inf"}', values: "0x20"}
      - {series: 'autonet_submission_seconds_bucket{instance="slow", le="5.0"}', values: "0+95x20"}
      - {series: 'autonet_submission_seconds_bucket{instance="slow", le="30.0"}', values: "0+100x20"}
      - {series: 'autonet_submission_seconds_bucket{instance="slow", le="+Inf"}', values: "0+100x20"}
      - {series: 'autonet_submission_seconds_bucket{instance="failover", le="5.0"}', values: "0 100 110+100x18"}
      - {series: 'autonet_submission_seconds_bucket{instance="failover", le="30.0"}', values: "0+100x20"}
      - {series: 'autonet_submission_seconds_bucket{instance="failover", le="+Inf"}', values: "0+100x20"}
      - {series: 'autonet_submission_seconds_bucket{instance="idle", le="5.0"}', values: "0x20"}
      - {series: 'autonet_submission_seconds_bucket{instance="idle", le="30.0"}', values: "0x20"}
      - {series: 'autonet_submission_seconds_bucket{instance="idle", le="+Inf"}', values: "0x20"}
    alert_rule_test:
      - {eval_time: 6m, alertname: AutonetJournalSlow}
      - eval_time: 13m
        alertname: AutonetJournalSlow
        exp_alerts:
          - exp_labels: {severity: warning, instance: slow}
            exp_annotations: {summary: "over 1% of the journal writes of slow take more than a second"}
      - {eval_time: 6m, alertname: AutonetSubmissionsSlow}
      - eval_time: 13m
        alertname: AutonetSubmissionsSlow
        exp_alerts:
          - exp_labels: {severity: warning, instance: slow}
            exp_annotations: {summary: "over 1% of the submissions to slow take more than five seconds"}
