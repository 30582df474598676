# yaml-language-server: $schema=../foretell.schema.json
#
# The uploads use 15/s × 5 MB = 60 % of the bandwidth, and one takes 40 ms on an idle link. Transfers share the link fairly, so each
# takes 1 / (1 − 0.6) = 2.5 times as long on average: 100 ms for an upload, and 0.2 ms for a comment. A comment never waits for a whole upload.
name: Uploads beside small requests
question: Do photo uploads slow down the other requests of a server?
nodes:
  api: { model: service, bandwidth: 1Gbps, params: { cores: 4, operations: [ compute 2ms ] } }
clients:
  phones:
    target: api
    arrivals: poisson(100/s)
    operations: { upload: 15%, comment: 85% }
    requestSize: { upload: 5MB, comment: 10kB }
expect:
  - p99(phones.comment) < 10ms
  - mean(phones.upload) < 150ms
