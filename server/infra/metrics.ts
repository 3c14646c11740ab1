// The server's Prometheus metrics. Label values must come from small fixed sets. Never use a class code, a name, an
// address or a secret, because readers of the metrics are not entitled to data about classes.

import { Counter, Gauge, Histogram, Registry } from 'prom-client'

/** The registry of the metrics that accumulate from process start. */
export const counted = new Registry()
const registers = [counted]

/** Inputs from students and instructors, by outcome. `failed` means an internal error. */
export const inputs = new Counter<'outcome'>({
  name: 'netsplit_inputs_total',
  help: 'Inputs of students and instructors, by what became of them.',
  labelNames: ['outcome'],
  registers,
})
export const restores = new Counter<'outcome'>({
  name: 'netsplit_restores_total',
  help: 'Classes brought back from the store, by outcome.',
  labelNames: ['outcome'],
  registers,
})
export const linesCut = new Counter<'why'>({
  name: 'netsplit_lines_cut_total',
  help: 'Lines that the server ended, by reason.',
  labelNames: ['why'],
  registers,
})
export const lines = new Gauge({
  name: 'netsplit_lines',
  help: 'WebSocket connections into classes that are open now.',
  registers,
})

/** Histogram buckets, from 1 ms (a fast disk) to 8 s (a stalled one). */
const GROUP_SECONDS = [0.001, 0.002, 0.004, 0.008, 0.016, 0.032, 0.064, 0.125, 0.25, 0.5, 1, 2, 4, 8]
export const groupCommits = new Histogram({
  name: 'netsplit_group_commit_seconds',
  help: 'How long a group of writes waited for the store.',
  buckets: GROUP_SECONDS,
  registers,
})

for (const outcome of ['acknowledged', 'refused', 'failed']) inputs.inc({ outcome }, 0)
for (const outcome of ['restored', 'closed', 'failed']) restores.inc({ outcome }, 0)
