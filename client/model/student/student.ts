import { batch, signal } from '@preact/signals'
import type { ReadonlySignal, Signal } from '@preact/signals'
import { language } from '#language'
import type { TranslatedVoteScreen, VoteScreen } from '#shared/review/story/vote-screen.ts'
import type { PressVerdict } from '#shared/seat/visibility.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ClusterChallenge } from '#shared/wire/challenge.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { texts } from '#text/play'
import { describeNotice } from '../../api/server-errors.ts'
import { getMissionIfLoaded } from '../../loader/missions.ts'
import { StudentRound } from './student-round.ts'
import type { ActionOutcome, Handlers, RoundMessage } from './student-round.ts'

/** Everything that a student's page has received. */
export interface StudentModel extends Pick<StudentRound, 'notify' | 'setSpeed'> {
  /** The latest round that a message has named, or an empty one with the number 0. It is read from a signal. */
  readonly round: StudentRound
  /** The instructor's announcement, until it is dismissed. */
  readonly announcement: Signal<string | null>
  readonly question: ReadonlySignal<QuestionView | null>
  /** What the projector shows while the class votes on a story. */
  readonly voteScreen: ReadonlySignal<VoteScreen | null>
  /** The own cluster's part in the latest challenge. It stays when the slide goes. */
  readonly challenge: ReadonlySignal<ClusterChallenge | null>
  readonly studentId: ReadonlySignal<string | null>
  /** Increases whenever the student's homework, submissions or grades may have changed. */
  readonly workVersion: ReadonlySignal<number>
  /** Handlers for server messages. */
  readonly handlers: Handlers<RoundMessage | 'welcome' | 'self' | 'notice' | 'question' | 'challenge' | 'workChanged'>
}

/** Returns the screen in the page's language. */
function parseVoteScreen(json: string | null): VoteScreen | null {
  // The cast is safe because the server wrote the JSON.
  return json === null ? null : ((JSON.parse(json) as TranslatedVoteScreen)[language] ?? null)
}

/**
 * Creates the student's model, which is built from server messages. `now` returns page time in ms. `onGap` is called
 * when a step cannot be applied, so that the page can resync. `onWelcome` receives the seat token, and
 * `onActionOutcome` the results of the student's actions. `missionOf` returns null for an unknown mission.
 * Countdowns follow `now`, and animations `animationNow`.
 */
export function createStudentModel(
  now: () => number,
  onGap: () => void,
  onWelcome: (token: string, isListed: boolean) => void,
  onActionOutcome: (outcome: ActionOutcome, verdict?: PressVerdict) => void,
  missionOf: (id: string) => Mission | null = getMissionIfLoaded,
  animationNow = now,
): StudentModel {
  const callbacks = { now, animationNow, onGap, onActionOutcome }
  const round = signal(new StudentRound(0, '', callbacks))
  const workVersion = signal(0)
  const studentId = signal<string | null>(null)
  const announcement = signal<string | null>(null)
  const question = signal<QuestionView | null>(null)
  const voteScreen = signal<VoteScreen | null>(null)
  const challenge = signal<ClusterChallenge | null>(null)
  let speed = 0

  const notify: StudentModel['notify'] = (text, kind) => round.peek().notify(text, kind)

  /** Returns the round that a message names. Another round, or another node in the same one, replaces the current. */
  function enterRound(named: { round: number; mission: string; self?: { id: string } }): StudentRound {
    const current = round.peek()
    const isSameNode = named.self === undefined || named.self.id === current.seat.peek()?.self.id
    if (current.number === named.round && current.missionId === named.mission && isSameNode) return current
    const next = new StudentRound(named.round, named.mission, callbacks)
    next.setSpeed(speed)
    round.value = next
    return next
  }

  const handlers: StudentModel['handlers'] = {
    welcome(message) {
      // The page may have missed a change while it was disconnected.
      if (studentId.value !== null) workVersion.value++
      studentId.value = message.student
      // The server resends a question that is still open.
      question.value = null
      voteScreen.value = null
      onWelcome(message.token, message.isListed === true)
    },
    notice(message) {
      if ('text' in message) announcement.value = message.text
      else void describeNotice(message.reason).then(text => notify(text, message.kind))
    },
    question: message =>
      batch(() => {
        question.value = message.question
        if (message.voteScreen !== undefined) voteScreen.value = parseVoteScreen(message.voteScreen)
      }),
    challenge: message => void (challenge.value = message),
    workChanged: () => void workVersion.value++,
    self: snapshot =>
      batch(() => {
        const entered = enterRound(snapshot)
        const mission = missionOf(entered.missionId)
        if (mission === null) notify(texts.unknownMission, 'warning')
        else entered.applySnapshot(mission, snapshot)
      }),
    recordings: message => batch(() => enterRound(message).handlers.recordings(message)),
    step: message => round.peek().handlers.step(message),
    frozen: message => round.peek().handlers.frozen(message),
    crashed: message => round.peek().handlers.crashed(message),
    result: message => round.peek().handlers.result(message),
  }

  return {
    get round() {
      return round.value
    },
    studentId,
    workVersion,
    announcement,
    question,
    voteScreen,
    challenge,
    handlers,
    notify,
    setSpeed(next) {
      speed = next
      round.peek().setSpeed(next)
    },
  }
}
