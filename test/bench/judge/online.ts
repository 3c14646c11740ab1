import { models } from '#shared/consistency/models/index.ts'
import { createOnlineChecker, onlineVerdict } from '#shared/consistency/online/index.ts'
import { play, traffic } from '../../shared/consistency/online/events.ts'
import type { Traffic } from '../../shared/consistency/online/events.ts'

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
  meanUs: number
  /** Peak state size in the first ten minutes of the round, and in the first hour. */
  stateKb10Min: number
  stateKb60Min: number
}

/** Events excluded from the timings while the JIT warms up. */
const WARM_UP = 30_000
const LOOK_EVERY = 200
const BUSY: Traffic = { clients: 30, keys: 10, operations: 150_000, values: null, lostPerMille: 0, wrongPerMille: 0 }

/**
 * Four workloads of 30 clients on 10 registers: unique values or five shared ones, with all requests answered or 0.5%
 * unanswered.
 */
export const onlineSorts: { readonly [id: string]: { title: string; traffic: Traffic } } = {
  answered: { title: 'all answered', traffic: BUSY },
  few: { title: 'all answered, 5 values', traffic: { ...BUSY, values: 5 } },
  lost: { title: '0.5% never answered', traffic: { ...BUSY, lostPerMille: 5 } },
  'lost-few': { title: '0.5% never answered, 5 values', traffic: { ...BUSY, lostPerMille: 5, values: 5 } },
}

/** Feeds a history of about 300,000 events to the checker and times each event. */
export function measureOnline(title: string, sort: Traffic): OnlineCost {
  const model = models['register']!.create(null)
  const events = traffic(1, sort)
  const state = createOnlineChecker()
  const us = new Float64Array(events.length)
  let atMs = 0
  let stateKb10Min = 0
  let stateKb60Min = 0
  events.forEach((event, n) => {
    const began = performance.now()
    play(state, model, event)
    us[n] = (performance.now() - began) * 1_000
    atMs = event.operation.atMs?.[0] ?? atMs
    if (n % LOOK_EVERY !== 0 || atMs > 3_600_000) return
    const kb = JSON.stringify(state).length / 1_024
    if (atMs <= 600_000) stateKb10Min = Math.max(stateKb10Min, kb)
    stateKb60Min = Math.max(stateKb60Min, kb)
  })
  const counted = us.slice(WARM_UP).sort()
  const share = (part: number): number => counted[Math.floor((counted.length - 1) * part)] as number
  return {
    title,
    events: events.length,
    verdict: onlineVerdict(state),
    medianUs: share(0.5),
    p99Us: share(0.99),
    p999Us: share(0.999),
    maxUs: share(1),
    meanUs: counted.reduce((sum, one) => sum + one, 0) / counted.length,
    stateKb10Min,
    stateKb60Min,
  }
}
