#!/bin/bash
#SBATCH --job-name=foretell-hunt
#SBATCH --array=1-100
#SBATCH --cpus-per-task=4
#SBATCH --mem=4G
# A hunt over ten million seeds in 100 parts. Afterwards: foretell merge results/*/raft-hunt/latest
npx foretell hunt scenarios/consensus/raft-hunt.yaml --runs 10000000 --all --shard "$SLURM_ARRAY_TASK_ID/100" --jobs 4 --out "results/$SLURM_ARRAY_TASK_ID"
status=$?
# 1: it found something, which is no failure of the job.
[ $status -eq 1 ] || exit $status
