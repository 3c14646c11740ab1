import { foreseen } from '#shared/seat/prediction.ts'
import {
  answerAfter,
  ask,
  closeQuestion,
  dismissQuestion,
  markAnswer,
  voteAgain,
} from '#shared/classroom/asking/questions.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import type { Commanded } from '#shared/classroom/class-record.ts'
import { disclosureOf } from '#shared/classroom/asking/question.ts'
import type { Answer, Answers, Disclosure, Question, RightAnswer } from '#shared/classroom/asking/question.ts'
import type { AskedQuestion, Votes } from '#shared/wire/question.ts'
import { change, changeUnseen } from './commands/apply-change.ts'
import type { ClassContext } from './context.ts'
import type { Kept } from './record-store.ts'
import type { Page } from '../round/page.ts'
import type { Asked, Logged } from '../round/round-log.ts'

/** Instructors see answers come in, at most this often, in wall ms. */
const TALLY_WALL_MS = 500

/** An answer outside of a round that waits for its turn to be written. */
interface Waiting {
  given: { question: number } & Answer
  readonly kept: Promise<Kept>
}
type Viewer = { role: 'host' } | { role: 'wall' } | { role: 'student'; id: string }

/**
 * Freeze and ask: a question on all screens while the world stands still. The question is in the class's record;
 * answers are inputs of the recordings, so that a restart finds them, and the replay shows who foresaw what. Outside
 * of a round they are in the class's record. Bots do not answer.
 */
export class Questions {
  readonly #context: ClassContext
  /** Answers to the question that is asked in a round, by cluster and seat. */
  readonly #answers = new Map<string, Answer>()
  #telling: NodeJS.Timeout | null = null
  /**
   * By student: a later answer takes the place of the one that waits, so that nobody else waits for a hundred of them.
   */
  readonly #waiting = new Map<string, Waiting>()

  constructor(context: ClassContext) {
    this.#context = context
  }

  /** Freezes the round, if one runs, and opens a question. */
  async ask(
    by: Commanded,
    { text, options, right }: Pick<Question, 'text' | 'options' | 'right'>,
  ): Promise<string | null> {
    const context = this.#context
    const { round, record } = context
    const wanted = { text, options, ...(right === undefined ? {} : { right }) }
    const wrong = ask(record, { n: (record.questions ?? 0) + 1, ...wanted })
    if (!wrong.ok) return wrong.reason
    // Unsigned: were it noted as done here, a kill before the question is kept would lose the question.
    if (round !== null && round.running) await round.pause(null)
    const refusal = await change(
      context,
      by,
      before => ask(before, { n: (before.questions ?? 0) + 1, ...wanted }),
      () => {
        this.#answers.clear()
      },
    )
    if (refusal === null) this.tellAll()
    return refusal
  }

  /** Ends the vote, and shows the class so much of it. */
  async close(by: Commanded, shows?: Disclosure): Promise<string | null> {
    return this.#changed(await changeUnseen(this.#context, by, record => closeQuestion(record, shows)))
  }

  /** Calls the second vote. */
  async voteAgain(by: Commanded): Promise<string | null> {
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

  /** Marks the right answer. Students are sent nothing, unless they are shown the answer already. */
  async mark(by: Commanded, right: RightAnswer | null): Promise<string | null> {
    const wasShown = this.#context.record.question?.shows === 'answer'
    const refusal = await changeUnseen(this.#context, by, record => markAnswer(record, right))
    if (wasShown) return this.#changed(refusal)
    this.#tellHosts()
    return refusal
  }

  async dismiss(by: Commanded): Promise<string | null> {
    return this.#changed(await changeUnseen(this.#context, by, dismissQuestion))
  }

  /** Takes the question off, if there is one, since the world goes on. */
  async clear(): Promise<void> {
    if (this.#context.record.question === undefined) return
    const kept = await this.#context.recordStore.change(dismissQuestion)
    if (kept.ok) this.tellAll()
  }

  #changed(refusal: string | null): string | null {
    if (refusal === null) this.tellAll()
    return refusal
  }

  /**
   * A student's answer, which replaces the one before. Null when it is on disk, else a sentence that says why it does
   * not count.
   */
  async answer(
    id: string,
    asked: NonNullable<Asked>,
    given: { question: number | null; option: number; confidence: number },
  ): Promise<string | null> {
    const context = this.#context
    const before = context.log.sent(asked.author, asked.seq)
    if (before !== undefined) return before.then(() => null)
    if (given.question === null) return this.#foresee(id, asked, given)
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
      asked,
    )
    if (context.record.question?.n !== question.n) return null
    this.#answers.set(`${at.cluster}.${at.seat}`, { option: given.option, confidence: given.confidence })
    this.tellStudent(id)
    this.#tellHostsSoon()
    return null
  }

  /** An answer outside of a round: whoever is here gives one, with a seat or without. */
  async #answerAfter(id: string, given: { question: number } & Answer): Promise<string | null> {
    const waiting = this.#waiting.get(id)
    const turn = waiting ?? this.#keep(id, given)
    turn.given = given
    const kept = await turn.kept
    if (!kept.ok) return kept.reason
    this.tellStudent(id)
    this.#tellHostsSoon()
    return null
  }

  #keep(id: string, given: Waiting['given']): Waiting {
    const turn: Waiting = {
      given,
      kept: this.#context.recordStore.change(record => {
        this.#waiting.delete(id)
        const { question, option, confidence } = turn.given
        return answerAfter(record, id, question, { option, confidence })
      }),
    }
    this.#waiting.set(id, turn)
    return turn
  }

  /** What a student foresees of their own crash. It is for the replay alone: nobody is told. */
  async #foresee(
    id: string,
    asked: NonNullable<Asked>,
    given: { option: number; confidence: number },
  ): Promise<string | null> {
    const { round, record } = this.#context
    const at = seatOf(record, id)
    const cluster = round?.clusters[at?.cluster ?? -1]
    if (at === null || round === null || cluster === undefined || cluster.ended)
      return 'You have no seat in this round.'
    const told = round.seatPages.toldAt(at.cluster, at.seat)
    const input = told === null ? null : foreseen(cluster, at.seat, told, given)
    if (input === null) return 'This question is closed.'
    await round.enter([cluster], atMs => ({ ...input, atMs }), asked)
    return null
  }

  /** After a restart: the answers that the log holds. */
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
   * The question as somebody may see it; null when nothing is asked. What others think, and what is right, only
   * instructors see before they show it.
   */
  seenBy(viewer: Viewer): AskedQuestion | null {
    const { record, here } = this.#context
    const { question } = record
    if (question === undefined) return null
    const { n, text, options, open, first, right = null } = question
    const shows = disclosureOf(question)
    const sees = viewer.role === 'host' ? 'answer' : shows
    const at = viewer.role === 'student' ? seatOf(record, viewer.id) : null
    const vote = (answers: Answers): Pick<AskedQuestion, 'tally' | 'own'> => ({
      tally: sees === 'nothing' ? null : votesOf(answers, options),
      own:
        (viewer.role === 'student' ? answers[viewer.id] : undefined) ??
        (at === null ? undefined : answers[`${at.cluster}.${at.seat}`]) ??
        null,
    })
    const given = question.answers ?? Object.fromEntries(this.#answers)
    const answered = Object.keys(given).length
    const { tally, own } = vote(given)
    const present =
      question.answers !== undefined
        ? here.size
        : record.clusters.flatMap(({ seats }) => seats).filter(who => who !== null && here.has(who)).length
    return {
      n,
      text,
      options,
      open,
      shows,
      tally,
      own,
      first: first === undefined ? null : vote(first),
      right: sees === 'answer' ? right : null,
      // Answers of those who left count too.
      asked: Math.max(present, answered),
      answered: viewer.role === 'student' && open ? (own === null ? 0 : 1) : answered,
    }
  }

  tellAll(): void {
    this.#tellHosts()
    for (const id of this.#context.connections.students.keys()) this.tellStudent(id)
  }

  tellHost(page: Page): void {
    page.send('question', { question: this.seenBy({ role: 'host' }) })
  }

  /** A student came in, who may answer too. */
  enter(id: string): void {
    this.tellStudent(id)
    this.#tellHostsSoon()
  }

  tellStudent(id: string): void {
    this.#context.connections.students.get(id)?.send('question', { question: this.seenBy({ role: 'student', id }) })
  }

  #tellHosts(): void {
    this.#context.connections.toHosts('question', { question: this.seenBy({ role: 'host' }) })
  }

  #tellHostsSoon(): void {
    this.#telling ??= setTimeout(() => {
      this.#telling = null
      this.#tellHosts()
    }, TALLY_WALL_MS)
  }

  /** Lets go of the timer. */
  dispose(): void {
    if (this.#telling !== null) clearTimeout(this.#telling)
    this.#telling = null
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
