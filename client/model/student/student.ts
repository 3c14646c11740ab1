import { batch, computed, signal } from '@preact/signals'
import type { PageState } from '#shared/recording/seat-replay.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { texts } from '#text/play'
import { describeNotice } from '../../link/server-errors.ts'
import { getMissionIfLoaded } from '../../localized/missions.ts'
import { createStudentRound } from './student-round.ts'
import type { ActionOutcome, StudentModel, StudentRound } from './student-types.ts'

/**
 * Creates the student's model, which is built from server messages. `now` returns page time in ms. `onGap` is called
 * when a step cannot be applied, so that the page can resync. `onWelcome` receives the seat token, and
 * `onActionOutcome` the results of the student's actions. `missionOf` returns null for an unknown mission.
 */
export function createStudentModel(
  now: () => number,
  onGap: () => void,
  onWelcome: (token: string, isListed: boolean) => void,
  onActionOutcome: (outcome: ActionOutcome) => void,
  missionOf: (id: string) => Mission | null = getMissionIfLoaded,
): StudentModel {
  const callbacks = { now, onGap, onActionOutcome }
  const round = signal(createStudentRound({ number: 0, missionId: '', ...callbacks }))
  const workVersion = signal(0)
  const studentId = signal<string | null>(null)
  const announcement = signal<{ key: number; text: string } | null>(null)
  const question = signal<QuestionView | null>(null)
  let announcementCount = 0
  let speed = 0

  const notify: StudentModel['notify'] = (text, kind) => round.peek().notify(text, kind)

  /** Returns the round that a message names. Another round, or another node in the same one, replaces the current. */
  function enterRound(named: { round: number; mission: string; self?: { id: string } }): StudentRound {
    const current = round.peek()
    const isSameNode = named.self === undefined || named.self.id === current.seat.peek()?.self.id
    if (current.number === named.round && current.missionId === named.mission && isSameNode) return current
    const next = createStudentRound({ number: named.round, missionId: named.mission, ...callbacks })
    next.setSpeed(speed)
    round.value = next
    return next
  }

  const showMoment = (moment: PageState): void =>
    batch(() => {
      const entered = enterRound(moment.snapshot)
      const mission = missionOf(entered.missionId)
      if (mission === null) notify(texts.unknownMission, 'warning')
      else entered.applySnapshot(mission, moment)
    })

  const handlers: StudentModel['handlers'] = {
    welcome(message) {
      // The page may have missed a change while it was disconnected.
      if (studentId.value !== null) workVersion.value++
      studentId.value = message.student
      // The server resends a question that is still open.
      question.value = null
      onWelcome(message.token, message.isListed === true)
    },
    notice(message) {
      if ('text' in message) announcement.value = { key: ++announcementCount, text: message.text }
      else void describeNotice(message.reason).then(text => notify(text, message.kind))
    },
    question: message => {
      question.value = message.question
    },
    workChanged: () => void workVersion.value++,
    self: snapshot => showMoment({ snapshot, selfAt: new Map(), clockMinMs: 0 }),
    recordings: message => batch(() => enterRound(message).handlers.recordings(message)),
    step: message => round.peek().handlers.step(message),
    frozen: message => round.peek().handlers.frozen(message),
    crashed: message => round.peek().handlers.crashed(message),
    result: message => round.peek().handlers.result(message),
    metrics: message => round.peek().handlers.metrics(message),
  }

  return {
    round,
    studentId,
    workVersion,
    announcement,
    question,
    handlers,
    notify,
    showMoment,
    setSpeed(next) {
      speed = next
      round.peek().setSpeed(next)
    },
    seat: computed(() => round.value.seat.value),
    outcomes: computed(() => round.value.outcomes.value),
    tally: computed(() => round.value.tally.value),
    isPaused: computed(() => round.value.isPaused.value),
    lastResume: computed(() => round.value.lastResume.value),
    crash: computed(() => round.value.crash.value),
    recording: computed(() => round.value.recording.value),
    notice: computed(() => round.value.notice.value),
    result: computed(() => round.value.result.value),
    recentMetrics: computed(() => round.value.recentMetrics.value),
    standing: computed(() => round.value.standing.value),
    chart: computed(() => round.value.chart.value),
    get answerLabels() {
      return round.value.answerLabels
    },
    displayTimeMs: () => round.value.displayTimeMs(),
    clockMs: () => round.value.clockMs(),
    pausedForMs: () => round.value.pausedForMs(),
    packets: () => round.value.packets(),
  }
}
