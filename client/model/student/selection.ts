// Turns clicks and key presses into actions. Each action has a fixed number key, chosen by its mission, even though
// this leaves gaps. When keys were numbered in screen order, their meaning changed under the student's finger: the key
// that had just counted a vote started a new election.

import { signal } from '@preact/signals'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { Answer } from '../../link/room/requests.ts'
import { describeRefusal } from '../../localized/refusals.ts'
import { texts } from '../../texts/play.ts'
import { keyAt } from './actions.ts'
import type { Action, Choice, Picked, Hands } from './desk.ts'

/** Time window for the second press that confirms a warning. The minimum stops a double click from confirming. */
export const CONFIRM_MS_MIN = 250
export const CONFIRM_MS_MAX = 8_000
/** A number key is ignored for this long after its meaning changes, because the student was aiming for the old one. */
export const STEADY_MS = 500
const NUMBER_MAX = 9

export interface Tools {
  now(): number
  live(): boolean
  frozen(): boolean
  act(action: Action): Promise<Answer>
  warn(text: string): void
}

/** Returns a button's action without the automatically filled fields. */
const sentOf = ({ action, fills }: Choice): Action =>
  Object.fromEntries(Object.entries(action).filter(([name]) => !fills.includes(name))) as Action

/** Returns a key for what a press would do. "Suspect" for B differs from "Suspect" for C. */
const meaningOf = (choice: Choice): string => JSON.stringify([choice.id, sentOf(choice)])

/** Returns whether `action` has every field of `part`. Fields that a form or the server added are ignored. */
const covers = (action: Action, part: Action): boolean =>
  Object.entries(part).every(([name, value]) => JSON.stringify(action[name]) === JSON.stringify(value))

export function makeHands({ now, live, frozen, act, warn }: Tools): Hands {
  const picked = signal<Picked>({ letter: null, request: null, taken: null, last: null })
  const target = signal<NodeId | null>(null)
  const warned = signal<string | null>(null)
  const editing = signal<string | null>(null)
  const sending = signal<ReadonlySet<string>>(new Set())
  const underWay = signal<ReadonlySet<string>>(new Set())
  /** Actions sent to the node, in the order in which it will perform them. */
  let queue: { id: string; action: Action }[] = []
  let warnedAtMs = 0
  let warnedOf = ''
  let performedAtMs = -Infinity
  /** Each number key's current meaning, and when its previous one ended. */
  const numbers = new Map<number, { meaning: string | null; otherUntilMs: number }>()

  const isSteady = (number: number): boolean => {
    if (now() - (numbers.get(number)?.otherUntilMs ?? -Infinity) >= STEADY_MS) return true
    warn(texts.changed(number))
    return false
  }

  const setQueue = (next: typeof queue): void => {
    queue = next
    underWay.value = new Set(queue.map(one => one.id))
  }

  const perform = (id: string, action: Action): void => {
    warned.value = editing.value = null
    performedAtMs = now()
    const one = { id, action }
    sending.value = new Set([...sending.value, id])
    setQueue([...queue, one])
    void act(action).then(answer => {
      sending.value = new Set([...sending.value].filter(one => one !== id))
      if (answer.ok) return
      setQueue(queue.filter(each => each !== one))
      warn(describeRefusal(answer.reason, null))
    })
  }

  const isDown = (choice: Choice): boolean => frozen() && queue.some(({ action }) => covers(action, sentOf(choice)))

  const press = (choice: Choice, isDoubleClick = false): void => {
    if (isDoubleClick && now() - performedAtMs < STEADY_MS) return
    if (sending.value.has(choice.id) || isDown(choice)) return
    if (!live()) return warn(texts.goneShort)
    if (choice.refusal !== null) return warn(choice.refusal)
    if (choice.asks.length > 0) {
      editing.value = editing.value === choice.id ? null : choice.id
      return
    }
    if (choice.warning !== null) {
      const sinceMs = now() - warnedAtMs
      if (warned.value !== choice.id || warnedOf !== meaningOf(choice) || sinceMs > CONFIRM_MS_MAX) {
        warned.value = choice.id
        warnedAtMs = now()
        warnedOf = meaningOf(choice)
        return
      }
      if (sinceMs < CONFIRM_MS_MIN) return
    }
    perform(choice.id, sentOf(choice))
  }

  return {
    picked,
    target,
    warned,
    editing,
    sending,
    underWay,
    press,
    isSteady,
    isDown,
    waiting: () => queue.map(({ action }) => action),
    take(column, n) {
      picked.value = {
        ...picked.value,
        [column]: n,
        last: column,
        ...(column === 'letter' ? { taken: n } : { takenRequest: n }),
      }
    },
    aim(peer) {
      target.value = target.value === peer ? null : peer
    },
    pressNumber(desk, number) {
      const choice = keyAt(desk, number)
      if (choice !== null && !isDown(choice) && isSteady(number)) press(choice)
    },
    fill(choice, values) {
      if (!live()) return warn(texts.goneShort)
      perform(choice.id, { ...sentOf(choice), ...values })
    },
    set(id, action) {
      if (!live()) return warn(texts.goneShort)
      perform(id, action)
    },
    cancel() {
      warned.value = editing.value = null
    },
    did(what) {
      if (what === 'nothing left') return setQueue([])
      if (what !== 'refused' && !('kind' in what)) {
        // A press that is still being resent is not known to the server yet.
        const known = what.waiting.map(action => ({ id: '', action: action as Action }))
        const resent = queue.filter(
          one => sending.value.has(one.id) && !known.some(({ action }) => covers(action, one.action)),
        )
        // After a reload, reselect the card and ticket whose buttons are held down.
        for (const { letter: message = picked.value.letter, request = picked.value.request } of what.waiting)
          picked.value = { ...picked.value, letter: message, request }
        return setQueue([...known, ...resent])
      }
      const at =
        what === 'refused'
          ? 0
          : queue.findIndex(
              ({ action }) =>
                action.kind === what.kind && action['letter'] === what.letter && action['request'] === what.request,
            )
      // An action that met a full queue is dropped silently, so also remove everything before the completed one.
      if (at >= 0) setQueue(queue.slice(at + 1))
    },
    see(desk, question = null) {
      const held = picked.value
      // Store only the displayed selection. The other column chooses again when it becomes active.
      const message = desk.picked.letter ?? held.letter
      const request = desk.picked.request ?? held.request
      if (message !== held.letter || request !== held.request) picked.value = { ...held, letter: message, request }
      for (let number = 1; number <= NUMBER_MAX; number++) {
        const choice = keyAt(desk, number)
        // A button released on resume counts as changed, or a student still pressing it would act twice.
        const meaning = question ?? (choice === null ? null : isDown(choice) ? 'down' : meaningOf(choice))
        const known = numbers.get(number) ?? { meaning: null, otherUntilMs: -Infinity }
        const hasEnded = known.meaning !== null && known.meaning !== meaning
        numbers.set(number, { meaning, otherUntilMs: hasEnded ? now() : known.otherUntilMs })
        if (hasEnded && known.meaning === warnedOf) warned.value = null
      }
      if (warned.value !== null && now() - warnedAtMs > CONFIRM_MS_MAX) warned.value = null
    },
  }
}
