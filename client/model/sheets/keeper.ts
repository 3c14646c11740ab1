import { batch, computed, signal } from '@preact/signals'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { Json } from '#shared/sim/model/types.ts'
import type { OwnPieceSummary, OwnPiece, PieceWriteResult } from '#shared/wire/work.ts'
import type { ApiResult } from '../../link/api/http.ts'
import type { PieceWriter } from '../../link/api/work.ts'
import type { DraftSlot } from '../../link/storage/drafts.ts'
import { draftIn, fingerprint, UNANSWERED_MAX, workIn } from './draft.ts'
import type { Draft } from './draft.ts'

/** Delay between an edit and saving it to the server. */
export const SAVE_EVERY_MS = 2_000
export const RETRY_EVERY_MS = 5_000

/** A worksheet on the class's server. */
export interface Remote {
  fetch(): Promise<ApiResult<OwnPiece>>
  writerFrom(revision: number): PieceWriter
}

/** Where the latest edits are stored. `saving`: a write is pending. `nowhere`: only in this page's memory. */
export type SaveState = 'untouched' | 'saving' | 'server' | 'browser' | 'nowhere'

/**
 * Saves a worksheet as it is edited: to browser storage at once, and to the server shortly after, at which point the
 * draft is deleted. On a conflict, nothing is overwritten until the student has chosen a version.
 */
export class SheetKeeper {
  readonly work
  /** The server's metadata for the worksheet; null outside a class. */
  readonly head = signal<OwnPieceSummary | null>(null)
  /** A conflicting version from elsewhere. Nothing is sent until `resolveConflict` is called. */
  readonly rival = signal<SheetWork | null>(null)
  /** Why the last write failed; null if it succeeded. */
  readonly trouble = signal<string | null>(null)
  readonly handIn = signal<'idle' | 'on-its-way' | 'failed'>('idle')
  /** Whether there are edits that the server lacks. */
  readonly isAhead = signal(false)
  /** Whether those edits are in browser storage. */
  readonly isInBrowser = signal(false)
  readonly saveState = computed((): SaveState => {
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
  /** Serialises requests to the server. */
  private turn: Promise<unknown> = Promise.resolve()

  /**
   * `initialWork` is used if nothing was saved. `server` has the freshly fetched worksheet, and is null outside a
   * class.
   */
  constructor(fresh: SheetWork, slot: DraftSlot, server: { remote: Remote; piece: OwnPiece } | null) {
    this.work = signal(fresh)
    this.slot = slot
    this.remote = server?.remote ?? null
    const draft = draftIn(slot.read(), fresh.sheet)
    if (draft !== null) this.takeDraft(draft)
    if (server !== null) this.meet(server.piece)
  }

  /** Follows edits made in other tabs. Returns a function that unsubscribes. */
  watchTabs(): () => void {
    return this.slot.watch(() => {
      const draft = draftIn(this.slot.read(), this.work.value.sheet)
      if (draft === null) void this.refresh()
      else this.takeDraft(draft)
    })
  }

  /** Records an edit. */
  change(work: SheetWork): void {
    batch(() => {
      this.work.value = work
      this.isAhead.value = true
      this.store()
    })
    this.saveIn(SAVE_EVERY_MS)
  }

  /** Saves pending edits immediately. Never rejects. */
  save(): Promise<void> {
    clearTimeout(this.timer)
    this.timer = undefined
    return this.inTurn(async () => {
      if (this.isAhead.value) await this.send((writer, work) => writer.save(work as unknown as Json))
    })
  }

  /** Submits the current work. `submitState` reports the outcome. Never rejects. */
  hand(): Promise<void> {
    if (this.handIn.value === 'on-its-way') return Promise.resolve()
    this.handIn.value = 'on-its-way'
    return this.inTurn(async () => {
      const isSaved = await this.send((writer, work) => writer.handIn(work as unknown as Json))
      this.handIn.value = isSaved ? 'idle' : 'failed'
    })
  }

  /** Fetches the grade and any edits from other devices. Never rejects. */
  refresh(): Promise<void> {
    return this.inTurn(async () => {
      const result = await this.remote?.fetch()
      if (result?.ok === true) this.meet(result.value)
    })
  }

  /** Continues with one version and discards the other. */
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

  /** Adopts `work`, which the server has, and clears the draft. */
  private settle(work: SheetWork): void {
    // A draft that differs belongs to another tab.
    const stored = draftIn(this.slot.read(), work.sheet)
    if (stored !== null && fingerprint(stored.work) === fingerprint(this.work.value)) this.slot.write(null)
    if (fingerprint(work) !== fingerprint(this.work.value)) this.work.value = work
    this.isAhead.value = false
    this.trouble.value = this.rival.value = null
  }

  /** Reconciles the server's version with the local one. */
  private meet({ content, ...head }: OwnPiece): void {
    const theirs = workIn(content, this.work.value.sheet)
    const print = theirs === null ? null : fingerprint(theirs)
    batch(() => {
      this.head.value = head
      if (theirs !== null && (!this.isAhead.value || print === fingerprint(this.work.value))) {
        this.rebase(head.revision)
        this.settle(theirs)
        // A submission may have succeeded even though its response was lost.
        if (this.handIn.value === 'failed' && head.handed !== null && !head.hasDraft) this.handIn.value = 'idle'
      } else if (print === null || head.revision === this.base || this.unanswered.includes(print)) {
        if (head.revision !== this.base) this.rebase(head.revision)
        if (this.isAhead.value) this.change(this.work.value)
      } else this.rival.value = theirs
    })
  }

  /** Returns whether the server stored the work. */
  private async send(
    write: (writer: PieceWriter, work: SheetWork) => Promise<ApiResult<PieceWriteResult>>,
  ): Promise<boolean> {
    if (this.remote === null || this.rival.value !== null) return false
    const work = this.work.value
    const print = fingerprint(work)
    this.unanswered = [...this.unanswered.filter(one => one !== print), print].slice(-UNANSWERED_MAX)
    if (this.isAhead.value) this.store()
    const result = await write((this.writer ??= this.remote.writerFrom(this.base)), work)
    this.trouble.value = result.ok ? null : result.reason
    if (!result.ok) {
      if (result.passing === true) this.saveIn(RETRY_EVERY_MS)
      return false
    }
    if (result.value.outcome === 'newer') {
      const before = this.base
      this.meet(result.value.piece)
      // Retry if the newer revision was our own earlier write. A write from elsewhere needs the student's review.
      return this.base !== before && this.work.value === work && this.send(write)
    }
    const { piece } = result.value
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
