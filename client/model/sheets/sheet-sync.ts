// Saves a worksheet as it is edited: to browser storage at once, and to the server shortly after, at which point the
// draft is deleted. On a conflict, nothing is overwritten until the student has chosen a version.
//
// The worksheet may be open in several tabs, which see each other's writes with a delay. Three rules apply:
// 1. Only the tab in which the student types writes the draft. The others show it. They send it to the server only when
//    the student turns to them, or when the typing tab has closed.
// 2. A tab accepts a stored draft only if it is later than the version that the tab shows.
// 3. A draft carries the fingerprints of its earlier versions, so finding one on the server is not a conflict.

import { batch, computed, signal } from '@preact/signals'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { Json } from '#shared/sim/model/types.ts'
import type { OwnPieceSummary, OwnPiece, PieceWriteResult } from '#shared/wire/work.ts'
import type { ApiResult } from '../../api/http.ts'
import type { PieceWriter } from '../../api/work.ts'
import type { DraftSlot } from '../../storage/drafts.ts'
import { parseDraft, fingerprintWork, parseWorkForSheet } from './draft.ts'
import type { Draft } from './draft.ts'

/** Delay between an edit and saving it to the server. */
export const SAVE_INTERVAL_MS = 2_000
export const RETRY_INTERVAL_MS = 5_000
/** Maximum length of each list of fingerprints in a draft. */
const FINGERPRINTS_MAX = 200

const withFingerprint = (list: readonly string[], fingerprint: string): string[] =>
  [...list.filter(other => other !== fingerprint), fingerprint].slice(-FINGERPRINTS_MAX)

/** A worksheet on the class's server. */
export interface SheetEndpoint {
  fetch(): Promise<ApiResult<OwnPiece>>
  writerFrom(revision: number): PieceWriter
}

/** Where the latest edits are stored. `saving`: a write is pending. `nowhere`: only in this page's memory. */
export type SaveState = 'untouched' | 'saving' | 'server' | 'browser' | 'nowhere'

/** One tab's copy of a worksheet, synchronised with browser storage and the server. */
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
  private editedAtMs = 0
  private baseRevision = 0
  private unacknowledged: string[] = []
  private recent: string[] = []
  /** Whether the latest edit was made in this tab. */
  private isAuthor = false
  /** Whether it is up to this tab to send the draft to the server. */
  private isSender = true
  /** Whether the student is using this tab. */
  private isActive = true
  /** Counts the drafts taken from other tabs. A response that one of them has overtaken is out of date. */
  private adoptedCount = 0
  private writer: PieceWriter | null = null
  private timer: ReturnType<typeof setTimeout> | undefined
  private refreshTimer: ReturnType<typeof setTimeout> | undefined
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
    const draft = this.readDraft()
    if (draft !== null) this.adopt(draft)
    this.isSender = true
    if (server === null) return
    // Older drafts identify their base only by its revision.
    const base = draft?.editedAtMs === 0 ? parseWorkForSheet(server.piece.content, initialWork.sheet) : null
    if (base !== null && server.piece.revision === this.baseRevision) this.unacknowledged.push(fingerprintWork(base))
    this.reconcile(server.piece)
  }

  /** Follows edits made in other tabs. Returns a function that unsubscribes. */
  watchTabs(): () => void {
    return this.slot.watch(() => {
      const draft = this.followStorage()
      // Another tab has saved the draft and deleted it.
      if (draft === null) void this.refresh()
      else if (draft.isReleased && this.isDirty.value) {
        this.isSender = true
        this.scheduleSave(SAVE_INTERVAL_MS)
      }
    })
  }

  /** Call when the student leaves this tab. Saves pending edits. Never rejects. */
  pause(): Promise<void> {
    this.isActive = false
    return this.save()
  }

  /** Call when the student turns to this tab. Catches up, and takes over an unsaved draft. Never rejects. */
  resume(): Promise<void> {
    this.followStorage()
    this.isActive = this.isSender = true
    return this.refresh()
  }

  /** Call when the tab closes. Asks the other tabs to save what this one could not. */
  release(): void {
    if (this.followStorage() !== null && this.isAuthor && this.isDirty.value) this.store(true)
  }

  /** Records an edit. */
  change(work: SheetWork): void {
    const shown = fingerprintWork(this.work.value)
    const stored = this.readDraft()
    batch(() => {
      // The student has typed here before another tab's edits arrived.
      if (stored !== null && stored.editedAtMs > this.editedAtMs && fingerprintWork(stored.work) !== shown)
        this.conflict.value = stored.work
      this.editedAtMs = Math.max(Date.now(), this.editedAtMs + 1, (stored?.editedAtMs ?? 0) + 1)
      this.recent = withFingerprint(this.recent, shown)
      this.isAuthor = this.isSender = this.isActive = true
      this.work.value = work
      this.isDirty.value = true
      this.store()
    })
    this.scheduleSave(SAVE_INTERVAL_MS)
  }

  /** Saves pending edits immediately, unless they are another tab's to save. Never rejects. */
  save(): Promise<void> {
    clearTimeout(this.timer)
    this.timer = undefined
    return this.enqueue(async () => {
      this.followStorage()
      if (this.isDirty.value && this.isSender) await this.send((writer, work) => writer.save(work as unknown as Json))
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
      const adoptedCount = this.adoptedCount
      const result = await this.remote?.fetch()
      if (result === undefined) return
      this.followStorage()
      if (result.ok && adoptedCount === this.adoptedCount) this.reconcile(result.value)
      else if (this.isDirty.value && this.isSender) this.scheduleSave(RETRY_INTERVAL_MS)
      else if (!result.ok && result.isTransient === true) this.scheduleRefresh()
    })
  }

  /** Continues with one version and discards the other. */
  resolveConflict(which: 'own' | 'rival'): void {
    const conflict = this.conflict.value
    if (conflict === null) return
    batch(() => {
      this.conflict.value = null
      this.rebase(this.summary.value?.revision ?? 0, conflict)
      this.change(which === 'rival' ? conflict : this.work.value)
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

  private scheduleRefresh(): void {
    if (this.refreshTimer !== undefined) return
    this.refreshTimer = setTimeout(() => {
      this.refreshTimer = undefined
      void this.refresh()
    }, RETRY_INTERVAL_MS)
  }

  private readDraft(): Draft | null {
    return parseDraft(this.slot.read(), this.work.value.sheet)
  }

  private store(isReleased = false): void {
    const { editedAtMs, baseRevision, unacknowledged, recent } = this
    const draft: Draft = { work: this.work.value, editedAtMs, baseRevision, unacknowledged, recent, isReleased }
    this.isInBrowser.value = this.slot.write(draft)
  }

  /** Adopts the stored draft if it is later than this tab's version. Returns the stored draft. */
  private followStorage(): Draft | null {
    const draft = this.readDraft()
    if (draft !== null && draft.editedAtMs > this.editedAtMs) this.adopt(draft)
    return draft
  }

  private adopt(draft: Draft): void {
    this.adoptedCount++
    this.editedAtMs = draft.editedAtMs
    this.baseRevision = draft.baseRevision
    // The draft's author may yet send this very version.
    this.unacknowledged = withFingerprint(draft.unacknowledged, fingerprintWork(draft.work))
    this.recent = draft.recent
    this.writer = null
    this.isAuthor = this.isSender = false
    batch(() => {
      this.work.value = draft.work
      this.isDirty.value = this.isInBrowser.value = true
      this.conflict.value = null
    })
  }

  /** Records that the server has `content` at `revision`. */
  private rebase(revision: number, content: SheetWork | null): void {
    // A write of this tab may still be in flight, and only the same writer can supersede it.
    if (revision !== this.baseRevision) this.writer = null
    this.baseRevision = revision
    if (content !== null) this.unacknowledged = withFingerprint(this.unacknowledged, fingerprintWork(content))
  }

  /** Shows `work`, which the server has at `revision`, and deletes the draft that it makes redundant. */
  private markSynced(revision: number, work: SheetWork): void {
    if (this.isSender && this.isDirty.value && (this.readDraft()?.editedAtMs ?? Infinity) <= this.editedAtMs)
      this.slot.write(null)
    if (fingerprintWork(work) !== fingerprintWork(this.work.value)) this.work.value = work
    this.unacknowledged = []
    this.rebase(revision, work)
    this.isDirty.value = false
    this.errorText.value = this.conflict.value = null
  }

  /** Reconciles the server's version with the local one. */
  private reconcile({ content, ...summary }: OwnPiece): void {
    const theirs = parseWorkForSheet(content, this.work.value.sheet)
    const fingerprint = theirs === null ? '' : fingerprintWork(theirs)
    const isSame = fingerprint === fingerprintWork(this.work.value)
    batch(() => {
      // A server that runs on older data has lost saved work, which makes this page's copy the only one.
      if (!isSame && !this.isDirty.value && summary.revision < this.baseRevision) {
        if (!this.isActive) return
        this.change(this.work.value)
      }
      this.summary.value = summary
      const isEarlierVersion = this.unacknowledged.includes(fingerprint) || this.recent.includes(fingerprint)
      // A tab deletes a draft only after saving it, or a later version of it.
      const wasSavedByOtherTab =
        this.isInBrowser.value && this.readDraft() === null && !(this.isAuthor && isEarlierVersion)
      if (theirs !== null && (!this.isDirty.value || isSame || wasSavedByOtherTab)) {
        this.markSynced(summary.revision, theirs)
        // A submission may have succeeded even though its response was lost.
        if (this.submitState.value === 'failed' && summary.handed !== null && !summary.hasDraft)
          this.submitState.value = 'idle'
      } else if (theirs === null || isEarlierVersion) {
        this.rebase(summary.revision, theirs)
        if (this.isDirty.value && this.isAuthor && this.readDraft() === null) this.store()
        if (this.isDirty.value && this.isSender) this.scheduleSave(SAVE_INTERVAL_MS)
      }
      // In a background tab, the cause may be another tab's edit that has not arrived yet. `resume` looks again.
      else if (this.isActive && this.isSender) this.conflict.value = theirs
    })
  }

  /** Returns whether the server stored the work. */
  private async send(
    write: (writer: PieceWriter, work: SheetWork) => Promise<ApiResult<PieceWriteResult>>,
  ): Promise<boolean> {
    if (this.remote === null || this.conflict.value !== null) return false
    const work = this.work.value
    const { adoptedCount, baseRevision } = this
    this.unacknowledged = withFingerprint(this.unacknowledged, fingerprintWork(work))
    const result = await write((this.writer ??= this.remote.writerFrom(baseRevision)), work)
    this.followStorage()
    this.errorText.value = result.ok ? null : result.reason
    if (!result.ok) {
      if (result.isTransient === true) this.scheduleSave(RETRY_INTERVAL_MS)
      return false
    }
    const response = result.value
    if (adoptedCount !== this.adoptedCount) {
      if (response.outcome === 'kept') this.summary.value = response.piece
      return response.outcome === 'kept'
    }
    if (response.outcome === 'newer') {
      this.reconcile(response.piece)
      // Retry if the newer revision was an earlier version of this work. Any other needs the student's review.
      return this.baseRevision !== baseRevision && this.work.value === work && this.send(write)
    }
    batch(() => {
      this.summary.value = response.piece
      // The writer has moved to this revision by itself, so it stays.
      this.baseRevision = response.piece.revision
      this.unacknowledged = [fingerprintWork(work)]
      if (this.work.value === work) this.markSynced(this.baseRevision, work)
    })
    return true
  }
}
