/* replay TRACE POLICY CAPACITY: prints 1 for each hit and 0 for each miss of an oracleGeneral trace, with cachesim's defaults. */
#define _GNU_SOURCE
#include "libCacheSim/reader.h"
#include "cache_init.h"

int main(int argc, char **argv) {
  reader_t *reader = open_trace(argv[1], ORACLE_GENERAL_TRACE, NULL);
  cache_t *cache = create_cache(argv[1], argv[2], atoll(argv[3]), NULL, false);
  request_t *request = new_request();
  while (read_one_req(reader, request) == 0) putchar(cache->get(cache, request) ? '1' : '0');
  return 0;
}
