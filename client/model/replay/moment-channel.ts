// Brings a moment of a replay together with a vote, between the tabs of one browser. A projected replay offers its
// moment to the instructor views, and an instructor view tells the projector views which moment a vote is about. The
// server knows only an ordinary question, so it has no recording's id to pass on.
//
// An asked moment is never withdrawn: it shows only while its vote is on. So the tabs need not agree on who projects,
// and any of them can be reloaded or opened twice.

import { signal } from '@preact/signals'
import type { QuestionCue } from '#shared/classroom/lesson/plan.ts'
import type { Disclosure } from '#shared/classroom/questions/question.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { openTabChannel } from '../../navigation/tab-channel.ts'
import type { ProjectedRecording } from './projection.ts'

/** A round, and the fragment of the replay's address that names a moment in it. */
export interface RecordedMoment {
  recording: ProjectedRecording
  fragment: string
}

/** The moment of a projected replay, and the question that its card asks. */
interface OfferedMoment extends RecordedMoment {
  question: QuestionCue
}

interface AskedMoment {
  /** A lesson's recording takes seconds to load, during which the projector must know that a picture is coming. */
  recording: ProjectedRecording | 'loading' | 'unavailable'
  fragment: string
  classCode: string
  /** See `firstVoteOf`. */
  vote: number
  /** The disclosure of the vote at which the answer is uncovered. */
  uncoveredAt: Disclosure
}

type MomentMessage =
  /** `senderId` tells the replays apart. Null withdraws the offer. */
  | { kind: 'offer'; senderId: number; moment: OfferedMoment | null }
  | { kind: 'ask'; moment: AskedMoment }
  /** A tab has opened, and asks for what it has missed. */
  | { kind: 'roll-call' }

/** Returns the number of a question's first vote, which a second vote does not change. */
export const firstVoteOf = ({ n, firstVote }: QuestionView): number => (firstVote === null ? n : n - 1)

export class MomentChannel {
  /** The moment that a replay in another tab projects. */
  readonly offered = signal<OfferedMoment | null>(null)

  readonly #asked = signal<AskedMoment | null>(null)
  readonly #senderId = Math.random()
  readonly #channel = openTabChannel<MomentMessage>('moments', message => this.#receive(message))
  #ownOffer: OfferedMoment | null = null
  #offeredBy: number | null = null

  constructor() {
    this.#channel?.post({ kind: 'roll-call' })
  }

  offer(moment: OfferedMoment | null): void {
    if (moment === null && this.#ownOffer === null) return
    this.#ownOffer = moment
    this.#channel?.post({ kind: 'offer', senderId: this.#senderId, moment })
  }

  ask(moment: AskedMoment): void {
    this.#learn(moment)
    this.#channel?.post({ kind: 'ask', moment })
  }

  /** Returns the moment that a class's question is about, if any. */
  momentOf(classCode: string, question: QuestionView): AskedMoment | null {
    const asked = this.#asked.value
    return asked?.classCode === classCode && asked.vote === firstVoteOf(question) ? asked : null
  }

  /** A picture stays while another instructor view, or a reloaded one, loads the same vote's recording. */
  #learn(moment: AskedMoment): void {
    const known = this.#asked.peek()
    const isSameVote = known?.classCode === moment.classCode && known.vote === moment.vote
    if (isSameVote && typeof known.recording === 'object' && typeof moment.recording === 'string') return
    this.#asked.value = moment
  }

  #receive(message: MomentMessage): void {
    if (message.kind === 'ask') this.#learn(message.moment)
    else if (message.kind === 'roll-call') {
      const asked = this.#asked.peek()
      if (asked !== null) this.ask(asked)
      this.offer(this.#ownOffer)
    } else if (message.moment !== null || message.senderId === this.#offeredBy) {
      this.#offeredBy = message.senderId
      this.offered.value = message.moment
    }
  }
}

/** This tab's end of the channel. */
export const momentChannel = new MomentChannel()
