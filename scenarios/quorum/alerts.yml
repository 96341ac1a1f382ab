# Prometheus rules for nodes that run with `serve --metrics`. Scrape each quorum as one job whose name begins with "kraftbed".
groups:
  - name: kraftbed
    rules:
      - alert: KraftbedNodeDown
        expr: up{job=~"kraftbed.*"} == 0
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not answer."

      # `up` has a series for each node, also when all nodes are down.
      - alert: KraftbedNoLeader
        expr: count by (job) (up{job=~"kraftbed.*"}) unless on (job) (kraftbed_role{role="leader"} == 1)
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "No node of {{ $labels.job }} leads, so the quorum serves no client."

      # The voter has not fetched for 30 seconds, or lacks more records than the leader has appended in the last minute.
      - alert: KraftbedVoterLags
        expr: |
          kraftbed_follower_is_voter == 1 and (
            time() - kraftbed_follower_last_fetch_timestamp_seconds > 30
            or kraftbed_follower_lag > ignoring (replica) group_left delta(kraftbed_log_end_offset[1m])
          )
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "Voter {{ $labels.replica }} of {{ $labels.job }} lags behind its leader."

      - alert: KraftbedVoteWithheld
        expr: kraftbed_withholds_vote == 1
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not vote. Its /healthz says why."

      - alert: KraftbedRecordsDamaged
        expr: kraftbed_repair_start_offset >= 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has damaged records, and no other node gives them. Its /healthz says more."
