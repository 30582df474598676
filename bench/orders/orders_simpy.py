"""The system of scenarios/services/orders.yaml in SimPy, with the same simplifications as loop.ts. Times are in ms.

Takes the simulated seconds as its argument, and prints the latencies and its own CPU time as JSON.
"""
import itertools
import json
import math
import random
import sys
import time

import simpy

LINK, COMPUTE, TIMEOUT, ATTEMPTS, WARM_UP = 1, 3, 1000, 2, 5000
Z99 = 2.3263478740408408
DATABASE = (math.log(6), math.log(40 / 6) / Z99)
PAYMENT = (math.log(80), math.log(600 / 80) / Z99)


def order(env, threads, latencies):
    began = env.now
    paid = False
    yield env.timeout(LINK)
    with threads.request() as thread:
        yield thread
        yield env.timeout(COMPUTE)
        yield env.timeout(LINK)
        yield env.timeout(random.lognormvariate(*DATABASE))
        yield env.timeout(LINK)
        for _ in range(ATTEMPTS):
            wait = random.lognormvariate(*PAYMENT)
            if wait + 2 * LINK >= TIMEOUT:
                yield env.timeout(TIMEOUT)
                continue
            yield env.timeout(LINK)
            yield env.timeout(wait)
            yield env.timeout(LINK)
            paid = random.random() >= 0.01
            if paid:
                break
    yield env.timeout(LINK)
    if began >= WARM_UP:
        latencies.append(env.now - began if paid else math.inf)


def shoppers(env, until, latencies):
    for threads in itertools.cycle([simpy.Resource(env, 32) for _ in range(3)]):
        yield env.timeout(random.expovariate(0.25))
        if env.now >= until:
            return
        env.process(order(env, threads, latencies))


def main():
    random.seed(1)
    env, latencies = simpy.Environment(), []
    env.process(shoppers(env, float(sys.argv[1]) * 1000, latencies))
    env.run()
    latencies.sort()
    n = len(latencies)
    p50, p99 = latencies[n // 2], latencies[n * 99 // 100]
    print(json.dumps({"requests": n, "p50Ms": p50, "p99Ms": p99, "cpuMs": time.process_time() * 1000}))


main()
