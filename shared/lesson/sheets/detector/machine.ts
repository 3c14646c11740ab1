import { isWritten } from '../prose.ts'
import type { Answers as Machine, Arrow } from './shape.ts'

/** An arrow with both its ends. */
export type WholeArrow = Arrow & { from: number; to: number }

/** The places of the states that have a name. */
export const namedIn = ({ states }: Machine): number[] =>
  states.flatMap((name, place) => (isWritten(name) ? [place] : []))

/** Whether an arrow leads from a named state to a named state. */
export const isWhole = ({ states }: Machine, arrow: Arrow): arrow is WholeArrow =>
  [arrow.from, arrow.to].every(end => end !== null && isWritten(states[end] ?? ''))

/** The arrows that are drawn and counted. */
export const wholeArrows = (machine: Machine): WholeArrow[] => machine.arrows.filter(arrow => isWhole(machine, arrow))

/** The named states that no arrow from another state reaches, or that none leaves for another. */
export function looseStates(machine: Machine): number[] {
  const arrows = wholeArrows(machine).filter(({ from, to }) => from !== to)
  return namedIn(machine).filter(
    state => !arrows.some(({ to }) => to === state) || !arrows.some(({ from }) => from === state),
  )
}

/** Whether arrows lead from one state to another, over any others. */
export function leadsTo(machine: Machine, start: number, goal: number): boolean {
  const arrows = wholeArrows(machine)
  const reached = new Set([start])
  for (const state of reached) for (const { from, to } of arrows) if (from === state) reached.add(to)
  return reached.has(goal)
}

const SUSPICION = /suspe|suspi|sospech/i

/**
 * Which states mean trust and suspicion. Names are the student's own, so suspicion is the first that is called so,
 * else the second; trust is the first of the others. Null with fewer than two states.
 */
export function trustAndSuspicion(machine: Machine): { trust: number; suspicion: number } | null {
  const named = namedIn(machine)
  const suspicion = named.find(state => SUSPICION.test(machine.states[state] ?? '')) ?? named[1]
  const trust = named.find(state => state !== suspicion)
  return trust === undefined || suspicion === undefined ? null : { trust, suspicion }
}

const TIME = /\d\s*(ms|s|secs?|segs?|mins?|h|(mill?i)?se(cond|gundo)s?|minut[eo]s?|hours?|horas?)(?![a-záéíóúñ])/i

/** Whether words name a time with its unit, in English or Spanish: `18 s`, `2 minutos`. */
export const namesATime = (words: string): boolean => TIME.test(words)
