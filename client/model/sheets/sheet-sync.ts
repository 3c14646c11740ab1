import { batch, computed, signal } from '@preact/signals'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { Json } from '#shared/sim/model/types.ts'
import type { OwnPieceSummary, OwnPiece, PieceWriteResult } from '#shared/wire/work.ts'
import type { ApiResult } from '../../link/api/http.ts'
import type { PieceWriter } from '../../link/api/work.ts'
import type { DraftSlot } from '../../link/storage/drafts.ts'
import { parseDraft, fingerprintWork, UNACKNOWLEDGED_WRITES_MAX, parseWorkForSheet } from './draft.ts'
import type { Draft } from './draft.ts'

/** Delay between an edit and saving it to the server. */
export const SAVE_INTERVAL_MS = 2_000
export const RETRY_INTERVAL_MS = 5_000

/** A worksheet on the class's server. */
export interface SheetEndpoint {
  fetch(): Promise<ApiResult<OwnPiece>>
  writerFrom(revision: number): PieceWriter
}

/** Where the latest edits are stored. `saving`: a write is pending. `nowhere`: only in this page's memory. */
export type SaveState = 'untouched' | 'saving' | 'server' | 'browser' | 'nowhere'

/**
 * Saves a worksheet as it is edited: to browser storage at once, and to the server shortly after, at which point the
 * draft is deleted. On a conflict, nothing is overwritten until the student has chosen a version.
 */
export class SheetSync {
  readonly work
  /** The server's metadata for the worksheet; null outside a class. */
  readonly summary = signal<OwnPieceSummary | null>(null)
  /** A conflicting version from elsewhere. Nothing is sent until `resolveConflict` is called. */
  readonly conflict = signal<SheetWork | null>(null)
  /** Why the last write failed; null if it succeeded. */
  readonly errorText = signal<string | null>(null)
  readonly submitState = signal<'idle' | 'on-its-way' | 'failed'>('idle')
  /** Whether there are edits that the server lacks. */
  readonly isDirty = signal(false)
  /** Whether those edits are in browser storage. */
  readonly isInBrowser = signal(false)
  readonly saveState = computed((): SaveState => {
    if (!this.isDirty.value) return (this.summary.value?.revision ?? 0) > 0 ? 'server' : 'untouched'
    if (this.remote !== null && this.errorText.value === null && this.conflict.value === null) return 'saving'
    return this.isInBrowser.value ? 'browser' : 'nowhere'
  })

  private readonly slot: DraftSlot
  private readonly remote: SheetEndpoint | null
  private baseRevision = 0
  private unacknowledged: string[] = []
  private writer: PieceWriter | null = null
  private timer: ReturnType<typeof setTimeout> | undefined
  /** Serialises requests to the server. */
  private queue: Promise<unknown> = Promise.resolve()

  /**
   * `initialWork` is used if nothing was saved. `server` has the freshly fetched worksheet, and is null outside a
   * class.
   */
  constructor(initialWork: SheetWork, slot: DraftSlot, server: { remote: SheetEndpoint; piece: OwnPiece } | null) {
    this.work = signal(initialWork)
    this.slot = slot
    this.remote = server?.remote ?? null
    const draft = parseDraft(slot.read(), initialWork.sheet)
    if (draft !== null) this.applyDraft(draft)
    if (server !== null) this.reconcile(server.piece)
  }

  /** Follows edits made in other tabs. Returns a function that unsubscribes. */
  watchTabs(): () => void {
    return this.slot.watch(() => {
      const draft = parseDraft(this.slot.read(), this.work.value.sheet)
      if (draft === null) void this.refresh()
      else this.applyDraft(draft)
    })
  }

  /** Records an edit. */
  change(work: SheetWork): void {
    batch(() => {
      this.work.value = work
      this.isDirty.value = true
      this.store()
    })
    this.scheduleSave(SAVE_INTERVAL_MS)
  }

  /** Saves pending edits immediately. Never rejects. */
  save(): Promise<void> {
    clearTimeout(this.timer)
    this.timer = undefined
    return this.enqueue(async () => {
      if (this.isDirty.value) await this.send((writer, work) => writer.save(work as unknown as Json))
    })
  }

  /** Submits the current work. `submitState` reports the outcome. Never rejects. */
  submit(): Promise<void> {
    if (this.submitState.value === 'on-its-way') return Promise.resolve()
    this.submitState.value = 'on-its-way'
    return this.enqueue(async () => {
      const isSaved = await this.send((writer, work) => writer.submit(work as unknown as Json))
      this.submitState.value = isSaved ? 'idle' : 'failed'
    })
  }

  /** Fetches the grade and any edits from other devices. Never rejects. */
  refresh(): Promise<void> {
    return this.enqueue(async () => {
      const result = await this.remote?.fetch()
      if (result?.ok === true) this.reconcile(result.value)
    })
  }

  /** Continues with one version and discards the other. */
  resolveConflict(which: 'own' | 'rival'): void {
    const conflict = this.conflict.value
    if (conflict === null) return
    batch(() => {
      this.conflict.value = null
      this.rebase(this.summary.value?.revision ?? 0)
      if (which === 'rival') this.markSynced(conflict)
      else this.change(this.work.value)
    })
  }

  private enqueue(task: () => Promise<void>): Promise<void> {
    const done = this.queue.then(task)
    this.queue = done
    return done
  }

  private scheduleSave(waitMs: number): void {
    if (this.remote !== null) this.timer ??= setTimeout(() => void this.save(), waitMs)
  }

  private store(): void {
    const draft: Draft = { work: this.work.value, baseRevision: this.baseRevision, unacknowledged: this.unacknowledged }
    this.isInBrowser.value = this.slot.write(draft)
  }

  private applyDraft({ work, baseRevision, unacknowledged }: Draft): void {
    this.rebase(baseRevision)
    this.unacknowledged = unacknowledged
    batch(() => {
      this.work.value = work
      this.isDirty.value = this.isInBrowser.value = true
    })
    this.scheduleSave(RETRY_INTERVAL_MS)
  }

  private rebase(revision: number): void {
    this.baseRevision = revision
    this.unacknowledged = []
    this.writer = null
  }

  /** Adopts `work`, which the server has, and clears the draft. */
  private markSynced(work: SheetWork): void {
    // A draft that differs belongs to another tab.
    const stored = parseDraft(this.slot.read(), work.sheet)
    if (stored !== null && fingerprintWork(stored.work) === fingerprintWork(this.work.value)) this.slot.write(null)
    if (fingerprintWork(work) !== fingerprintWork(this.work.value)) this.work.value = work
    this.isDirty.value = false
    this.errorText.value = this.conflict.value = null
  }

  /** Reconciles the server's version with the local one. */
  private reconcile({ content, ...summary }: OwnPiece): void {
    const theirs = parseWorkForSheet(content, this.work.value.sheet)
    const workFingerprint = theirs === null ? null : fingerprintWork(theirs)
    batch(() => {
      this.summary.value = summary
      if (theirs !== null && (!this.isDirty.value || workFingerprint === fingerprintWork(this.work.value))) {
        this.rebase(summary.revision)
        this.markSynced(theirs)
        // A submission may have succeeded even though its response was lost.
        if (this.submitState.value === 'failed' && summary.handed !== null && !summary.hasDraft)
          this.submitState.value = 'idle'
      } else if (
        workFingerprint === null ||
        summary.revision === this.baseRevision ||
        this.unacknowledged.includes(workFingerprint)
      ) {
        if (summary.revision !== this.baseRevision) this.rebase(summary.revision)
        if (this.isDirty.value) this.change(this.work.value)
      } else this.conflict.value = theirs
    })
  }

  /** Returns whether the server stored the work. */
  private async send(
    write: (writer: PieceWriter, work: SheetWork) => Promise<ApiResult<PieceWriteResult>>,
  ): Promise<boolean> {
    if (this.remote === null || this.conflict.value !== null) return false
    const work = this.work.value
    const workFingerprint = fingerprintWork(work)
    this.unacknowledged = [...this.unacknowledged.filter(item => item !== workFingerprint), workFingerprint].slice(
      -UNACKNOWLEDGED_WRITES_MAX,
    )
    if (this.isDirty.value) this.store()
    const result = await write((this.writer ??= this.remote.writerFrom(this.baseRevision)), work)
    this.errorText.value = result.ok ? null : result.reason
    if (!result.ok) {
      if (result.isTransient === true) this.scheduleSave(RETRY_INTERVAL_MS)
      return false
    }
    if (result.value.outcome === 'newer') {
      const before = this.baseRevision
      this.reconcile(result.value.piece)
      // Retry if the newer revision was our own earlier write. A write from elsewhere needs the student's review.
      return this.baseRevision !== before && this.work.value === work && this.send(write)
    }
    const { piece } = result.value
    batch(() => {
      this.summary.value = piece
      this.baseRevision = piece.revision
      this.unacknowledged = []
      if (this.work.value === work) this.markSynced(work)
      else this.store()
    })
    return true
  }
}
