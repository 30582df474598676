/** The formats that can be imported. The first that matches a file is used. */
import type { Format } from './found.js';
import { jaeger } from './traces/jaeger.js';
import { otlp } from './traces/otlp.js';
import { zipkin } from './traces/zipkin.js';

export const JSON_FORMATS: readonly Format<unknown>[] = [otlp, jaeger, zipkin];

export const TEXT_FORMATS: readonly Format<string>[] = [];
