# yaml-language-server: $schema=../foretell.schema.json
#
# Verifiers cache the issuer's key set (JWKS) for 10 minutes. They fetch it at the start of the run, and the issuer publishes a
# new key after 2 minutes. If it signs with that key at once, every new token is rejected until the caches expire: for
# 10 - 2 = 8 minutes, or 8 / 18 = 44 % of the new tokens in this run.
# If the issuer waits for one time to live between publishing and signing, every verifier knows the key in time.
#
# The one cached value is the new key's entry in the key set, which is missing until it is published. The verifiers do not fetch
# the set again for an unknown key, as some libraries do. The times are examples, and no library was measured.
#
#     foretell sweep scenarios/caching/signing-key-rotation.yaml
#
# EXPECTED: fail
name: Rotation of a signing key
question: Are valid tokens rejected if the issuer rotates its signing key while verifiers cache the old key set?
duration: 20min
nodes:
  verifiers:
    model: caching/service
    count: 3
    params:
      upstream: issuer
      ttl: 10min
      start: cold
      operations:
        old-token: [ call issuer.read ]
        new-token: [ call issuer.read, if missing: [ fail ] ]
  issuer: { model: database }
clients:
  operator: { target: issuer, arrivals: "trace([2min])", operations: { write: 100% }, keys: uniform(1) }
  before: { target: verifiers, arrivals: poisson(5/s), operations: { old-token: 100% }, keys: uniform(1), until: 2min }
  after: { target: verifiers, arrivals: poisson(5/s), operations: { new-token: 100% }, keys: uniform(1), from: 2min }
expect:
  - error-rate(after) < 1%
sweep:
  rotation:
    sign at once: {}
    sign 10 minutes later: { clients.before.until: 12min, clients.after.from: 12min }
