/** Starts the OpenTelemetry SDK, which appends every span to a file in OTLP JSON. Load it before the libraries that it traces. */
const { appendFileSync } = require('node:fs');
const { context, propagation, trace } = require('@opentelemetry/api');
const { AsyncLocalStorageContextManager } = require('@opentelemetry/context-async-hooks');
const { W3CTraceContextPropagator } = require('@opentelemetry/core');
const { registerInstrumentations } = require('@opentelemetry/instrumentation');
const { HttpInstrumentation } = require('@opentelemetry/instrumentation-http');
const { IORedisInstrumentation } = require('@opentelemetry/instrumentation-ioredis');
const { PgInstrumentation } = require('@opentelemetry/instrumentation-pg');
const { JsonTraceSerializer } = require('@opentelemetry/otlp-transformer');
const { resourceFromAttributes } = require('@opentelemetry/resources');
const { BatchSpanProcessor, TracerProvider } = require('@opentelemetry/sdk-trace');

/** Outside the recording, spans are exported to the null device, so that tracing always costs the same. */
let file = require('node:os').devNull;

const exporter = {
  export(spans, done) {
    appendFileSync(file, Buffer.concat([JsonTraceSerializer.serializeRequest(spans), Buffer.from('\n')]));
    done({ code: 0 });
  },
  async shutdown() {},
};

const provider = new TracerProvider({
  resource: resourceFromAttributes({
    'service.name': process.env.SERVICE,
    'service.instance.id': process.env.PORT,
  }),
  // A large batch would block the event loop for milliseconds.
  spanProcessors: [new BatchSpanProcessor({ exporter, maxExportBatchSize: 32 })],
});
trace.setGlobalTracerProvider(provider);
context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable());
propagation.setGlobalPropagator(new W3CTraceContextPropagator());
registerInstrumentations({
  instrumentations: [
    new HttpInstrumentation(),
    new PgInstrumentation({ requireParentSpan: true }),
    new IORedisInstrumentation(),
  ],
});

/** Writes the finished spans to the current file, and all later ones to the given file. */
exports.exportTo = async (path) => {
  await provider.forceFlush();
  file = path;
};
