#!/usr/bin/env bash
# RocksDB 7.8: write amplification falls as the write rate rises, so a saturated disk does not mean that stalls are near
#
# Guess:   write amplification is a property of the settings. If it is 6 under a light load and compaction may write
#          40 MB/s, then writes stall above 40 / 6 = 6.7 MB/s.
# Instead: at 1.3 times that rate, no write stalls. The amplification has fallen far enough to fit the same limit.
# Why:     as seen from outside: when compaction is late, more L0 files collect, and one rewrite of L1 serves all of them.
#          The price is more files for each read to check. Stalls begin only when L0 reaches its slowdown trigger.
# Version: RocksDB 7.8.3 (Debian 12, rocksdb-tools), levelled compaction, one compaction thread. Newer versions were not tried.
# Design:  do not extrapolate from a light load, and do not alert on the disk's utilisation. Watch the number of L0 files.
set -euo pipefail
command -v db_bench >/dev/null || { echo "missing: db_bench (apt install rocksdb-tools)"; exit 2; }
work=$(mktemp -d -p /dev/shm)
trap 'rm -rf "$work"' EXIT

MB=1048576
limit=$((40 * MB))
bench() {
  db_bench --db="$work/db" --num=24000 --value_size=4000 --compression_type=none --statistics=1 \
    --write_buffer_size=$((2 * MB)) --target_file_size_base=$((2 * MB)) --max_bytes_for_level_base=$((8 * MB)) "$@" 2>/dev/null
}
# Overwrites random keys at $1 bytes per second for $2 seconds. Prints the amplification and the microseconds of stalls.
overwrite() {
  bench --use_existing_db=1 --benchmarks=overwrite --benchmark_write_rate_limit="$1" --writes=$(($1 * $2 / 4016)) \
    --rate_limiter_bytes_per_sec=$limit --rate_limiter_refill_period_us=5000 |
    awk '{ n[$1] = $4 } END {
      print (n["rocksdb.flush.write.bytes"] + n["rocksdb.compact.write.bytes"]) / n["rocksdb.bytes.written"], n["rocksdb.stall.micros"] }'
}

bench --benchmarks=filluniquerandom,overwrite --benchmark_write_rate_limit=$((16 * MB)) >/dev/null
read -r light light_stalls < <(overwrite $((4 * MB)) 40)
rate=$(awk "BEGIN { printf \"%d\", 1.3 * $limit / $light }")
read -r heavy heavy_stalls < <(overwrite "$rate" 60)

awk "BEGIN {
  printf \"At 4.0 MB/s, the write amplification is %.1f, and stalls take %d ms.\n\", $light, $light_stalls / 1000
  printf \"With a limit of 40 MB/s, stalls should therefore begin at %.1f MB/s.\n\", 40 / $light
  printf \"At %.1f MB/s, the write amplification is %.1f, and stalls take %d ms of 60 s.\n\", $rate / $MB, $heavy, $heavy_stalls / 1000
  exit !($heavy < 0.8 * $light && $heavy_stalls < 600000) }"
