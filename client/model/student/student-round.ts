import { describeRefusal } from '#shared/describe/refusals.ts'
import type { RoundResult } from '#shared/sim/model/results.ts'
import { signal } from '@preact/signals'
import { applyPatch } from 'fast-json-patch'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ClockMs, Self } from '#shared/sim/model/types.ts'
import type { PageState } from '#shared/recording/seat-replay.ts'
import { addToTally, EMPTY_TALLY } from '#shared/seat/client-tally.ts'
import type { VisibleFact } from '#shared/seat/visibility.ts'
import type { MetricsUpdate } from '#shared/analysis/recent-metrics.ts'
import { texts } from '#text/play'
import { createPacketAnimations } from './packet-animations.ts'
import type {
  CrashState,
  ActionOutcome,
  RequestOutcome,
  StudentNotice,
  SeatState,
  StudentRound,
} from './student-types.ts'

/**
 * A node's local clock as shown to its student. It is synchronised at every step and extrapolated in between. It never
 * runs backwards within a round, even if a step arrives late.
 */
export interface NodeClock {
  /** Records the clock value that the node reported. */
  sync(clockMs: ClockMs, pageMs: number): void
  /** Sets the speed from now on; 0 stops the clock. */
  setSpeed(speed: number, pageMs: number): void
  /** Lets the clock go back, to no less than `minMs`, for a new round or a seek. */
  reset(minMs: ClockMs): void
  at(pageMs: number): ClockMs
}

export function createNodeClock(): NodeClock {
  let syncedMs = 0
  let syncedAtPageMs = 0
  let speed = 0
  let displayedMs = 0
  const extrapolate = (pageMs: number): ClockMs => syncedMs + Math.max(0, pageMs - syncedAtPageMs) * speed
  return {
    sync(clockMs, pageMs) {
      syncedMs = clockMs
      syncedAtPageMs = pageMs
    },
    setSpeed(next, pageMs) {
      syncedMs = extrapolate(pageMs)
      syncedAtPageMs = pageMs
      speed = next
    },
    reset(minMs) {
      displayedMs = minMs
    },
    at(pageMs) {
      displayedMs = Math.max(displayedMs, Math.round(extrapolate(pageMs)))
      return displayedMs
    },
  }
}

export const REQUEST_OUTCOMES_MAX = 6
const OPERATIONS_MAX = 64
const ANSWER_LABELS_MAX = 64

interface RoundOptions extends Pick<StudentRound, 'number' | 'missionId'> {
  now: () => number
  onGap: () => void
  onActionOutcome: (outcome: ActionOutcome) => void
}

/** Creates the empty state of a round. See `createStudentModel` for the callbacks. */
export function createStudentRound({ number, missionId, now, onGap, onActionOutcome }: RoundOptions): StudentRound {
  const seat = signal<SeatState | null>(null)
  const outcomes = signal<readonly RequestOutcome[]>([])
  const tally = signal(EMPTY_TALLY)
  const isPaused = signal(false)
  const crash = signal<CrashState | null>(null)
  const recording = signal<{ name: string; id: string } | null>(null)
  const notice = signal<StudentNotice | null>(null)
  const result = signal<RoundResult | null>(null)
  const chart = signal<MetricsUpdate['chart']>(undefined)
  const recentMetrics = signal<MetricsUpdate['recent'] | null>(null)
  const standing = signal<Pick<MetricsUpdate, 'violations' | 'challenge'> | null>(null)
  const clock = createNodeClock()
  /** Measures how long the node has been paused. */
  const stopwatch = createNodeClock()
  const lastResume = signal<StudentRound['lastResume']['value']>(null)
  const operations = new Map<number, string>()
  const answerLabels = new Map<number, string>()
  const packets = createPacketAnimations()
  let count = 0
  let pausedAtMs = 0
  let speed = 0

  const displayTimeMs = (): number => (isPaused.value ? pausedAtMs : now())
  const notify = (text: string, kind: StudentNotice['kind']): void => {
    notice.value = { key: ++count, text, kind }
  }

  const updateClockSpeeds = (): void => {
    clock.setSpeed(isPaused.value || crash.value !== null ? 0 : speed, now())
    stopwatch.setSpeed(speed, now())
  }

  const setPaused = (shouldPause: boolean, forMs = 0): void => {
    if (shouldPause === isPaused.value) return
    if (shouldPause) pausedAtMs = now()
    stopwatch.reset(0)
    stopwatch.sync(forMs, now())
    isPaused.value = shouldPause
    updateClockSpeeds()
  }

  function recordOutcome(kind: RequestOutcome['kind'], request: number, text: string, clockMs: ClockMs): void {
    outcomes.value = [
      { key: ++count, kind, command: operations.get(request) ?? texts.aRequest, text, clockMs },
      ...outcomes.value,
    ].slice(0, REQUEST_OUTCOMES_MAX)
  }

  /** Applies a visible fact. Only live facts are animated and announced, not the history in a snapshot. */
  function applyFact(current: SeatState, item: VisibleFact, isLive: boolean): void {
    if (isLive) tally.value = addToTally(current.mission, tally.value, item)
    switch (item.kind) {
      case 'requested': {
        const command = current.mission.view.describeRequest(current.self, {
          n: item.request,
          operation: item.operation,
          atMs: item.atMs,
          deadlineAtMs: item.atMs,
        })
        return setBounded(operations, item.request, command, OPERATIONS_MAX)
      }
      case 'acted': {
        if (isLive && item.rule === null) onActionOutcome(item.action)
        const label = current.mission.protocol.actions[item.action.kind]?.label(current.self)
        return item.rule === null && item.action.message !== undefined && label !== undefined
          ? setBounded(answerLabels, item.action.message, label, ANSWER_LABELS_MAX)
          : undefined
      }
      case 'sent':
      case 'delivered':
        return isLive ? packets.add(current, item, now()) : undefined
      case 'replied':
        return recordOutcome('replied', item.request, current.mission.view.describeReply(item.reply), item.atMs)
      case 'redirected':
        return recordOutcome('redirected', item.request, texts.redirectedTo({ node: item.to }), item.atMs)
      case 'expired':
        return recordOutcome('expired', item.request, texts.ranOut, item.atMs)
      case 'refused':
        if (!isLive) return
        onActionOutcome('refused')
        return notify(describeRefusal(item.reason, current.mission), 'warning')
      case 'resumed':
        if (!isLive) return
        lastResume.value = { atMs: now(), pausedMs: item.pausedMs }
        return notify(texts.asleep.woke({ node: current.self.id, pausedMs: item.pausedMs }), 'info')
      case 'restarted':
        return isLive ? notify(texts.restarted, 'info') : undefined
      case 'stored':
      case 'timer':
      case 'crashed':
        return
    }
  }

  function applySnapshot(mission: Mission, { snapshot, selfAt, clockMinMs }: PageState): void {
    clock.reset(seat.peek() === null ? 0 : clockMinMs)
    operations.clear()
    answerLabels.clear()
    packets.clear()
    outcomes.value = []
    tally.value = snapshot.tally
    onActionOutcome(snapshot.pause === undefined ? 'nothing left' : { waiting: snapshot.pause.queuedActions })
    const current: SeatState = {
      round: snapshot.round,
      mission,
      level: snapshot.level,
      stage: snapshot.stage,
      self: snapshot.self,
    }
    for (const item of snapshot.visibleFacts)
      applyFact({ ...current, self: selfAt.get(item) ?? current.self }, item, false)
    for (const item of snapshot.self.requests)
      if (!operations.has(item.n)) operations.set(item.n, mission.view.describeRequest(snapshot.self, item))
    if (crash.value !== null && snapshot.crashed === null) notify(texts.restarted, 'info')
    crash.value = snapshot.crashed === null ? null : { backInMs: snapshot.crashed.restartInMs, receivedAtMs: now() }
    isPaused.value = false
    lastResume.value = null
    setPaused(snapshot.frozen, snapshot.pause?.forMs)
    clock.sync(snapshot.self.clockMs, now())
    updateClockSpeeds()
    seat.value = current
  }

  const handlers: StudentRound['handlers'] = {
    step(message) {
      const before = seat.value
      if (before === null) return onGap()
      let self: Self
      // Do not mutate the old `self`: a render may be using it.
      try {
        self = applyPatch(before.self, message.patch, true, false).newDocument
      } catch {
        return onGap()
      }
      setPaused(false)
      const current = { ...before, self }
      clock.sync(message.clockMs, now())
      for (const item of message.visibleFacts) applyFact(current, item, true)
      if (message.visibleFacts.some(item => item.kind === 'restarted')) crash.value = null
      updateClockSpeeds()
      seat.value = current
    },
    frozen: message => setPaused(message.frozen),
    crashed(message) {
      crash.value = { backInMs: message.restartInMs, receivedAtMs: now() }
      packets.clear()
      onActionOutcome('nothing left')
      setPaused(false)
      updateClockSpeeds()
    },
    recordings(message) {
      const own = message.recordings[0]
      recording.value = own === undefined ? null : { name: own.name, id: own.id }
    },
    result: message => {
      result.value = message
    },
    metrics: message => {
      // A paused node's screen shows nothing new.
      if (isPaused.value) return
      recentMetrics.value = message.recent
      chart.value = message.chart
      standing.value = message
    },
  }

  return {
    number,
    missionId,
    seat,
    outcomes,
    tally,
    answerLabels,
    isPaused,
    lastResume,
    crash,
    recording,
    notice,
    result,
    recentMetrics,
    standing,
    chart,
    handlers,
    notify,
    displayTimeMs,
    applySnapshot,
    setSpeed(next) {
      speed = next
      updateClockSpeeds()
    },
    clockMs: () => clock.at(displayTimeMs()),
    pausedForMs: () => (isPaused.value ? stopwatch.at(now()) : null),
    packets: () => packets.at(displayTimeMs()),
  }
}

/** Sets an entry, and evicts the oldest if there are more than `max`. */
function setBounded(map: Map<number, string>, key: number, value: string, max: number): void {
  map.set(key, value)
  const oldest = map.keys().next()
  if (map.size > max && oldest.done !== true) map.delete(oldest.value)
}
