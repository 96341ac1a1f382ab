#!/bin/sh
# A sweep in 16 shards: sbatch --array=0-15 slurm.sh
# Afterwards: kraftbed merge sim-results/shards/*
#
# To repeat job 3 alone, use `scontrol requeue`. With `sbatch --array=3`, Slurm counts one job, so write `auto/16`.
# An array may begin at any number and have a stride, as in `--array=10-40:2`. Repeat one of its jobs with
# `scontrol requeue`, or with the `slice:m/n` that `merge` names.
# A list with uneven gaps is refused, because a job cannot tell its place in it.
kraftbed sweep --seeds 100000 --partition auto
