// Sends the student's actions to the node, and tracks them until it has performed them. That can take long: a paused
// node performs nothing until it resumes.

import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { describeRequestFailure } from '#shared/describe/refusals.ts'
import type { PressVerdict } from '#shared/seat/visibility.ts'
import type { PartialAction } from '#shared/sim/model/view/board.ts'
import type { RequestResult } from '../../room/requests.ts'
import { texts } from '#text/play'
import type { ActionOutcome } from './student-round.ts'

export interface ActionQueue {
  /** The ids of the actions that the server has not acknowledged yet. */
  readonly sending: ReadonlySignal<ReadonlySet<string>>
  /** The ids of the actions that the node has not performed yet. */
  readonly queued: ReadonlySignal<ReadonlySet<string>>
  /** Returns those actions, oldest first. */
  queuedActions(): readonly PartialAction[]
  /**
   * Sends an action. Calls `onRejected` if the page is offline, or if the server or the node refuses the action. Calls
   * `onJudged` if the node performs it and reports a verdict.
   */
  perform(id: string, action: PartialAction, onRejected?: () => void, onJudged?: (verdict: PressVerdict) => void): void
  /** Updates the queue when the node performs or refuses an action. */
  handleOutcome(outcome: ActionOutcome, verdict?: PressVerdict): void
}

export interface ActionQueueDependencies {
  isLive(): boolean
  act(action: PartialAction): Promise<RequestResult>
  warn(text: string): void
}

interface Entry {
  id: string
  action: PartialAction
  onRejected?: (() => void) | undefined
  onJudged?: ((verdict: PressVerdict) => void) | undefined
}

/** Returns whether `action` has every field of `part`. Fields that a form or the server added are ignored. */
export const includesFields = (action: PartialAction, part: PartialAction): boolean =>
  Object.entries(part).every(([name, value]) => JSON.stringify(action[name]) === JSON.stringify(value))

/** Creates an empty queue. */
export function createActionQueue({ isLive, act, warn }: ActionQueueDependencies): ActionQueue {
  const sending = signal<ReadonlySet<string>>(new Set())
  const queued = signal<ReadonlySet<string>>(new Set())
  /** In the order in which the node will perform them. */
  let entries: Entry[] = []

  const setEntries = (next: Entry[]): void => {
    entries = next
    queued.value = new Set(entries.map(({ id }) => id))
  }

  return {
    sending,
    queued,
    queuedActions: () => entries.map(({ action }) => action),
    perform(id, action, onRejected, onJudged) {
      if (!isLive()) {
        onRejected?.()
        return warn(texts.goneShort)
      }
      const entry = { id, action, onRejected, onJudged }
      sending.value = new Set([...sending.value, id])
      setEntries([...entries, entry])
      void act(action).then(result => {
        sending.value = new Set([...sending.value].filter(other => other !== id))
        if (result.ok) return
        setEntries(entries.filter(other => other !== entry))
        onRejected?.()
        warn(describeRequestFailure(result.reason))
      })
    },
    handleOutcome(outcome, verdict) {
      if (outcome === 'nothing left') return setEntries([])
      if (outcome === 'refused') {
        entries[0]?.onRejected?.()
        return setEntries(entries.slice(1))
      }
      if (!('kind' in outcome)) {
        const known = outcome.waiting.map((action): Entry => ({ id: '', action }))
        // A press that is still being resent is not known to the server yet.
        const resent = entries.filter(
          entry => sending.value.has(entry.id) && !known.some(({ action }) => includesFields(action, entry.action)),
        )
        return setEntries([...known, ...resent])
      }
      const index = entries.findIndex(
        ({ action }) =>
          action.kind === outcome.kind && action.message === outcome.message && action.request === outcome.request,
      )
      if (verdict !== undefined) entries[index]?.onJudged?.(verdict)
      // The node silently drops an action if its queue is full, so also remove every action before the completed one.
      if (index >= 0) setEntries(entries.slice(index + 1))
    },
  }
}
