import type { Playing } from '#shared/classroom/class-record.ts'
import type { Readback } from '#shared/classroom/phase.ts'
import { clockText } from '#shared/i18n/format.ts'
import type { Entry } from '#shared/recording/format.ts'
import { journal } from '../../infra/journal.ts'
import { runInSlices } from '../../infra/time-slices.ts'
import { NotStored } from '../../round/class-log.ts'
import type { OwnedClass } from '../../round/recordings.ts'
import type { Round } from '../../round/round.ts'
import { StoreError } from '../../store/types.ts'
import type { ClassContext } from '../context.ts'
import type { Failures } from '../failures.ts'
import type { RoundLifecycle } from '../round-lifecycle.ts'
import type { Scores } from '../scores.ts'
import { bytesOf } from './disk-quota.ts'
import type { MemoryBudget, Tenant } from './memory-budget.ts'
import { endStored, entriesOf, isOfThisVersion, storedHeaders, storedParts } from './stored-round.ts'

/** A round that nobody watches pauses after so long, in wall ms: a wifi that drops for a minute does not stop it. */
export const DESERTED_MS = 90_000
/** A round that is over stays for so long, in wall ms, while cockpits are told the rest of it. */
export const LINGER_MS = 10_000
/** A reading that the disk failed is begun again after so long, in wall ms. */
const RETRY_MS = 1_000
/** An evicted round comes back when there is room for so many times what it took: it is going to grow. */
const HEADROOM = 1.5
/** A parsed entry takes about so many times the bytes of its text. */
const PARSED_PER_STORED = 2

const WHY_PAUSED = {
  restart:
    'The server restarted. Nothing that was confirmed is lost; the round is paused where it was. Press Go on when your students are back.',
  deserted: 'Nobody was here, so the round was paused. Press Go on when your students are back.',
  evicted: 'The server was short of memory, so the round was paused. There is room again: press Go on.',
} as const

interface Reading {
  readonly is: 'reading'
  readonly abort: AbortController
  entriesBytes: number
  /** Null while its entries are read. */
  round: Round | null
}
type State =
  | { readonly is: 'held' }
  /** On disk, and nobody has asked for it; or there is no round. */
  | { readonly is: 'stored' }
  | Reading
  | { readonly is: 'retrying'; readonly atMs: number }
  | { readonly is: 'no-room'; readonly neededBytes: number }
  /** It had no room, and is being ended on disk. */
  | { readonly is: 'ending' }
  | { readonly is: 'unreadable' }

const READBACK: { readonly [Is in State['is']]: Readback } = {
  held: '',
  stored: '',
  reading: 'reading',
  retrying: 'reading',
  'no-room': 'no-room',
  ending: 'no-room',
  unreadable: 'unreadable',
}

interface Needs extends ClassContext, OwnedClass {
  readonly network: string
  readonly failures: Failures
  readonly scores: Scores
  /** Resolves when the log may be appended to. */
  recallLog(): Promise<void>
}

/**
 * Whether the latest round of a class is in memory. There it is only a cache of its recordings: it leaves when it is
 * over, deserted or evicted, and is read back when somebody wants it, just as after a restart.
 */
export class Residency implements Tenant {
  readonly #class: Needs
  readonly #rounds: RoundLifecycle
  readonly #budget: MemoryBudget
  readonly #now: () => number
  #state: State = { is: 'stored' }
  #whyPaused: keyof typeof WHY_PAUSED = 'restart'
  #reading: Promise<void> = Promise.resolve()
  /** When somebody last had a use for the round, in wall ms. */
  #wantedMs = 0

  constructor(context: Needs, rounds: RoundLifecycle, budget: MemoryBudget, now: () => number) {
    this.#class = context
    this.#rounds = rounds
    this.#budget = budget
    this.#now = now
  }

  get readback(): Readback {
    return this.#shown === null ? '' : READBACK[this.#state.is]
  }
  /** Resolves when the reading is over, however it went; null while there is none. */
  get reading(): Promise<void> | null {
    return this.#state.is === 'reading' ? this.#reading : null
  }
  get network(): string {
    return this.#class.network
  }
  get heapBytes(): number {
    const state = this.#state
    if (state.is === 'reading') return state.entriesBytes + (state.round?.heapBytes ?? 0)
    return this.#rounds.isClosing ? 0 : (this.#rounds.current?.heapBytes ?? 0)
  }
  get isInUse(): boolean {
    return !this.#class.connections.isEmpty && !this.#isFinished
  }
  /** In memory, and over. */
  get #isFinished(): boolean {
    return this.#state.is === 'held' && this.#class.record.phase !== 'round'
  }
  /** The round that pages show in this phase. */
  get #shown(): Playing | null {
    const { phase, playing } = this.#class.record
    return phase === 'round' || phase === 'debrief' ? playing : null
  }

  /** A round is in memory, or a new one is about to be. */
  hold(): void {
    this.#wantedMs = this.#now()
    this.#become({ is: 'held' })
  }

  /** Somebody looks at the class. After a round only a cockpit needs more of it than its scores. */
  want(viewer: 'host' | 'student' | 'wall'): void {
    const { record, scores } = this.#class
    if (record.phase !== 'round' && viewer !== 'host' && scores.areKnown) return
    this.#wantedMs = this.#now()
    if (this.#state.is === 'stored') this.#read()
  }

  look(): void {
    const state = this.#state
    const nowMs = this.#now()
    if (this.isInUse || this.#rounds.isClosing) this.#wantedMs = nowMs
    const unwantedMs = nowMs - this.#wantedMs
    if (state.is !== 'held' && this.#shown === null) this.#become({ is: 'stored' })
    else if (unwantedMs >= (this.#isFinished ? LINGER_MS : DESERTED_MS)) this.#putAway({ is: 'stored' }, 'deserted')
    else if (state.is === 'retrying' && nowMs >= state.atMs) this.#read()
    else if (state.is === 'no-room' && unwantedMs < LINGER_MS && state.neededBytes <= this.#budget.freeBytes)
      this.#read()
  }

  evict(): void {
    journal.warn({ class: this.#class.id }, 'Memory is short: a round waits on disk.')
    this.#putAway(
      this.#isFinished ? { is: 'stored' } : { is: 'no-room', neededBytes: this.heapBytes * HEADROOM },
      'evicted',
    )
  }

  /** Why nothing can be done with the round that is being played; null while it is in memory, or there is none. */
  get refusal(): string | null {
    if (this.#class.record.phase !== 'round' || this.readback === '') return null
    return this.readback === 'no-room'
      ? 'The server has no memory for this round now. Wait, or end the round.'
      : 'The round is being read. Try again in a moment.'
  }

  /** Ends the round that is being played and has no room; else says why not. Rejects with `NotStored`. */
  async end(): Promise<string | null> {
    const before = this.#state
    const playing = this.#shown
    if (before.is !== 'no-room' || playing === null) return this.refusal
    this.#become({ is: 'ending' })
    try {
      await endStored(this.#class, playing)
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      return 'The server could not write this down, so it was not done. Try again.'
    } finally {
      this.#become(before)
    }
    this.#rounds.tellEnded()
    return null
  }

  /** The class is not served any more. */
  dispose(): void {
    this.#become({ is: 'stored' })
  }

  #become(next: State): void {
    const before = this.#state
    const { isServed } = this.#class
    if (before.is === 'reading') before.abort.abort()
    this.#state = next
    if (!isServed || next.is === 'stored' || next.is === 'ending' || next.is === 'unreadable') this.#budget.delete(this)
    else this.#budget.add(this)
    if (isServed && READBACK[next.is] !== READBACK[before.is]) this.#class.changed()
  }

  #putAway(next: State, why: keyof typeof WHY_PAUSED): void {
    if (this.#state.is === 'held') this.#whyPaused = why
    this.#rounds.drop()
    this.#become(next)
  }

  #read(): void {
    const playing = this.#shown
    if (playing === null || !this.#class.isServed) return
    const reading: Reading = { is: 'reading', abort: new AbortController(), entriesBytes: 0, round: null }
    this.#become(reading)
    this.#reading = this.#replay(playing, reading)
      .catch((error: unknown) => {
        if (this.#state !== reading || error instanceof StoreError || error instanceof NotStored) throw error
        // Our own mistake, made before and made again: the class goes on without that round.
        journal.error({ class: this.#class.id, err: error }, 'The round of a class cannot be taken up.')
        this.#rounds.drop()
        return this.#giveUp(playing, reading, 'cannot be taken up because of a mistake in Netsplit')
      })
      .catch((error: unknown) => {
        if (this.#state !== reading) return
        journal.warn({ class: this.#class.id, err: error }, 'A round was not read. It is tried again.')
        this.#become({ is: 'retrying', atMs: this.#now() + RETRY_MS })
      })
  }

  async #replay(playing: Playing, reading: Reading): Promise<void> {
    const context = this.#class
    const { signal } = reading.abort
    await context.recallLog()
    await context.log.settled()
    const headers = await storedHeaders(context, playing)
    signal.throwIfAborted()
    if (!headers.every(isOfThisVersion))
      return this.#giveUp(playing, reading, 'was made by another version of Netsplit')
    const logged = headers.map(header => ({ header, entries: [] as Entry[] }))
    for await (const part of storedParts(context, playing)) {
      signal.throwIfAborted()
      for (const record of part) reading.entriesBytes += bytesOf(record) * PARSED_PER_STORED
      for (const [cluster, { entries }] of logged.entries()) entries.push(...entriesOf(part, playing.round, cluster))
    }
    const replays: Iterator<void>[] = []
    const round = (reading.round = this.#rounds.make(playing, logged, steps => replays.push(steps)))
    for (const steps of replays) await runInSlices(steps, signal)
    await runInSlices(context.scores.foldAhead(round), signal)
    signal.throwIfAborted()
    this.#rounds.takeBack(round, logged)
    if (context.record.phase === 'round') context.failures.explain(WHY_PAUSED[this.#whyPaused])
    this.hold()
  }

  /** A round that cannot go on as it was is closed where it stood, and the instructor is told why. */
  async #giveUp(playing: Playing, reading: Reading, why: string): Promise<void> {
    if (this.#class.record.phase === 'round') {
      const endMs = await endStored(this.#class, playing)
      this.#class.connections.tellHost({
        text: `Round ${playing.round} ${why}. It was closed at ${clockText(endMs, 'mm:ss')}; its recording is kept.`,
        kind: 'warning',
      })
      this.#rounds.tellEnded()
    }
    if (this.#state === reading) this.#become({ is: 'unreadable' })
  }
}
