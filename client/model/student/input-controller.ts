// Turns clicks and key presses into actions. Each action has a fixed number key, chosen by its mission, even though
// this leaves gaps. When keys were numbered in screen order, their meaning changed under the student's finger: the key
// that had just counted a vote started a new election.

import { signal } from '@preact/signals'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { RequestResult } from '../../link/room/requests.ts'
import { describeRequestFailure } from '../../localized/refusals.ts'
import { texts } from '../../texts/play.ts'
import { buttonForShortcut } from './actions.ts'
import type { Action, ActionButton, PanelSelection, InputController } from './action-panel.ts'

/** Time window for the second press that confirms a warning. The minimum stops a double click from confirming. */
export const CONFIRM_MS_MIN = 250
export const CONFIRM_MS_MAX = 8_000
/** A number key is ignored for this long after its meaning changes, because the student was aiming for the old one. */
export const SHORTCUT_GUARD_MS = 500
const SHORTCUT_MAX = 9

export interface InputDependencies {
  now(): number
  isLive(): boolean
  isPaused(): boolean
  act(action: Action): Promise<RequestResult>
  warn(text: string): void
}

/** Returns a button's action without the automatically filled fields. */
const actionToSend = ({ action, autoFilled }: ActionButton): Action =>
  Object.fromEntries(Object.entries(action).filter(([name]) => !autoFilled.includes(name))) as Action

/** Returns a key for what a press would do. "Suspect" for B differs from "Suspect" for C. */
const meaningOf = (button: ActionButton): string => JSON.stringify([button.id, actionToSend(button)])

/** Returns whether `action` has every field of `part`. Fields that a form or the server added are ignored. */
const includesFields = (action: Action, part: Action): boolean =>
  Object.entries(part).every(([name, value]) => JSON.stringify(action[name]) === JSON.stringify(value))

export function createInputController({ now, isLive, isPaused, act, warn }: InputDependencies): InputController {
  const selection = signal<PanelSelection>({ message: null, request: null, pinnedMessage: null, lastColumn: null })
  const target = signal<NodeId | null>(null)
  const confirmingId = signal<string | null>(null)
  const editingId = signal<string | null>(null)
  const sending = signal<ReadonlySet<string>>(new Set())
  const queued = signal<ReadonlySet<string>>(new Set())
  /** Actions sent to the node, in the order in which it will perform them. */
  let queue: { id: string; action: Action }[] = []
  let warnedAtMs = 0
  let warnedMeaning = ''
  let performedAtMs = -Infinity
  /** Each number key's current meaning, and when its previous one ended. */
  const shortcuts = new Map<number, { meaning: string | null; changedAtMs: number }>()

  const isShortcutStable = (number: number): boolean => {
    if (now() - (shortcuts.get(number)?.changedAtMs ?? -Infinity) >= SHORTCUT_GUARD_MS) return true
    warn(texts.changed(number))
    return false
  }

  const setQueue = (next: typeof queue): void => {
    queue = next
    queued.value = new Set(queue.map(entry => entry.id))
  }

  const perform = (id: string, action: Action): void => {
    confirmingId.value = editingId.value = null
    performedAtMs = now()
    const entry = { id, action }
    sending.value = new Set([...sending.value, id])
    setQueue([...queue, entry])
    void act(action).then(answer => {
      sending.value = new Set([...sending.value].filter(entry => entry !== id))
      if (answer.ok) return
      setQueue(queue.filter(other => other !== entry))
      warn(describeRequestFailure(answer.reason))
    })
  }

  const isHeldDown = (button: ActionButton): boolean =>
    isPaused() && queue.some(({ action }) => includesFields(action, actionToSend(button)))

  const press = (button: ActionButton, isDoubleClick = false): void => {
    if (isDoubleClick && now() - performedAtMs < SHORTCUT_GUARD_MS) return
    if (sending.value.has(button.id) || isHeldDown(button)) return
    if (!isLive()) return warn(texts.goneShort)
    if (button.refusal !== null) return warn(button.refusal)
    if (button.openFields.length > 0) {
      editingId.value = editingId.value === button.id ? null : button.id
      return
    }
    if (button.warning !== null) {
      const sinceMs = now() - warnedAtMs
      if (confirmingId.value !== button.id || warnedMeaning !== meaningOf(button) || sinceMs > CONFIRM_MS_MAX) {
        confirmingId.value = button.id
        warnedAtMs = now()
        warnedMeaning = meaningOf(button)
        return
      }
      if (sinceMs < CONFIRM_MS_MIN) return
    }
    perform(button.id, actionToSend(button))
  }

  return {
    selection,
    target,
    confirmingId,
    editingId,
    sending,
    queued,
    press,
    isShortcutStable,
    isHeldDown,
    queuedActions: () => queue.map(({ action }) => action),
    select(column, n) {
      selection.value = {
        ...selection.value,
        [column]: n,
        lastColumn: column,
        ...(column === 'message' ? { pinnedMessage: n } : { pinnedRequest: n }),
      }
    },
    togglePeer(peer) {
      target.value = target.value === peer ? null : peer
    },
    pressNumber(panel, number) {
      const button = buttonForShortcut(panel, number)
      if (button !== null && !isHeldDown(button) && isShortcutStable(number)) press(button)
    },
    submitForm(button, values) {
      if (!isLive()) return warn(texts.goneShort)
      perform(button.id, { ...actionToSend(button), ...values })
    },
    perform(id, action) {
      if (!isLive()) return warn(texts.goneShort)
      perform(id, action)
    },
    cancel() {
      confirmingId.value = editingId.value = null
    },
    handleOutcome(outcome) {
      if (outcome === 'nothing left') return setQueue([])
      if (outcome !== 'refused' && !('kind' in outcome)) {
        // A press that is still being resent is not known to the server yet.
        const known = outcome.waiting.map(action => ({ id: '', action: action as Action }))
        const resent = queue.filter(
          entry => sending.value.has(entry.id) && !known.some(({ action }) => includesFields(action, entry.action)),
        )
        // After a reload, reselect the card and ticket whose buttons are held down.
        for (const { message = selection.value.message, request = selection.value.request } of outcome.waiting)
          selection.value = { ...selection.value, message, request }
        return setQueue([...known, ...resent])
      }
      const index =
        outcome === 'refused'
          ? 0
          : queue.findIndex(
              ({ action }) =>
                action.kind === outcome.kind &&
                action['message'] === outcome.message &&
                action['request'] === outcome.request,
            )
      // The node silently drops an action if its queue is full, so also remove every action before the completed one.
      if (index >= 0) setQueue(queue.slice(index + 1))
    },
    observe(panel, question = null) {
      const previous = selection.value
      // Store only the displayed selection. The other column chooses again when it becomes active.
      const message = panel.selection.message ?? previous.message
      const request = panel.selection.request ?? previous.request
      if (message !== previous.message || request !== previous.request)
        selection.value = { ...previous, message, request }
      for (let number = 1; number <= SHORTCUT_MAX; number++) {
        const button = buttonForShortcut(panel, number)
        // When a paused node resumes and releases a held-down button, its key counts as changed. Otherwise a student
        // who is still pressing the key would act twice.
        const meaning = question ?? (button === null ? null : isHeldDown(button) ? 'down' : meaningOf(button))
        const known = shortcuts.get(number) ?? { meaning: null, changedAtMs: -Infinity }
        const hasEnded = known.meaning !== null && known.meaning !== meaning
        shortcuts.set(number, { meaning, changedAtMs: hasEnded ? now() : known.changedAtMs })
        if (hasEnded && known.meaning === warnedMeaning) confirmingId.value = null
      }
      if (confirmingId.value !== null && now() - warnedAtMs > CONFIRM_MS_MAX) confirmingId.value = null
    },
  }
}
