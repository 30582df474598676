#!/bin/bash
#SBATCH --job-name=foretell-hunt
#SBATCH --array=1-100
#SBATCH --cpus-per-task=4
#SBATCH --mem=4G
# A hunt over ten million seeds in 100 parts. Afterwards: foretell merge results/*/raft-hunt/latest
# Submit it from the folder in which foretell is installed.

# The shell passes SIGTERM on, and waits for the hunt to save its results. npx would do neither.
trap 'kill $!; wait; exit 143' TERM
node_modules/.bin/foretell hunt scenarios/consensus/raft-hunt.yaml --runs 10000000 --all --shard "$SLURM_ARRAY_TASK_ID/100" --jobs 4 --out "results/$SLURM_ARRAY_TASK_ID" &
wait $!
status=$?
# Exit code 1 means that the hunt found a failure. The job itself has succeeded.
[ $status -eq 1 ] || exit $status
