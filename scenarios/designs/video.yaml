# yaml-language-server: $schema=../foretell.schema.json
#
# One core takes 10 minutes to transcode a video of 5 minutes, and idle cores cannot help. If the video is cut into 30 chunks,
# 30 cores finish it in about 21 s, including 5 % of overhead. It takes longer only if three uploads overlap. With one upload
# every 40 s, an average of 30 × 21 s ÷ 40 s = 16 of the 64 cores are busy.
#
# A viewer fetches 2 MB every 4 s, which takes 0.64 s at 25 Mbit/s. The audience is scaled down to 20 viewers, so the CDN costs
# 10 MB/s × $0.02/GB = $526/month.
#
#     foretell sweep scenarios/designs/video.yaml
name: Video with a CDN and transcoding
question: Is a video playable two minutes after its upload, if it is transcoded in chunks or as a whole file?
duration: 30min
operations: { segment: read }
nodes:
  uploads: { model: messaging/queue, params: { consumers: splitter, prefetch: 10 } }
  splitter: { model: service, params: { operations: [ wait 2s, repeat 30: [ publish jobs ] ] } }
  jobs: { model: messaging/queue, params: { consumers: encoders, prefetch: 16, visibilityTimeout: 30min } }
  encoders:
    model: service
    count: 4
    params: { cores: 16, operations: [ "compute 1s + uniform(15s, 25s)", call storage.put ] }
    price: { core: $0.03/h }
  storage: { model: service, params: { kind: store, operations: [ "wait lognormal(p50=40ms, p99=200ms)" ] } }
  cdn:
    model: caching/http-proxy
    params: { upstream: storage, hitRatio: 95% }
    responseSize: 2MB
    price: { transfer: $0.02/GB }
network:
  links: [ { from: cdn, to: viewers, latency: 15ms, bandwidth: 25Mbit/s } ]
clients:
  creators: { target: uploads, arrivals: poisson(1.5/min), operations: { upload: 100% } }
  viewers: { target: cdn, count: 20, arrivals: closed(think=3.3s), operations: { segment: 100% }, timeout: 4s }
expect:
  - lag(encoders) < 2min from uploads # until the last chunk is stored
  - p99(viewers) < 1s
  - cost < $2100/month
sweep:
  transcoding:
    in 30 chunks: {}
    as a whole file:
      nodes.splitter.params.operations: [ publish jobs ]
      nodes.encoders.params.operations: [ "compute 1s + uniform(450s, 750s)", call storage.put ]
