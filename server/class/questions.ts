import { meanConfidence } from '#shared/classroom/questions/confidence.ts'
import { isInTrial } from '#shared/classroom/trial-student.ts'
import { pastVotesOf } from '#shared/classroom/questions/past-votes.ts'
import {
  answerWithoutSeat,
  openQuestion,
  closeQuestion,
  dismissQuestion,
  setCorrectAnswer,
  voteAgain,
} from '#shared/classroom/questions/questions.ts'
import { seatingOf, studentOfStint } from '#shared/classroom/seatings.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import type { ClassChange, ClassRecord, CommandOrigin, RecordUpdate } from '#shared/classroom/class-record.ts'
import { disclosureOf } from '#shared/classroom/questions/question.ts'
import type { Answer, Answers, Disclosure, Question, CorrectAnswer } from '#shared/classroom/questions/question.ts'
import type { QuestionView, Votes } from '#shared/wire/question.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import { questionWithoutNotes, withoutNotes } from '#shared/lesson/markup/notes.ts'
import { inputsOf } from '#shared/recording/format.ts'
import { applyChange, applyChangeSilently } from './commands/apply-change.ts'
import type { ClassContext } from './context.ts'
import { StoryVote } from './story-vote.ts'
import type { StoryVoteContext } from './story-vote.ts'
import { NotStoredError } from '../round/class-log.ts'
import type { Connection } from '../round/connection.ts'
import type { IdempotencyKey, ClusterLog } from '../round/class-log.ts'

/** Minimum interval between tally updates to instructors, in wall-clock ms. */
const TALLY_WALL_MS = 500

/** The answer of a student who is not playing, queued for writing to the class record. */
interface QueuedAnswer {
  response: { question: number } & Answer
  readonly result: Promise<ClassChange>
}
type Viewer = { role: 'instructor' } | { role: 'projector' } | { role: 'student'; id: string }

/**
 * Multiple-choice questions that the instructor puts to the whole class, pausing the round if one is running. The
 * question is stored in the class record. During a round, answers are inputs in the recordings, so they survive a
 * restart and the replay can show each student's prediction. Outside a round, and for students who wait for a node,
 * they are stored in the class record. Bots do not answer.
 */
export class Questions {
  readonly #context: ClassContext
  readonly #storyVote: StoryVote
  /** The answers from the seats of a round to the vote `n`, by student id. */
  #fromSeats = { n: 0, answers: new Map<string, Answer>() }
  #tallyTimer: NodeJS.Timeout | null = null
  /**
   * Queued answers by student id. A later answer replaces the queued one, so that one student cannot flood the write
   * queue.
   */
  readonly #queuedAnswers = new Map<string, QueuedAnswer>()

  constructor(context: ClassContext & StoryVoteContext) {
    this.#context = context
    this.#storyVote = new StoryVote(context, () => this.sendToAll())
  }

  /** Pauses the round, if it is running, and opens a question. */
  async ask(
    commandId: CommandOrigin,
    { text, options, right, story }: Pick<Question, 'text' | 'options' | 'right' | 'story'>,
  ): Promise<ServerError | null> {
    const context = this.#context
    const { round, record } = context
    const fields = { text, options, ...(right && { right }), ...(story && { story }) }
    const validation = openQuestion(record, { n: (record.questions ?? 0) + 1, ...fields })
    if (!validation.ok) return validation.reason
    // The pause must not carry the command's sequence number. Otherwise a crash before the question is persisted would
    // leave the command recorded as done and lose the question.
    if (round !== null && (round.running || round.isWaitingForStudents)) await round.pause(null)
    if (story !== undefined) await this.#storyVote.load(story.index)
    return this.open(commandId, before => openQuestion(before, { n: (before.questions ?? 0) + 1, ...fields }))
  }

  /** Applies a change that opens a question, and sends the question to all pages. */
  async open(commandId: CommandOrigin, update: RecordUpdate): Promise<ServerError | null> {
    return this.#broadcastUnlessRefused(await applyChange(this.#context, commandId, update))
  }

  /** Closes the vote. `nextDisclosure` sets how much of the result the class sees. */
  async close(commandId: CommandOrigin, nextDisclosure?: Disclosure): Promise<ServerError | null> {
    return this.#change(commandId, record => closeQuestion(record, nextDisclosure))
  }

  /** Reopens the question for a second vote. */
  async voteAgain(commandId: CommandOrigin): Promise<ServerError | null> {
    return this.#change(commandId, record => voteAgain(record, this.#answersTo(record.question)))
  }

  /** Sets the right answer. Students receive an update only if the answer is already disclosed to them. */
  async setRightAnswer(commandId: CommandOrigin, right: CorrectAnswer | null): Promise<ServerError | null> {
    const wasDisclosed = this.#context.record.question?.shows === 'answer'
    const refusal = await applyChangeSilently(this.#context, commandId, record => setCorrectAnswer(record, right))
    if (wasDisclosed) return this.#broadcastUnlessRefused(refusal)
    this.#sendToInstructors()
    return refusal
  }

  async dismiss(commandId: CommandOrigin): Promise<ServerError | null> {
    const refusal = await this.#change(commandId, dismissQuestion)
    // Without its question, the class may be between lessons again.
    if (refusal === null) this.#context.changed()
    return refusal
  }

  async #change(commandId: CommandOrigin, update: RecordUpdate): Promise<ServerError | null> {
    return this.#broadcastUnlessRefused(await applyChangeSilently(this.#context, commandId, update))
  }

  /** Dismisses the current question, if any. Called before the round resumes. Rejects with `NotStoredError`. */
  async clear(): Promise<void> {
    if (this.#context.record.question === undefined) return
    const result = await this.#context.recordStore.change(dismissQuestion)
    if (!result.ok) throw new NotStoredError(result.reason)
    this.sendToAll()
  }

  #broadcastUnlessRefused(refusal: ServerError | null): ServerError | null {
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
    response: Answer & { question: number },
  ): Promise<ServerError | null> {
    const context = this.#context
    const before = context.log.priorAppend(requestId.author, requestId.seq)
    if (before !== undefined) return before.then(() => null)
    const { question, phase } = context.record
    const place = seatOf(context.record, id)
    // A student who answered while waiting, and has got a seat since, must not count twice.
    if (phase !== 'round' || place === null || question?.answers?.[id] !== undefined)
      return this.#answerWithoutSeat(id, response)
    const cluster = context.round?.clusters[place.cluster]
    if (question === undefined || question.n !== response.question || !question.open) return { code: 'question-closed' }
    const answer = question.options[response.option]
    if (context.round === null || cluster === undefined || cluster.ended) return { code: 'not-seated' }
    if (answer === undefined) return { code: 'answer-not-found' }
    await context.round.submit(
      [cluster],
      atMs => ({
        kind: 'prediction',
        atMs,
        seat: place.seat,
        n: question.n,
        // Students can download the recording.
        question: withoutNotes(question.text),
        answer: withoutNotes(answer),
        confidence: response.confidence,
      }),
      requestId,
    )
    if (context.record.question?.n !== question.n) return null
    this.#addFromSeat(question.n, id, {
      option: response.option,
      confidence: response.confidence,
    })
    this.sendToStudent(id)
    return null
  }

  #addFromSeat(n: number, student: string, answer: Answer): void {
    if (this.#fromSeats.n !== n) this.#fromSeats = { n, answers: new Map() }
    this.#fromSeats.answers.set(student, answer)
  }

  /** Returns all answers to a question's latest vote. */
  #answersTo(question: Question | undefined): Answers {
    const { n, answers } = this.#fromSeats
    return { ...(n === question?.n && Object.fromEntries(answers)), ...question?.answers }
  }

  /**
   * Adds the question's result to a record that is about to be written. Answers from seats cause no such write, so a
   * question that the change removes is counted once more.
   */
  withResult(changed: ClassRecord): ClassRecord {
    const { record, recordStore } = this.#context
    const asked = changed.question?.n === record.question?.n ? changed : record
    if (asked.question === undefined || isInTrial(changed, this.#context.connectedIds)) return changed
    const question = {
      ...asked.question,
      ...questionWithoutNotes(asked.question),
      answers: this.#answersTo(asked.question),
    }
    const pastVotes = pastVotesOf(asked, question, recordStore.wallMs())
    return pastVotes === undefined ? changed : { ...changed, pastVotes }
  }

  /** Stores an answer in the class record. */
  async #answerWithoutSeat(id: string, response: { question: number } & Answer): Promise<ServerError | null> {
    const queuedAnswers = this.#queuedAnswers.get(id)
    const queued = queuedAnswers ?? this.#enqueueAnswer(id, response)
    queued.response = response
    const result = await queued.result
    if (!result.ok) return result.reason
    this.sendToStudent(id)
    return null
  }

  #enqueueAnswer(id: string, response: QueuedAnswer['response']): QueuedAnswer {
    const queued: QueuedAnswer = {
      response,
      result: this.#context.recordStore.changeInBatch('vote', record => {
        this.#queuedAnswers.delete(id)
        const { question, option, confidence } = queued.response
        return answerWithoutSeat(record, id, question, { option, confidence })
      }),
    }
    this.#queuedAnswers.set(id, queued)
    return queued
  }

  /** Restores the answers to the current question from the log when a round is reloaded. */
  restoreAnswers(logged: readonly ClusterLog[]): void {
    this.#fromSeats.answers.clear()
    const { record } = this.#context
    const { question } = record
    if (question === undefined) return
    const seating = seatingOf(record, record.round)
    const { options } = questionWithoutNotes(question)
    for (const [cluster, { entries }] of logged.entries()) {
      const handovers = new Map<number, number>()
      for (const input of inputsOf({ entries })) {
        if (input.kind === 'seat' && input.handover !== undefined) handovers.set(input.seat, input.handover)
        if (input.kind !== 'prediction' || input.n !== question.n) continue
        const { seat, answer, confidence } = input
        const stint = { cluster, seat, handover: handovers.get(seat) ?? null }
        // The answer of a removed student still counts.
        this.#addFromSeat(question.n, studentOfStint(seating, stint) ?? JSON.stringify(stint), {
          option: options.indexOf(withoutNotes(answer)),
          confidence,
        })
      }
    }
  }

  /**
   * Returns the current question as `viewer` may see it, or null if there is none. Only instructors see its notes, and
   * the tally and the right answer before they are disclosed.
   */
  viewFor(viewer: Viewer): QuestionView | null {
    return this.#countVotes()(viewer)
  }

  /** Counts the votes once, and returns a function that gives the view of any viewer. */
  #countVotes(): (viewer: Viewer) => QuestionView | null {
    const { record, connections } = this.#context
    const { question } = record
    if (question === undefined) return () => null
    const { n, open, first, puzzle, story } = question
    const forClass = questionWithoutNotes(question)
    const nextDisclosure = disclosureOf(question)
    const current = this.#answersTo(question)
    const answered = Object.keys(current).length
    const tallies = { current: votesOf(current, question.options), first: votesOf(first ?? {}, question.options) }
    return viewer => {
      const { text, options, right = null } = viewer.role === 'instructor' ? question : forClass
      const disclosure = viewer.role === 'instructor' ? 'answer' : nextDisclosure
      const vote = (answers: Answers, votes: Votes): Pick<QuestionView, 'tally' | 'ownAnswer'> => ({
        tally: disclosure === 'nothing' ? null : votes,
        ownAnswer: (viewer.role === 'student' ? answers[viewer.id] : undefined) ?? null,
      })
      const { tally, ownAnswer } = vote(current, tallies.current)
      return {
        n,
        text,
        options,
        ...(puzzle && { puzzle }),
        ...(story && { story: story.index }),
        open,
        disclosure: nextDisclosure,
        tally,
        ownAnswer,
        firstVote: first === undefined ? null : vote(first, tallies.first),
        correctAnswer: disclosure === 'answer' ? right : null,
        // Includes students who answered and then disconnected.
        participantCount: Math.max(connections.students.size, answered),
        answerCount: viewer.role === 'student' && open ? (ownAnswer === null ? 0 : 1) : answered,
      }
    }
  }

  sendToAll(): void {
    this.#sendToInstructors()
    const viewFor = this.#countVotes()
    for (const [id, connection] of this.#context.connections.students)
      this.#sendView(connection, viewFor({ role: 'student', id }))
  }

  #sendView(student: Connection, question: QuestionView | null): void {
    student.send('question', { question, ...this.#storyVote.takeUpdate(student) })
  }

  sendToInstructor(connection: Connection): void {
    connection.send('question', { question: this.viewFor({ role: 'instructor' }) })
  }

  /** Sends the question to a student who has joined or answered, and updates the instructors' counts. */
  sendToStudent(id: string): void {
    const connection = this.#context.connections.students.get(id)
    if (connection !== undefined) this.#sendView(connection, this.viewFor({ role: 'student', id }))
    this.scheduleTallyUpdate()
  }

  #sendToInstructors(): void {
    this.#context.connections.sendToInstructors('question', { question: this.viewFor({ role: 'instructor' }) })
  }

  /** Sends the tally to instructors soon, merged with other updates. */
  scheduleTallyUpdate(): void {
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
  const responses = Object.values(answers)
  return options.map((_, option) => {
    const confidences = responses.filter(item => item.option === option).map(item => item.confidence)
    return { count: confidences.length, confidence: meanConfidence(confidences) }
  })
}
