import { toCrashPredictionInput } from '#shared/seat/prediction.ts'
import {
  answerOutsideRound,
  openQuestion,
  closeQuestion,
  dismissQuestion,
  setCorrectAnswer,
  voteAgain,
} from '#shared/classroom/asking/questions.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import type { CommandOrigin } from '#shared/classroom/class-record.ts'
import { disclosureOf } from '#shared/classroom/asking/question.ts'
import type { Answer, Answers, Disclosure, Question, CorrectAnswer } from '#shared/classroom/asking/question.ts'
import type { QuestionView, Votes } from '#shared/wire/question.ts'
import { change, changeUnseen } from './commands/apply-change.ts'
import type { ClassContext } from './context.ts'
import type { ChangeResult } from './record-store.ts'
import type { Page } from '../round/page.ts'
import type { IdempotencyKey, Logged } from '../round/round-log.ts'

/** Minimum interval between tally updates to instructors, in wall-clock ms. */
const TALLY_WALL_MS = 500

/** An answer given outside a round, queued for writing to the class record. */
interface Waiting {
  given: { question: number } & Answer
  readonly result: Promise<ChangeResult>
}
type Viewer = { role: 'host' } | { role: 'wall' } | { role: 'student'; id: string }

/**
 * Multiple-choice questions that the instructor puts to the whole class, pausing the round if one is running. The
 * question is stored in the class record. During a round, answers are inputs in the recordings, so they survive a
 * restart and the replay can show each student's prediction. Outside a round they are stored in the class record. Bots
 * do not answer.
 */
export class Questions {
  readonly #context: ClassContext
  /** Answers to the current in-round question, keyed by `cluster.seat`. */
  readonly #answers = new Map<string, Answer>()
  #tallyTimer: NodeJS.Timeout | null = null
  /**
   * Queued answers by student id. A later answer replaces the queued one, so that one student cannot flood the write
   * queue.
   */
  readonly #waiting = new Map<string, Waiting>()

  constructor(context: ClassContext) {
    this.#context = context
  }

  /** Pauses the round, if it is running, and opens a question. */
  async ask(
    by: CommandOrigin,
    { text, options, right }: Pick<Question, 'text' | 'options' | 'right'>,
  ): Promise<string | null> {
    const context = this.#context
    const { round, record } = context
    const wanted = { text, options, ...(right === undefined ? {} : { right }) }
    const wrong = openQuestion(record, { n: (record.questions ?? 0) + 1, ...wanted })
    if (!wrong.ok) return wrong.reason
    // The pause must not carry the command's sequence number. Otherwise a crash before the question is persisted would
    // leave the command recorded as done and lose the question.
    if (round !== null && round.running) await round.pause(null)
    const refusal = await change(
      context,
      by,
      before => openQuestion(before, { n: (before.questions ?? 0) + 1, ...wanted }),
      () => {
        this.#answers.clear()
      },
    )
    if (refusal === null) this.sendToAll()
    return refusal
  }

  /** Closes the vote. `shows` sets how much of the result the class sees. */
  async close(by: CommandOrigin, shows?: Disclosure): Promise<string | null> {
    return this.#changed(await changeUnseen(this.#context, by, record => closeQuestion(record, shows)))
  }

  /** Reopens the question for a second vote. */
  async voteAgain(by: CommandOrigin): Promise<string | null> {
    const refusal = await changeUnseen(
      this.#context,
      by,
      record => voteAgain(record, Object.fromEntries(this.#answers)),
      () => {
        this.#answers.clear()
      },
    )
    return this.#changed(refusal)
  }

  /** Sets the right answer. Students receive an update only if the answer is already disclosed to them. */
  async mark(by: CommandOrigin, right: CorrectAnswer | null): Promise<string | null> {
    const wasShown = this.#context.record.question?.shows === 'answer'
    const refusal = await changeUnseen(this.#context, by, record => setCorrectAnswer(record, right))
    if (wasShown) return this.#changed(refusal)
    this.#sendToInstructors()
    return refusal
  }

  async dismiss(by: CommandOrigin): Promise<string | null> {
    return this.#changed(await changeUnseen(this.#context, by, dismissQuestion))
  }

  /** Dismisses the current question, if any. Called before the round resumes. */
  async clear(): Promise<void> {
    if (this.#context.record.question === undefined) return
    const result = await this.#context.recordStore.change(dismissQuestion)
    if (result.ok) this.sendToAll()
  }

  #changed(refusal: string | null): string | null {
    if (refusal === null) this.sendToAll()
    return refusal
  }

  /**
   * Records a student's answer, replacing any earlier one. Resolves to null once persisted, or to the reason for
   * refusal.
   */
  async answer(
    id: string,
    requestId: NonNullable<IdempotencyKey>,
    given: { question: number | null; option: number; confidence: number },
  ): Promise<string | null> {
    const context = this.#context
    const before = context.log.sent(requestId.author, requestId.seq)
    if (before !== undefined) return before.then(() => null)
    if (given.question === null) return this.#foresee(id, requestId, given)
    if (context.record.question?.answers !== undefined)
      return this.#answerAfter(id, { ...given, question: given.question })
    const { question } = context.record
    const at = seatOf(context.record, id)
    const cluster = context.round?.clusters[at?.cluster ?? -1]
    if (question === undefined || question.n !== given.question || !question.open) return 'This question is closed.'
    const answer = question.options[given.option]
    if (at === null || context.round === null || cluster === undefined || cluster.ended)
      return 'You have no seat in this round.'
    if (answer === undefined) return 'There is no such answer.'
    await context.round.enter(
      [cluster],
      atMs => ({
        kind: 'prediction',
        atMs,
        seat: at.seat,
        n: question.n,
        question: question.text,
        answer,
        confidence: given.confidence,
      }),
      requestId,
    )
    if (context.record.question?.n !== question.n) return null
    this.#answers.set(`${at.cluster}.${at.seat}`, { option: given.option, confidence: given.confidence })
    this.sendToStudent(id)
    this.#scheduleTallyUpdate()
    return null
  }

  /** Records an answer outside a round, where a student needs no seat to answer. */
  async #answerAfter(id: string, given: { question: number } & Answer): Promise<string | null> {
    const waiting = this.#waiting.get(id)
    const turn = waiting ?? this.#enqueueAnswer(id, given)
    turn.given = given
    const result = await turn.result
    if (!result.ok) return result.reason
    this.sendToStudent(id)
    this.#scheduleTallyUpdate()
    return null
  }

  #enqueueAnswer(id: string, given: Waiting['given']): Waiting {
    const turn: Waiting = {
      given,
      result: this.#context.recordStore.change(record => {
        this.#waiting.delete(id)
        const { question, option, confidence } = turn.given
        return answerOutsideRound(record, id, question, { option, confidence })
      }),
    }
    this.#waiting.set(id, turn)
    return turn
  }

  /**
   * Records a student's prediction about their own node's crash. It appears only in the replay; no page is notified.
   */
  async #foresee(
    id: string,
    requestId: NonNullable<IdempotencyKey>,
    given: { option: number; confidence: number },
  ): Promise<string | null> {
    const { round, record } = this.#context
    const at = seatOf(record, id)
    const cluster = round?.clusters[at?.cluster ?? -1]
    if (at === null || round === null || cluster === undefined || cluster.ended)
      return 'You have no seat in this round.'
    const nodeState = round.seatPages.lastSentState(at.cluster, at.seat)
    const input = nodeState === null ? null : toCrashPredictionInput(cluster, at.seat, nodeState, given)
    if (input === null) return 'This question is closed.'
    await round.enter([cluster], atMs => ({ ...input, atMs }), requestId)
    return null
  }

  /** Restores the answers to the current question from the log when a round is reloaded. */
  recall(logged: readonly Logged[]): void {
    this.#answers.clear()
    const { question } = this.#context.record
    if (question === undefined) return
    for (const [cluster, { entries }] of logged.entries()) {
      for (const entry of entries) {
        if (entry.t !== 'input' || entry.input.kind !== 'prediction' || entry.input.n !== question.n) continue
        const { seat, answer, confidence } = entry.input
        this.#answers.set(`${cluster}.${seat}`, { option: question.options.indexOf(answer), confidence })
      }
    }
  }

  /**
   * Returns the current question as `viewer` may see it, or null if there is none. Only instructors see the tally and
   * the right answer before they are disclosed.
   */
  seenBy(viewer: Viewer): QuestionView | null {
    const { record, here } = this.#context
    const { question } = record
    if (question === undefined) return null
    const { n, text, options, open, first, right = null } = question
    const shows = disclosureOf(question)
    const sees = viewer.role === 'host' ? 'answer' : shows
    const at = viewer.role === 'student' ? seatOf(record, viewer.id) : null
    const vote = (answers: Answers): Pick<QuestionView, 'tally' | 'ownAnswer'> => ({
      tally: sees === 'nothing' ? null : votesOf(answers, options),
      ownAnswer:
        (viewer.role === 'student' ? answers[viewer.id] : undefined) ??
        (at === null ? undefined : answers[`${at.cluster}.${at.seat}`]) ??
        null,
    })
    const given = question.answers ?? Object.fromEntries(this.#answers)
    const answered = Object.keys(given).length
    const { tally, ownAnswer: own } = vote(given)
    const present =
      question.answers !== undefined
        ? here.size
        : record.clusters.flatMap(({ seats }) => seats).filter(who => who !== null && here.has(who)).length
    return {
      n,
      text,
      options,
      open,
      disclosure: shows,
      tally,
      ownAnswer: own,
      firstVote: first === undefined ? null : vote(first),
      correctAnswer: sees === 'answer' ? right : null,
      // Includes students who answered and then disconnected.
      participantCount: Math.max(present, answered),
      answerCount: viewer.role === 'student' && open ? (own === null ? 0 : 1) : answered,
    }
  }

  sendToAll(): void {
    this.#sendToInstructors()
    for (const id of this.#context.connections.students.keys()) this.sendToStudent(id)
  }

  sendToInstructor(page: Page): void {
    page.send('question', { question: this.seenBy({ role: 'host' }) })
  }

  /** Sends the question to a student who has joined, and updates the instructors' counts. */
  enter(id: string): void {
    this.sendToStudent(id)
    this.#scheduleTallyUpdate()
  }

  sendToStudent(id: string): void {
    this.#context.connections.students.get(id)?.send('question', { question: this.seenBy({ role: 'student', id }) })
  }

  #sendToInstructors(): void {
    this.#context.connections.sendToInstructors('question', { question: this.seenBy({ role: 'host' }) })
  }

  #scheduleTallyUpdate(): void {
    this.#tallyTimer ??= setTimeout(() => {
      this.#tallyTimer = null
      this.#sendToInstructors()
    }, TALLY_WALL_MS)
  }

  /** Cancels the pending tally update. */
  dispose(): void {
    if (this.#tallyTimer !== null) clearTimeout(this.#tallyTimer)
    this.#tallyTimer = null
  }
}

function votesOf(answers: Answers, options: readonly string[]): Votes {
  const given = Object.values(answers)
  return options.map((_, option) => {
    const sure = given.filter(one => one.option === option).map(one => one.confidence)
    return {
      count: sure.length,
      confidence: sure.length === 0 ? null : Math.round(sure.reduce((sum, one) => sum + one, 0) / sure.length),
    }
  })
}
