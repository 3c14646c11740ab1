import type { QualitySummary, Score } from '#shared/analysis/public-figures.ts'
import { signal } from '@preact/signals'
import { applyPatch } from 'fast-json-patch'
import type { Mission } from '#shared/sim/model/scenario.ts'
import type { ClockMs, Self } from '#shared/sim/model/types.ts'
import { missionNow } from '../../localized/missions.ts'
import { describeRefusal } from '../../localized/refusals.ts'
import type { PageState } from '#shared/recording/seat-replay.ts'
import type { VisibleFact } from '#shared/seat/visibility.ts'
import type { MetricsUpdate } from '#shared/wire/messages.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import type { StudentSurveyView } from '#shared/wire/survey.ts'
import type { SelfSnapshot } from '#shared/seat/messages.ts'
import { texts } from '../../texts/play.ts'
import { makeFlights } from './flights.ts'
import type { Crash, Did, Outcome, StudentNotice, Seat, Student } from './known.ts'
import { nodeClock } from './node-clock.ts'
import { translateServerText } from '../../texts/said.ts'

export const OUTCOMES_MAX = 6
const OPERATIONS_MAX = 64
const ANSWER_LABELS_MAX = 64

/**
 * Creates the student's model, which is built from server messages. `now` returns page time in ms. `onGap` is called
 * when a step cannot be applied, so that the page can resync. `onWelcome` receives the seat token, and
 * `onActionOutcome` the results of the student's actions. `missionOf` returns null for an unknown mission.
 */
export function makeStudent(
  now: () => number,
  onGap: () => void,
  onWelcome: (token: string) => void,
  onDid: (did: Did) => void,
  missionOf: (id: string) => Mission | null = missionNow,
): Student {
  const seat = signal<Seat | null>(null)
  const outcomes = signal<readonly Outcome[]>([])
  const frozen = signal(false)
  const crash = signal<Crash | null>(null)
  const recording = signal<{ round: number; mission: string; name: string; id: string } | null>(null)
  const notice = signal<StudentNotice | null>(null)
  const studentId = signal<string | null>(null)
  const announcement = signal<{ key: number; text: string } | null>(null)
  const question = signal<QuestionView | null>(null)
  const survey = signal<StudentSurveyView | null>(null)
  const score = signal<Score | null>(null)
  const metrics = signal<MetricsUpdate['values'] | null>(null)
  const chart = signal<MetricsUpdate['chart']>(undefined)
  const recentMetrics = signal<MetricsUpdate['recent'] | null>(null)
  const quality = signal<QualitySummary | null>(null)
  const clock = nodeClock()
  /** Measures how long the node has been paused. */
  const stopwatch = nodeClock()
  const woke = signal<Student['woke']['value']>(null)
  const operations = new Map<number, string>()
  const answered = new Map<number, string>()
  const flights = makeFlights()
  let count = 0
  let frozenAtMs = 0
  let speed = 0

  const shownMs = (): number => (frozen.value ? frozenAtMs : now())
  const notify = (text: string, kind: StudentNotice['kind']): void => {
    notice.value = { key: ++count, text, kind }
  }

  const setPace = (): void => {
    clock.pace(frozen.value || crash.value !== null ? 0 : speed, now())
    stopwatch.pace(speed, now())
  }

  const freeze = (on: boolean, forMs = 0): void => {
    if (on === frozen.value) return
    if (on) frozenAtMs = now()
    stopwatch.reset(0)
    stopwatch.sync(forMs, now())
    frozen.value = on
    setPace()
  }

  function end(how: Outcome['how'], request: number, text: string, clockMs: ClockMs): void {
    outcomes.value = [
      { key: ++count, how, command: operations.get(request) ?? texts.aRequest, text, clockMs },
      ...outcomes.value,
    ].slice(0, OUTCOMES_MAX)
  }

  /** Applies a visible fact. Only live facts are animated and announced, not the history in a snapshot. */
  function take(here: Seat, one: VisibleFact, live: boolean): void {
    switch (one.kind) {
      case 'requested': {
        const { command } = here.mission.describeRequest(here.self, {
          n: one.request,
          operation: one.operation,
          atMs: one.atMs,
          deadlineAtMs: one.atMs,
        })
        return setBounded(operations, one.request, command, OPERATIONS_MAX)
      }
      case 'acted': {
        if (live && one.rule === null) onDid(one.action)
        const label = here.mission.actions[one.action.kind]?.label(here.self)
        return one.rule === null && one.action.letter !== undefined && label !== undefined
          ? setBounded(answered, one.action.letter, label, ANSWER_LABELS_MAX)
          : undefined
      }
      case 'sent':
      case 'delivered':
        return live ? flights.add(here, one, now()) : undefined
      case 'replied':
        return end('replied', one.request, here.mission.describeReply(one.reply), one.atMs)
      case 'redirected':
        return end('redirected', one.request, texts.redirectedTo(one.to), one.atMs)
      case 'expired':
        return end('expired', one.request, texts.ranOut, one.atMs)
      case 'refused':
        if (!live) return
        onDid('refused')
        return notify(describeRefusal(one.reason, here.mission), 'warning')
      case 'resumed':
        if (!live) return
        woke.value = { atMs: now(), pausedMs: one.pausedMs }
        return notify(texts.asleep.woke(here.self.id, one.pausedMs), 'info')
      case 'restarted':
        return live ? notify(texts.restarted, 'info') : undefined
      case 'stored':
      case 'timer':
      case 'crashed':
        return
    }
  }

  function anew(snapshot: SelfSnapshot, selfAt: PageState['selfAt'] = new Map()): void {
    const mission = missionOf(snapshot.mission)
    if (mission === null) return notify(texts.unknownMission, 'warning')
    const known = seat.value
    if (known === null || known.round !== snapshot.round || known.self.id !== snapshot.self.id) {
      clock.reset(0)
      recording.value = null
      score.value = metrics.value = recentMetrics.value = quality.value = null
      chart.value = undefined
    }
    operations.clear()
    answered.clear()
    flights.clear()
    outcomes.value = []
    onDid(snapshot.pause === undefined ? 'nothing left' : { waiting: snapshot.pause.queuedActions })
    const here: Seat = { round: snapshot.round, mission, level: snapshot.level, self: snapshot.self }
    for (const one of snapshot.visibleFacts) take({ ...here, self: selfAt.get(one) ?? here.self }, one, false)
    for (const one of snapshot.self.requests)
      if (!operations.has(one.n)) operations.set(one.n, mission.describeRequest(snapshot.self, one).command)
    if (crash.value !== null && snapshot.crashed === null && known?.round === snapshot.round)
      notify(texts.restarted, 'info')
    crash.value = snapshot.crashed === null ? null : { backInMs: snapshot.crashed.restartInMs, receivedAtMs: now() }
    frozen.value = false
    woke.value = null
    freeze(snapshot.frozen, snapshot.pause?.forMs)
    clock.sync(snapshot.self.clockMs, now())
    setPace()
    seat.value = here
  }

  const hear: Student['hear'] = {
    welcome(message) {
      studentId.value = message.student
      // The server resends a question that is still open.
      question.value = null
      onWelcome(message.token)
    },
    self(snapshot) {
      clock.reset(0)
      anew(snapshot)
    },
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
      freeze(false)
      const here = { ...before, self }
      clock.sync(message.clockMs, now())
      for (const one of message.visibleFacts) take(here, one, true)
      if (message.visibleFacts.some(one => one.kind === 'restarted')) crash.value = null
      setPace()
      seat.value = here
    },
    frozen: message => freeze(message.frozen),
    crashed(message) {
      crash.value = { backInMs: message.restartInMs, receivedAtMs: now() }
      flights.clear()
      onDid('nothing left')
      freeze(false)
      setPace()
    },
    recordings(message) {
      const own = message.recordings[0]
      recording.value =
        own === undefined ? null : { round: message.round, mission: message.mission, name: own.name, id: own.id }
    },
    notice(message) {
      if (message.from === 'instructor') announcement.value = { key: ++count, text: translateServerText(message.text) }
      else notify(translateServerText(message.text), message.kind)
    },
    question: message => {
      question.value = message.question
    },
    survey: message => {
      survey.value = message.survey
    },
    score: message => {
      score.value = message
    },
    quality: message => {
      quality.value = message
    },
    figures: message => {
      metrics.value = message.values
      // A paused node's screen shows nothing new.
      if (frozen.value) return
      recentMetrics.value = message.recent
      chart.value = message.chart
    },
  }

  return {
    seat,
    outcomes,
    answered,
    frozen,
    woke,
    crash,
    recording,
    notice,
    announcement,
    question,
    survey,
    score,
    metrics,
    recentMetrics,
    chart,
    quality,
    studentId,
    hear,
    notify,
    shownMs,
    replayed({ snapshot, selfAt, clockMinMs }) {
      clock.reset(clockMinMs)
      anew(snapshot, selfAt)
    },
    pace(next) {
      speed = next
      setPace()
    },
    clockMs: () => clock.at(shownMs()),
    asleepMs: () => (frozen.value ? stopwatch.at(now()) : null),
    flights: () => flights.at(shownMs()),
  }
}

/** Sets an entry, and evicts the oldest if there are more than `max`. */
function setBounded(map: Map<number, string>, key: number, value: string, max: number): void {
  map.set(key, value)
  const oldest = map.keys().next()
  if (map.size > max && oldest.done !== true) map.delete(oldest.value)
}
