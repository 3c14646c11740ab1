// Brings the screen of the vote on a story to the students. It is read from the stored story and serialised once for
// the whole class, and a connection receives it only when it has changed.

import { logger } from '#platform'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { disclosureOf } from '#shared/classroom/questions/question.ts'
import type { ClassStory } from '#shared/review/story/class-stories.ts'
import { voteScreenOf } from '#shared/review/story/vote-screen.ts'
import { mapValues } from '#shared/util/map-values.ts'
import type { MessagesToClient } from '#shared/wire/messages.ts'
import type { Connection } from '../round/connection.ts'
import type { RoundKey } from '../store/types.ts'

/** A story by language. */
export type TranslatedStory = { readonly [language: string]: ClassStory }

/** Returns the stored story at `index` of a round, or null if there is none. Rejects if the store fails. */
export type StoryReader = (round: RoundKey, index: number) => Promise<TranslatedStory | null>

export interface StoryVoteContext {
  readonly id: string
  readonly record: ClassRecord
  readonly readStory: StoryReader | undefined
}

interface CachedStory {
  round: number
  index: number
  /** Each is the JSON of a `TranslatedVoteScreen`. Absent while the story is read, and if it has no vote. */
  screens?: { question: string; answer: string }
}

export class StoryVote {
  readonly #context: StoryVoteContext
  readonly #onLoaded: () => void
  #cached: CachedStory | null = null
  readonly #sentScreens = new WeakMap<Connection, string | null>()

  /** `onLoaded` is called when the screen of a question that was already open has become available. */
  constructor(context: StoryVoteContext, onLoaded: () => void) {
    this.#context = context
    this.#onLoaded = onLoaded
  }

  /**
   * Reads the story at `index` of the latest round, and resolves to whether it has a screen. After a failure the class
   * votes without one, and the next message to a student tries again.
   */
  async load(index: number): Promise<boolean> {
    const { id: classId, record, readStory } = this.#context
    const cached: CachedStory = { round: record.round, index }
    this.#cached = cached
    try {
      const story = await readStory?.({ classId, round: cached.round }, index)
      if (!story || Object.values(story).some(({ vote }) => vote === null)) return false
      const serialise = (isAnswered: boolean) => JSON.stringify(mapValues(story, one => voteScreenOf(one, isAnswered)))
      cached.screens = { question: serialise(false), answer: serialise(true) }
      return true
    } catch (error) {
      logger.warn({ class: classId, round: cached.round, err: error }, 'Failed to read the story of a vote.')
      if (this.#cached === cached) this.#cached = null
      return false
    }
  }

  /** Returns the part of a student's next `question` message that brings the connection's screen up to date. */
  takeUpdate(connection: Connection): Pick<MessagesToClient['question'], 'voteScreen'> {
    const voteScreen = this.#currentScreen()
    if (voteScreen === (this.#sentScreens.get(connection) ?? null)) return {}
    this.#sentScreens.set(connection, voteScreen)
    return { voteScreen }
  }

  #currentScreen(): string | null {
    const { question, round } = this.#context.record
    if (question?.story === undefined) return null
    const { index } = question.story
    if (this.#cached?.round === round && this.#cached.index === index)
      return this.#cached.screens?.[disclosureOf(question) === 'answer' ? 'answer' : 'question'] ?? null
    // The class was restored during the vote, or the last read failed.
    void this.load(index).then(hasScreen => hasScreen && this.#onLoaded())
    return null
  }
}
