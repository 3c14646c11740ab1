import { isWritten } from '../prose.ts'
import type { Answers as Machine, Arrow } from './shape.ts'

/** An arrow with both ends chosen. */
export type WholeArrow = Arrow & { from: number; to: number }

/** Returns the indices of the states that have a name. */
export const namedIn = ({ states }: Machine): number[] =>
  states.flatMap((name, place) => (isWritten(name) ? [place] : []))

/** Returns true if an arrow connects two named states. */
export const isWhole = ({ states }: Machine, arrow: Arrow): arrow is WholeArrow =>
  [arrow.from, arrow.to].every(end => end !== null && isWritten(states[end] ?? ''))

/** Returns the arrows that are drawn and counted. */
export const wholeArrows = (machine: Machine): WholeArrow[] => machine.arrows.filter(arrow => isWhole(machine, arrow))

/** Returns the named states that lack an incoming or an outgoing arrow, ignoring self-loops. */
export function looseStates(machine: Machine): number[] {
  const arrows = wholeArrows(machine).filter(({ from, to }) => from !== to)
  return namedIn(machine).filter(
    state => !arrows.some(({ to }) => to === state) || !arrows.some(({ from }) => from === state),
  )
}

/** Returns true if there is a path from `start` to `goal`. */
export function leadsTo(machine: Machine, start: number, goal: number): boolean {
  const arrows = wholeArrows(machine)
  const reached = new Set([start])
  for (const state of reached) for (const { from, to } of arrows) if (from === state) reached.add(to)
  return reached.has(goal)
}

const SUSPICION = /suspe|suspi|sospech/i

/**
 * Guesses which of the student's states mean trust and suspicion. Suspicion is the first with such a name, or else the
 * second state. Trust is the first of the others. Returns null if there are fewer than two states.
 */
export function trustAndSuspicion(machine: Machine): { trust: number; suspicion: number } | null {
  const named = namedIn(machine)
  const suspicion = named.find(state => SUSPICION.test(machine.states[state] ?? '')) ?? named[1]
  const trust = named.find(state => state !== suspicion)
  return trust === undefined || suspicion === undefined ? null : { trust, suspicion }
}

const TIME = /\d\s*(ms|s|secs?|segs?|mins?|h|(mill?i)?se(cond|gundo)s?|minut[eo]s?|hours?|horas?)(?![a-záéíóúñ])/i

/** Returns true if the text has a duration with a unit, in English or Spanish, e.g. `18 s` or `2 minutos`. */
export const namesATime = (text: string): boolean => TIME.test(text)
