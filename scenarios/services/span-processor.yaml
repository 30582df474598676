# yaml-language-server: $schema=../foretell.schema.json
#
# The batch span processor of OpenTelemetry JS 2.12.2 with the OTLP exporter 0.223.3, as measured. Each request is a span, and an
# error is a lost span. The processor exports one batch at a time, when 512 spans wait or else after 5 s. It drops a batch if the
# next attempt would come more than 10 s after the first. An outage therefore loses spans while the queue is nearly empty.
#
# The threads stand for the queue of 2,048 spans and the batch that is being exported. If that batch is not full, the model
# queues up to 511 spans more than the real processor. Write a status 500, which is not retried, as `as: permanent`.
#
#     foretell run scenarios/services/span-processor.yaml
#
# EXPECTED: fail
name: The span processor of OpenTelemetry
question: Does the queue of the span processor bridge an outage of the collector?
duration: 2min
nodes:
  sdk:
    model: service
    params:
      threads: 2560
      queueLimit: 0
      operations: [ "batch(size=512, wait=5s, restartWait=true)": [ call collector ] ]
    calls:
      collector:
        deadline: 10s
        passDeadline: false
        attempts: 6
        retry: on([error, throttled, refused, reset])
        backoff: exponential(1s, factor=1.5, jitter=20%)
        pushback: exactly
  collector: { model: service, params: { operations: [ wait 5ms ] } }
clients:
  spans: { target: sdk, arrivals: constant(10/s), operations: { export: 100% }, timeout: 2min }
faults:
  - { at: 30s, for: 1min, fail: collector }
expect:
  - error-rate(spans) < 1%
