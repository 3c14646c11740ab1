import { hasContent } from '../prose.ts'
import type { Answers as Machine, Arrow } from './schema.ts'

/** An arrow with both ends chosen. */
export type CompleteArrow = Arrow & { from: number; to: number }

/** Returns the indices of the states that have a name. */
export const namedStates = ({ states }: Machine): number[] =>
  states.flatMap((name, index) => (hasContent(name) ? [index] : []))

/** Returns true if an arrow connects two named states. */
export const isCompleteArrow = ({ states }: Machine, arrow: Arrow): arrow is CompleteArrow =>
  [arrow.from, arrow.to].every(end => end !== null && hasContent(states[end] ?? ''))

/** Returns the arrows that are drawn and counted. */
export const completeArrows = (machine: Machine): CompleteArrow[] =>
  machine.arrows.filter(arrow => isCompleteArrow(machine, arrow))

/** Returns the named states that lack an incoming or an outgoing arrow, ignoring self-loops. */
export function disconnectedStates(machine: Machine): number[] {
  const arrows = completeArrows(machine).filter(({ from, to }) => from !== to)
  return namedStates(machine).filter(
    state => !arrows.some(({ to }) => to === state) || !arrows.some(({ from }) => from === state),
  )
}

/** Returns true if there is a path from `start` to `goal`. */
export function isReachable(machine: Machine, start: number, goal: number): boolean {
  const arrows = completeArrows(machine)
  const reached = new Set([start])
  for (const state of reached) for (const { from, to } of arrows) if (from === state) reached.add(to)
  return reached.has(goal)
}

const SUSPICION = /suspe|suspi|sospech/i

/**
 * Guesses which of the student's states mean trust and suspicion. Suspicion is the first with such a name, or else the
 * second state. Trust is the first of the others. Returns null if there are fewer than two states.
 */
export function findTrustAndSuspicion(machine: Machine): { trust: number; suspicion: number } | null {
  const named = namedStates(machine)
  const suspicion = named.find(state => SUSPICION.test(machine.states[state] ?? '')) ?? named[1]
  const trust = named.find(state => state !== suspicion)
  return trust === undefined || suspicion === undefined ? null : { trust, suspicion }
}

const TIME = /\d\s*(ms|s|secs?|segs?|mins?|h|(mill?i)?se(cond|gundo)s?|minut[eo]s?|hours?|horas?)(?![a-záéíóúñ])/i

/** Returns true if the text has a duration with a unit, in English or Spanish, e.g. `18 s` or `2 minutos`. */
export const mentionsDuration = (text: string): boolean => TIME.test(text)
