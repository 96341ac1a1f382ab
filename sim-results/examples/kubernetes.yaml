# A sweep in 16 shards, as an Indexed Job with a volume that all pods share. Replace the image and the claim.
# A pod that was killed starts again; one whose sweep failed does not.
# Afterwards, in the volume: kraftbed merge sim-results/shards/*
apiVersion: batch/v1
kind: Job
metadata:
  name: sweep
spec:
  completionMode: Indexed
  completions: 16
  parallelism: 16
  backoffLimitPerIndex: 3
  podFailurePolicy:
    rules:
      - action: FailIndex
        onExitCodes: { operator: In, values: [1, 3, 5, 6, 7] }
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: kraftbed
          image: registry.example.com/kraftbed
          workingDir: /results
          command: [kraftbed, sweep, --seeds, "100000", --partition, auto/16]
          volumeMounts: [{ name: results, mountPath: /results }]
      volumes:
        - name: results
          persistentVolumeClaim: { claimName: results }
