// The heartbeat experiment measures how often a timeout-based failure detector suspects a live node, and how quickly it
// detects a crash. Nodes send heartbeats at a fixed interval. Some heartbeats are delayed at random, which lengthens
// that gap and shifts all later heartbeats. An observer polls periodically and compares the age of each node's last
// heartbeat with the timeout. The network has no latency.

import { hashText } from '../../sim/engine/hash.ts'
import { drawHashed } from '../../sim/engine/random.ts'
import type { Seed } from '../../sim/model/types.ts'

/** The parameters of the experiment. All times are in seconds. */
export interface LabSettings {
  intervalS: number
  /** The probability that a heartbeat is late, from 0 to 1. Its extra delay is uniform over `extraS`. */
  slowShare: number
  extraS: readonly [min: number, max: number]
  /** A node is suspected while its last heartbeat is older than this. */
  timeoutS: number
  pollS: number
  nodes: number
}

/** The settings used in the lesson. */
export const LESSON_LAB_SETTINGS: LabSettings = {
  intervalS: 0.2,
  slowShare: 0.2,
  extraS: [0.2, 0.8],
  timeoutS: 0.8,
  pollS: 0.2,
  nodes: 3,
}

/** The minimum and maximum of each setting, inclusive. */
export const LAB_LIMITS = {
  intervalS: [0.01, 10],
  slowShare: [0, 1],
  extraS: [0, 60],
  timeoutS: [0.01, 120],
  pollS: [0.01, 10],
  nodes: [1, 9],
} as const

/** Returns an error message for the first invalid setting, or null if all are valid. */
export function validateLabSettings(settings: LabSettings): string | null {
  for (const name of ['intervalS', 'slowShare', 'timeoutS', 'pollS', 'nodes'] as const) {
    const value = settings[name]
    const [min, max] = LAB_LIMITS[name]
    if (!(value >= min && value <= max)) return `${name} must be from ${min} to ${max}, not ${value}.`
  }
  const [min, max] = settings.extraS
  const [from, to] = LAB_LIMITS.extraS
  if (!(min >= from && max <= to && min <= max))
    return `extraS must be two times from ${from} to ${to}, the lesser first, not ${min} and ${max}.`
  return Number.isInteger(settings.nodes) ? null : `nodes must be a whole number, not ${settings.nodes}.`
}

/**
 * The result for one timeout. `suspectedShare` is the false suspicion rate. `detectionS` is the mean time from a crash
 * to the first poll that suspects the node, counted as 0 if the node was already suspected.
 */
export interface TimeoutMeasurement {
  timeoutS: number
  polls: number
  suspectedPolls: number
  suspectedShare: number
  detectionS: number
}

const MICRO = 1_000_000
const micros = (seconds: number): number => Math.round(seconds * MICRO)
const LATE = hashText('lab late')
const EXTRA = hashText('lab extra')
const PHASE = hashText('lab phase')

/** Returns a function that yields the successive gaps between a node's heartbeats, in whole microseconds. */
export function createGapGenerator(settings: LabSettings, seed: Seed, node: number): () => number {
  const interval = micros(settings.intervalS)
  const min = micros(settings.extraS[0])
  const width = micros(settings.extraS[1]) - min
  const late = Math.round(settings.slowShare * 4_294_967_296)
  let n = 0
  return () => {
    n++
    return drawHashed(seed, LATE, node, n) < late
      ? interval + min + Math.floor((drawHashed(seed, EXTRA, node, n) / 4_294_967_296) * width)
      : interval
  }
}

/** Returns the time of a run's first poll, in microseconds. It is uniform within one poll interval. */
const phaseOf = (settings: LabSettings, seed: Seed): number =>
  Math.floor((drawHashed(seed, PHASE, 0, 0) / 4_294_967_296) * micros(settings.pollS))

/**
 * Simulates `seeds` runs of `seconds` each and returns one point per timeout. All timeouts are evaluated on the same
 * heartbeats, so the false suspicion rate never rises with the timeout. Detection time is averaged exactly over all
 * possible crash times. Takes O(heartbeats × timeouts).
 */
export function measureTimeouts(
  settings: LabSettings,
  timeoutsS: readonly number[],
  seeds: number,
  seconds: number,
  firstSeed: Seed = 1,
): TimeoutMeasurement[] {
  const poll = micros(settings.pollS)
  const duration = micros(seconds)
  const timeouts = timeoutsS.map(micros)
  const suspected = timeouts.map(() => 0)
  const detectionSums = timeouts.map(() => 0)
  let polls = 0
  let totalTime = 0
  for (let seed = firstSeed; seed < firstSeed + seeds; seed++) {
    const phase = phaseOf(settings, seed)
    const pollsTo = (start: number): number => Math.floor((start - phase) / poll)
    for (let node = 0; node < settings.nodes; node++) {
      const next = createGapGenerator(settings, seed, node)
      for (let start = 0; start < duration;) {
        const gap = next()
        const until = start + gap
        const pollsByEnd = pollsTo(until)
        totalTime += gap
        polls += pollsByEnd - pollsTo(start)
        for (let index = 0; index < timeouts.length; index++) {
          const timeout = timeouts[index] ?? 0
          const before = pollsTo(start + timeout)
          if (gap > timeout) suspected[index] = (suspected[index] ?? 0) + pollsByEnd - before
          // A crash at offset a into the gap is detected at the first poll after the timeout, with a delay of max(0,
          // detectedAt - a). Integrate that delay over the gap.
          const detectedAt = phase + (before + 1) * poll - start
          const undetectedSpan = Math.min(gap, detectedAt)
          detectionSums[index] =
            (detectionSums[index] ?? 0) + (detectedAt * undetectedSpan - (undetectedSpan * undetectedSpan) / 2) / MICRO
        }
        start = until
      }
    }
  }
  return timeoutsS.map((timeoutS, index) => ({
    timeoutS,
    polls,
    suspectedPolls: suspected[index] ?? 0,
    suspectedShare: polls === 0 ? 0 : (suspected[index] ?? 0) / polls,
    detectionS: (detectionSums[index] ?? 0) / totalTime,
  }))
}

/**
 * Computes the false suspicion rate analytically. A node is suspected for the part of each gap that exceeds the
 * timeout, so the long-run rate is the mean excess divided by the mean gap (the renewal-reward theorem). The lesson's
 * settings give 1/45.
 */
export function expectedSuspicionRate({ intervalS, slowShare, extraS: [min, max], timeoutS }: LabSettings): number {
  const excess = (gapS: number): number => Math.max(0, gapS - timeoutS)
  const rest = timeoutS - intervalS
  // A late heartbeat's mean excess is the mean of max(0, extra - rest), with the extra delay uniformly distributed.
  const from = Math.min(max, Math.max(min, rest))
  const late = max === min ? excess(intervalS + min) : ((max - rest) ** 2 - (from - rest) ** 2) / (2 * (max - min))
  const mean = intervalS + (slowShare * (min + max)) / 2
  return ((1 - slowShare) * excess(intervalS) + slowShare * Math.max(0, late)) / mean
}

/** The timeline of one node in one run: its heartbeats and the intervals in which it would be suspected. */
export interface HeartbeatTimeline {
  heartbeatsS: number[]
  suspectedS: { fromS: number; toS: number }[]
}

/** Returns each node's timeline for the first `seconds` of a run, for the strip chart. */
export function heartbeatTimelines(settings: LabSettings, seed: Seed, seconds: number): HeartbeatTimeline[] {
  return Array.from({ length: settings.nodes }, (_, node) => {
    const next = createGapGenerator(settings, seed, node)
    const strip: HeartbeatTimeline = { heartbeatsS: [0], suspectedS: [] }
    for (let start = 0; start < seconds;) {
      const until = start + next() / MICRO
      if (until - start > settings.timeoutS && start + settings.timeoutS < seconds)
        strip.suspectedS.push({ fromS: start + settings.timeoutS, toS: Math.min(seconds, until) })
      if (until <= seconds) strip.heartbeatsS.push(until)
      start = until
    }
    return strip
  })
}
