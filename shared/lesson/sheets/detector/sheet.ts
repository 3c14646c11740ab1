import { texts } from '#text/lesson/sheets/detector'
import type { DetectorText } from '#text/lesson/sheets/detector'
import { hasContent } from '../prose.ts'
import { atLeastCriterion } from '../worksheet.ts'
import type { Worksheet, StudentRound } from '../worksheet.ts'
import {
  isReachable,
  disconnectedStates,
  namedStates,
  mentionsDuration,
  findTrustAndSuspicion,
  completeArrows,
} from './state-machine.ts'
import {
  EMPTY_ARROW,
  STATE_COUNT_RANGE,
  answersSchema,
  prefillSchema,
  HEARTBEATS_MAX,
  TIMELINE_CHANGES_MAX,
} from './schema.ts'
import type { Answers, Prefill, StateTimeline, LinkState, PeerState } from './schema.ts'
import { blocksLink } from '../../../faults/effects.ts'
import type { HeartbeatTypes } from '../../../missions/heartbeat/state.ts'
import {
  createDetectorStates,
  isSuspected,
  trackAction,
  trackCrash,
  trackDelivery,
} from '../../../missions/heartbeat/tracking.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { LinkEffect } from '../../../sim/model/fault.ts'
import type { NodeId, SimMs } from '../../../sim/model/types.ts'
import { watchLinks } from '../link-watch.ts'

/** Returns 0 if there is no path from trust to suspicion, 1 if there is one, and 2 if there is also a path back. */
function countSuspicionPaths(machine: Answers): number {
  const ends = findTrustAndSuspicion(machine)
  if (ends === null || !isReachable(machine, ends.trust, ends.suspicion)) return 0
  return isReachable(machine, ends.suspicion, ends.trust) ? 2 : 1
}

/** Length of the excerpt. In a longer one, heartbeats would be drawn too close together. */
const WINDOW_MS = 150_000
/** The excerpt starts this long before a state change. */
const LEAD_IN_MS = 20_000

/** Appends a state if it differs from the last one. Drops a state that lasted no time. */
function recordState<State>(timeline: StateTimeline<State>, atMs: SimMs, state: State): void {
  if (timeline.at(-1)?.atMs === atMs) timeline.pop()
  if (timeline.at(-1)?.state !== state) timeline.push({ atMs, state })
}

function linkStateOf(effects: readonly LinkEffect[]): LinkState {
  const blocking = effects.filter(blocksLink)
  if (blocking.length > 0) return blocking.every(({ hold }) => hold === true) ? 'held' : 'cut'
  if (effects.some(({ lossPpm, burst, corruptionPpm }) => (lossPpm ?? burst ?? corruptionPpm) !== undefined))
    return 'loses'
  return effects.some(
    ({ latency, rate, reorder, adversarial }) => (latency ?? rate ?? reorder ?? adversarial) !== undefined,
  )
    ? 'delays'
    : 'open'
}

/** Builds the timelines of the whole round for one peer. */
function buildTimelines({ facts, node, header }: StudentRound, peer: NodeId): Prefill {
  const detectors = createDetectorStates()
  const links = watchLinks(header.nodes)
  const states = new Map<NodeId, PeerState>()
  const whole: Prefill = { node, peer, fromMs: 0, toMs: 0, heartbeatTimesMs: [], belief: [], truth: [], link: [] }
  recordState(whole.belief, 0, 'trusted')
  recordState(whole.truth, 0, 'runs')
  recordState(whole.link, 0, 'open')
  // This worksheet is filled in only from rounds of `heartbeat`.
  for (const fact of facts as readonly Fact<HeartbeatTypes>[]) {
    whole.toMs = fact.atMs
    if (links.onFact(fact)) recordState(whole.link, fact.atMs, linkStateOf(links.effects(peer, node)))
    if (fact.node !== node && fact.node !== peer) continue
    if (fact.kind === 'crashed' || fact.kind === 'paused') states.set(fact.node, fact.kind)
    if (fact.kind === 'restarted' || fact.kind === 'resumed') states.delete(fact.node)
    if (fact.kind === 'crashed') trackCrash(detectors, fact)
    if (fact.kind === 'acted') trackAction(detectors, fact)
    if (fact.kind === 'delivered') trackDelivery(detectors, fact)
    const isHeartbeat = fact.kind === 'delivered' && fact.from === peer && fact.body.kind === 'heartbeat'
    if (isHeartbeat && whole.heartbeatTimesMs.at(-1) !== fact.atMs) whole.heartbeatTimesMs.push(fact.atMs)
    const belief = isSuspected(detectors, node, peer) ? 'suspected' : 'trusted'
    recordState(whole.belief, fact.atMs, states.has(node) ? 'away' : belief)
    recordState(whole.truth, fact.atMs, states.get(peer) ?? 'runs')
  }
  return whole
}

/** Returns the window that starts at `fromMs`. It ends early if it would hold too many changes or heartbeats. */
function sliceWindow(whole: Prefill, fromMs: SimMs): Prefill {
  const after = (times: readonly SimMs[], count: number): SimMs => times.filter(ms => ms > fromMs)[count] ?? Infinity
  const changeTimes = [whole.belief, whole.truth, whole.link].map(timeline => timeline.map(({ atMs }) => atMs))
  const toMs = Math.min(
    whole.toMs,
    fromMs + WINDOW_MS,
    after(whole.heartbeatTimesMs, HEARTBEATS_MAX),
    ...changeTimes.map(times => after(times, TIMELINE_CHANGES_MAX - 1)),
  )
  const clip = <State>(timeline: StateTimeline<State>): StateTimeline<State> =>
    timeline
      .filter(({ atMs }, index) => atMs < toMs && (timeline[index + 1]?.atMs ?? Infinity) > fromMs)
      .map(({ atMs, state }) => ({ atMs: Math.max(atMs, fromMs), state }))
  return {
    ...whole,
    fromMs,
    toMs,
    heartbeatTimesMs: whole.heartbeatTimesMs.filter(ms => ms > fromMs && ms < toMs),
    belief: clip(whole.belief),
    truth: clip(whole.truth),
    link: clip(whole.link),
  }
}

/** Rates how instructive a window is: distinct causes of silence count most, then changes of belief. */
function interestOf({ belief, truth, link }: Prefill): number {
  const reasons = new Set([...truth, ...link].map(({ state }) => state))
  const silences = (['crashed', 'paused', 'cut', 'held'] as const).filter(reason => reasons.has(reason)).length
  const changes = belief.filter(
    ({ state }, index) => state === 'suspected' || belief[index - 1]?.state === 'suspected',
  ).length
  return 3 * silences + 2 * Math.min(changes, 4)
}

/**
 * Selects the most instructive peer and window in a round of `heartbeat`. Returns null if no peer was ever suspected or
 * silent.
 */
function selectBeliefWindow(round: StudentRound): Prefill | null {
  const windows = round.header.nodes
    .filter(peer => peer !== round.node)
    .map(peer => buildTimelines(round, peer))
    .flatMap(whole =>
      [...whole.belief, ...whole.truth, ...whole.link].map(({ atMs }) =>
        sliceWindow(whole, Math.max(0, Math.min(atMs - LEAD_IN_MS, whole.toMs - WINDOW_MS))),
      ),
    )
  return (
    windows.filter(candidate => interestOf(candidate) > 0).toSorted((a, b) => interestOf(b) - interestOf(a))[0] ?? null
  )
}

/** Worksheet: draw the state machine of a failure detector. */
export const detectorWorksheet: Worksheet<Prefill, Answers, DetectorText> = {
  id: 'detector',
  prefillSchema,
  answersSchema,
  examplePrefill: {
    node: 'C',
    peer: 'A',
    fromMs: 0,
    toMs: 150_000,
    heartbeatTimesMs: [3, 9, 14, 21, 57, 62, 69, 75, 81, 87, 129, 135, 140, 147].map(seconds => seconds * 1_000),
    belief: [
      { atMs: 0, state: 'trusted' },
      { atMs: 39_000, state: 'suspected' },
      { atMs: 57_000, state: 'trusted' },
      { atMs: 105_000, state: 'suspected' },
      { atMs: 129_000, state: 'trusted' },
    ],
    truth: [
      { atMs: 0, state: 'runs' },
      { atMs: 89_000, state: 'crashed' },
      { atMs: 126_000, state: 'runs' },
    ],
    link: [
      { atMs: 0, state: 'open' },
      { atMs: 23_000, state: 'cut' },
      { atMs: 53_000, state: 'open' },
    ],
  },
  prefill: selectBeliefWindow,
  blank: () => ({
    states: Array.from({ length: STATE_COUNT_RANGE.max }, () => ''),
    arrows: Array.from({ length: STATE_COUNT_RANGE.min }, () => ({ ...EMPTY_ARROW })),
  }),
  evaluate(_prefill, machine) {
    const arrows = completeArrows(machine)
    const states = namedStates(machine).length
    const reasons = arrows.filter(({ when }) => hasContent(when)).length
    return [
      atLeastCriterion('ways', countSuspicionPaths(machine), 2, 'minimum'),
      atLeastCriterion('states', states, STATE_COUNT_RANGE.min, 'target'),
      atLeastCriterion('loose', states - disconnectedStates(machine).length, Math.max(1, states), 'target'),
      atLeastCriterion('reasons', reasons, Math.max(1, arrows.length), 'target'),
      atLeastCriterion('time', Number(arrows.some(({ when }) => mentionsDuration(when))), 1, 'target'),
    ]
  },
  text: texts,
  exampleAnswers: ({ states, arrows }) => ({
    states: [...states, '', ''],
    arrows: [
      { from: 0, to: 1, when: arrows.suspect },
      { from: 1, to: 0, when: arrows.trust },
      { from: 1, to: 2, when: arrows.replace },
      { from: 2, to: 3, when: arrows.rejoin },
      { from: 3, to: 0, when: arrows.caughtUp },
    ],
  }),
}
