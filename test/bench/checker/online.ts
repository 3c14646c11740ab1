import { createModel } from '#shared/consistency/models/index.ts'
import { createOnlineChecker } from '#shared/consistency/online/index.ts'
import { feedEvent, generateTraffic, onlineVerdict } from '../../shared/consistency/online/events.ts'
import type { TrafficSpec } from '../../shared/consistency/online/events.ts'

/** Cost of checking a history incrementally: microseconds per event, and the size of the checker's state as JSON. */
export interface OnlineCost {
  title: string
  events: number
  /** The final verdict. Anything but `fine` is a failure. */
  verdict: string
  medianUs: number
  p99Us: number
  p999Us: number
  maxUs: number
  /** Peak state size in the first ten minutes of the round, and in the first hour. */
  stateKb10Min: number
  stateKb60Min: number
}

/** Events excluded from the timings while the JIT warms up. */
const WARM_UP_EVENTS = 30_000
const SAMPLE_EVERY_EVENTS = 200
const BUSY: TrafficSpec = {
  clients: 30,
  keys: 10,
  operations: 150_000,
  values: null,
  lostPerMille: 0,
  wrongPerMille: 0,
}

/**
 * Four workloads of 30 clients on 10 registers: unique values or five shared ones, with all requests answered or 0.5%
 * unanswered.
 */
export const onlineWorkloads: { readonly [id: string]: { title: string; traffic: TrafficSpec } } = {
  answered: { title: 'all answered', traffic: BUSY },
  few: { title: 'all answered, 5 values', traffic: { ...BUSY, values: 5 } },
  lost: { title: '0.5% never answered', traffic: { ...BUSY, lostPerMille: 5 } },
  'lost-few': { title: '0.5% never answered, 5 values', traffic: { ...BUSY, lostPerMille: 5, values: 5 } },
}

/** Feeds a history of about 300,000 events to the checker and times each event. */
export function measureOnline(title: string, workload: TrafficSpec): OnlineCost {
  const model = createModel('register', null)
  const events = generateTraffic(1, workload)
  const state = createOnlineChecker()
  const us = new Float64Array(events.length)
  let atMs = 0
  let stateKb10Min = 0
  let stateKb60Min = 0
  events.forEach((event, n) => {
    const startMs = performance.now()
    feedEvent(state, model, event)
    us[n] = (performance.now() - startMs) * 1_000
    atMs = event.operation.atMs?.[0] ?? atMs
    if (n % SAMPLE_EVERY_EVENTS !== 0 || atMs > 3_600_000) return
    const kb = JSON.stringify(state).length / 1_024
    if (atMs <= 600_000) stateKb10Min = Math.max(stateKb10Min, kb)
    stateKb60Min = Math.max(stateKb60Min, kb)
  })
  const sorted = us.slice(WARM_UP_EVENTS).sort()
  const quantile = (fraction: number): number => sorted[Math.floor((sorted.length - 1) * fraction)] as number
  return {
    title,
    events: events.length,
    verdict: onlineVerdict(state),
    medianUs: quantile(0.5),
    p99Us: quantile(0.99),
    p999Us: quantile(0.999),
    maxUs: quantile(1),
    stateKb10Min,
    stateKb60Min,
  }
}
