import { batch, computed, signal } from '@preact/signals'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { Json } from '#shared/sim/model/types.ts'
import type { OwnHead, OwnPiece, Written } from '#shared/wire/work.ts'
import type { Asked } from '../../link/api/http.ts'
import type { PieceWriter } from '../../link/api/work.ts'
import type { DraftSlot } from '../../link/storage/drafts.ts'
import { draftIn, fingerprint, UNANSWERED_MAX, workIn } from './draft.ts'
import type { Draft } from './draft.ts'

/** What is typed goes to the server so often, and what did not arrive is sent again so often, in ms. */
export const SAVE_EVERY_MS = 2_000
export const RETRY_EVERY_MS = 5_000

/** One piece of work on a class's server. */
export interface Remote {
  ask(): Promise<Asked<OwnPiece>>
  writerFrom(revision: number): PieceWriter
}

/** Where all that was typed is now. `saving`: on its way. `nowhere`: only in this page. */
export type Kept = 'untouched' | 'saving' | 'server' | 'browser' | 'nowhere'

/**
 * Keeps one worksheet as it is typed: in the browser at once, on the server soon after, and then there alone. Where two
 * places have written, nothing is overwritten until the student has chosen.
 */
export class SheetKeeper {
  readonly work
  /** What the server knows of the piece; null without a class. */
  readonly head = signal<OwnHead | null>(null)
  /** What was written elsewhere meanwhile. Until `choose`, nothing is sent. */
  readonly rival = signal<SheetWork | null>(null)
  /** Why the last write did not arrive; null when it did. */
  readonly trouble = signal<string | null>(null)
  readonly handIn = signal<'idle' | 'on-its-way' | 'failed'>('idle')
  /** Whether there is something that the server has not. */
  readonly isAhead = signal(false)
  /** Whether the browser has that. */
  readonly isInBrowser = signal(false)
  readonly kept = computed((): Kept => {
    if (!this.isAhead.value) return (this.head.value?.revision ?? 0) > 0 ? 'server' : 'untouched'
    if (this.remote !== null && this.trouble.value === null && this.rival.value === null) return 'saving'
    return this.isInBrowser.value ? 'browser' : 'nowhere'
  })

  private readonly slot: DraftSlot
  private readonly remote: Remote | null
  private base = 0
  private unanswered: string[] = []
  private writer: PieceWriter | null = null
  private timer: ReturnType<typeof setTimeout> | undefined
  /** Talks with the server go one after the other. */
  private turn: Promise<unknown> = Promise.resolve()

  /** `fresh` stands there where nothing was kept. `server`: with the piece as just told; null without a class. */
  constructor(fresh: SheetWork, slot: DraftSlot, server: { remote: Remote; piece: OwnPiece } | null) {
    this.work = signal(fresh)
    this.slot = slot
    this.remote = server?.remote ?? null
    const draft = draftIn(slot.read(), fresh.sheet)
    if (draft !== null) this.takeDraft(draft)
    if (server !== null) this.meet(server.piece)
  }

  /** Follows what other tabs of this browser write. Returns how to stop. */
  watchTabs(): () => void {
    return this.slot.watch(() => {
      const draft = draftIn(this.slot.read(), this.work.value.sheet)
      if (draft === null) void this.refresh()
      else this.takeDraft(draft)
    })
  }

  /** Something was typed. */
  change(work: SheetWork): void {
    batch(() => {
      this.work.value = work
      this.isAhead.value = true
      this.store()
    })
    this.saveIn(SAVE_EVERY_MS)
  }

  /** Sends what the server has not, without waiting for the next time. Never rejects. */
  save(): Promise<void> {
    clearTimeout(this.timer)
    this.timer = undefined
    return this.inTurn(async () => {
      if (this.isAhead.value) await this.send((writer, work) => writer.save(work as unknown as Json))
    })
  }

  /** Hands in what stands there. It is over when `handIn` is no longer `on-its-way`. Never rejects. */
  hand(): Promise<void> {
    if (this.handIn.value === 'on-its-way') return Promise.resolve()
    this.handIn.value = 'on-its-way'
    return this.inTurn(async () => {
      const isKept = await this.send((writer, work) => writer.handIn(work as unknown as Json))
      this.handIn.value = isKept ? 'idle' : 'failed'
    })
  }

  /** Asks for the mark, and for what other laptops wrote. Never rejects. */
  refresh(): Promise<void> {
    return this.inTurn(async () => {
      const told = await this.remote?.ask()
      if (told?.ok === true) this.meet(told.value)
    })
  }

  /** Goes on with one of two versions; the other is given up. */
  choose(which: 'own' | 'rival'): void {
    const rival = this.rival.value
    if (rival === null) return
    batch(() => {
      this.rival.value = null
      this.rebase(this.head.value?.revision ?? 0)
      if (which === 'rival') this.settle(rival)
      else this.change(this.work.value)
    })
  }

  private inTurn(talk: () => Promise<void>): Promise<void> {
    const done = this.turn.then(talk)
    this.turn = done
    return done
  }

  private saveIn(waitMs: number): void {
    if (this.remote !== null) this.timer ??= setTimeout(() => void this.save(), waitMs)
  }

  private store(): void {
    const draft: Draft = { work: this.work.value, base: this.base, unanswered: this.unanswered }
    this.isInBrowser.value = this.slot.write(draft)
  }

  private takeDraft({ work, base, unanswered }: Draft): void {
    this.rebase(base)
    this.unanswered = unanswered
    batch(() => {
      this.work.value = work
      this.isAhead.value = this.isInBrowser.value = true
    })
    this.saveIn(RETRY_EVERY_MS)
  }

  private rebase(revision: number): void {
    this.base = revision
    this.unanswered = []
    this.writer = null
  }

  /** The server has this, and there is nothing newer here. */
  private settle(work: SheetWork): void {
    // A draft that differs is another tab's.
    const stored = draftIn(this.slot.read(), work.sheet)
    if (stored !== null && fingerprint(stored.work) === fingerprint(this.work.value)) this.slot.write(null)
    if (fingerprint(work) !== fingerprint(this.work.value)) this.work.value = work
    this.isAhead.value = false
    this.trouble.value = this.rival.value = null
  }

  /** Puts together what the server has and what is here. */
  private meet({ content, ...head }: OwnPiece): void {
    const theirs = workIn(content, this.work.value.sheet)
    const print = theirs === null ? null : fingerprint(theirs)
    batch(() => {
      this.head.value = head
      if (theirs !== null && (!this.isAhead.value || print === fingerprint(this.work.value))) {
        this.rebase(head.revision)
        this.settle(theirs)
        // A hand-in may have arrived although no answer did.
        if (this.handIn.value === 'failed' && head.handed !== null && !head.hasDraft) this.handIn.value = 'idle'
      } else if (print === null || head.revision === this.base || this.unanswered.includes(print)) {
        if (head.revision !== this.base) this.rebase(head.revision)
        if (this.isAhead.value) this.change(this.work.value)
      } else this.rival.value = theirs
    })
  }

  /** Says whether the server kept it. */
  private async send(write: (writer: PieceWriter, work: SheetWork) => Promise<Asked<Written>>): Promise<boolean> {
    if (this.remote === null || this.rival.value !== null) return false
    const work = this.work.value
    const print = fingerprint(work)
    this.unanswered = [...this.unanswered.filter(one => one !== print), print].slice(-UNANSWERED_MAX)
    if (this.isAhead.value) this.store()
    const told = await write((this.writer ??= this.remote.writerFrom(this.base)), work)
    this.trouble.value = told.ok ? null : told.reason
    if (!told.ok) {
      if (told.passing === true) this.saveIn(RETRY_EVERY_MS)
      return false
    }
    if (told.value.outcome === 'newer') {
      const before = this.base
      this.meet(told.value.piece)
      // After an earlier write from here, the same goes again. What came from elsewhere is read first.
      return this.base !== before && this.work.value === work && this.send(write)
    }
    const { piece } = told.value
    batch(() => {
      this.head.value = piece
      this.base = piece.revision
      this.unanswered = []
      if (this.work.value === work) this.settle(work)
      else this.store()
    })
    return true
  }
}
