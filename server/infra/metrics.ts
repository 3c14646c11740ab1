// The server's Prometheus metrics. Label values must come from small fixed sets. Never use a class code, a name, an
// address or a secret, because readers of the metrics are not entitled to data about classes.

import { Counter, Gauge, Histogram, Registry } from 'prom-client'

/** The registry of the metrics that accumulate from process start. */
export const metricsRegistry = new Registry()
const registers = [metricsRegistry]

/** Inputs from students and instructors, by outcome. `failed` means an internal error. */
export const inputsCounter = new Counter<'outcome'>({
  name: 'netsplit_inputs_total',
  help: 'Inputs of students and instructors, by outcome.',
  labelNames: ['outcome'],
  registers,
})
export const restoresCounter = new Counter<'outcome'>({
  name: 'netsplit_restores_total',
  help: 'Classes restored from the store, by outcome.',
  labelNames: ['outcome'],
  registers,
})
export const disconnectsCounter = new Counter<'reason'>({
  name: 'netsplit_disconnects_total',
  help: 'Connections that the server closed, by reason.',
  labelNames: ['reason'],
  registers,
})
export const connectionsGauge = new Gauge({
  name: 'netsplit_connections',
  help: 'Open WebSocket connections to classes.',
  registers,
})
export const storageGauge = new Gauge({
  name: 'netsplit_storage_bytes',
  help: 'Storage that all classes use.',
  registers,
})
export const storageLimitGauge = new Gauge({
  name: 'netsplit_storage_limit_bytes',
  help: 'The limit on the storage of all classes.',
  registers,
})

/** Histogram buckets, from 1 ms (a fast disk) to 8 s (a stalled one). */
const COMMIT_BUCKETS_S = [0.001, 0.002, 0.004, 0.008, 0.016, 0.032, 0.064, 0.125, 0.25, 0.5, 1, 2, 4, 8]
export const groupCommitSeconds = new Histogram({
  name: 'netsplit_group_commit_seconds',
  help: 'Latency of group commits to the store.',
  buckets: COMMIT_BUCKETS_S,
  registers,
})

for (const outcome of ['acknowledged', 'refused', 'failed']) inputsCounter.inc({ outcome }, 0)
for (const outcome of ['restored', 'closed', 'failed']) restoresCounter.inc({ outcome }, 0)
