import { oneHolder } from '#shared/invariants/index.ts'
import type { LockEvent } from '#shared/invariants/locks/mutual-exclusion.ts'
import type { Invariant } from '#shared/sim/model/claim.ts'
import { noted, script } from '../../shared/invariants/stage.ts'
import type { Step } from '../../shared/invariants/stage.ts'

/**
 * A debug log line in which a server reports that it owns a class until `untilMs` or, without `class`, that it releases
 * all of its classes.
 */
interface Line {
  time: string
  server?: string
  class?: string
  epoch?: number
  untilMs?: number
}

export interface Ownership {
  /** The number of times that a class changed its owner. */
  moves: number
  /** One sentence for each time that two servers owned a class at once, or that an epoch did not increase. */
  broken: string[]
}

/**
 * Checks the logs of several servers on one machine with the missions' `one-holder` invariant: no two hold the same
 * lock at once.
 */
export function judgeOwnership(journals: readonly string[]): Ownership {
  const lines = journals
    .flatMap(logger => logger.split('\n'))
    .filter(line => line.startsWith('{'))
    .map(line => JSON.parse(line) as Line)
    .filter(({ server }) => server !== undefined)
    .toSorted((a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0))
  const held = new Map<string, { server: string; epoch: number }>()
  const firstMs = Date.parse(lines[0]?.time ?? '')
  const events: { atMs: number; holding: LockEvent }[] = []
  const broken: string[] = []
  let moves = 0
  for (const { time, server = '', class: lock, epoch = 0, untilMs = 0 } of lines) {
    const atMs = Date.parse(time) - firstMs
    const note = (holding: LockEvent): void => {
      events.push({ atMs, holding })
    }
    if (lock === undefined) {
      for (const [one, by] of held) if (by.server === server) note({ change: 'left', lock: one, holder: server })
      continue
    }
    const before = held.get(lock)
    if (before !== undefined && before.server !== server) {
      moves++
      if (epoch <= before.epoch)
        broken.push(`${server} has ${lock} with the token ${epoch}, and ${before.server} had it with ${before.epoch}.`)
    }
    held.set(lock, { server, epoch })
    note({ change: 'taken', lock, holder: server, untilMs: untilMs - firstMs })
  }
  const steps = events.map(({ atMs, holding }): Step => ({ atMs, at: 'A', note: { shows: 'lock', ...holding } }))
  const invariant = oneHolder(noted<LockEvent>('lock'))
  const { violations: allViolations } = script({ 'one-holder': invariant as unknown as Invariant }, steps, { nodes: 1 })
  return { moves, broken: [...broken, ...allViolations.map(({ values }) => invariant.sentence(values))] }
}
