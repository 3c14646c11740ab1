import { oneHolder } from '#shared/invariants/index.ts'
import type { LockEvent } from '#shared/invariants/locks/mutual-exclusion.ts'
import { noteExtractor, runScript } from '../../shared/invariants/scripted-run.ts'
import type { Step } from '../../shared/invariants/scripted-run.ts'

/**
 * A debug log line in which a server reports that it owns a class until `untilMs` or, without `class`, that it releases
 * all of its classes.
 */
interface LeaseLogLine {
  time: string
  server?: string
  class?: string
  epoch?: number
  untilMs?: number
}

export interface Ownership {
  /** The number of times that a class changed its owner. */
  transfers: number
  /** One sentence for each time that two servers owned a class at once, or that an epoch did not increase. */
  violations: string[]
}

/**
 * Checks the logs of several servers on one machine with the missions' `one-holder` invariant: no two hold the same
 * lock at once.
 */
export function checkOwnership(loggers: readonly string[]): Ownership {
  const lines = loggers
    .flatMap(logger => logger.split('\n'))
    .filter(line => line.startsWith('{'))
    .map(line => JSON.parse(line) as LeaseLogLine)
    .filter(({ server }) => server !== undefined)
    .toSorted((a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0))
  const held = new Map<string, { server: string; epoch: number }>()
  const firstMs = Date.parse(lines[0]?.time ?? '')
  const events: { atMs: number; holding: LockEvent }[] = []
  const violations: string[] = []
  let transfers = 0
  for (const { time, server = '', class: lock, epoch = 0, untilMs = 0 } of lines) {
    const atMs = Date.parse(time) - firstMs
    const note = (holding: LockEvent): void => {
      events.push({ atMs, holding })
    }
    if (lock === undefined) {
      for (const [classId, owner] of held)
        if (owner.server === server) note({ change: 'left', lock: classId, holder: server })
      continue
    }
    const before = held.get(lock)
    if (before !== undefined && before.server !== server) {
      transfers++
      if (epoch <= before.epoch)
        violations.push(
          `${server} has ${lock} with the token ${epoch}, and ${before.server} had it with ${before.epoch}.`,
        )
    }
    held.set(lock, { server, epoch })
    note({ change: 'taken', lock, holder: server, untilMs: untilMs - firstMs })
  }
  const steps = events.map(({ atMs, holding }): Step => ({ atMs, node: 'A', note: { shows: 'lock', ...holding } }))
  const invariant = oneHolder(noteExtractor<LockEvent>('lock'))
  const { violations: allViolations } = runScript({ 'one-holder': invariant }, steps, {
    nodes: 1,
  })
  for (const { values } of allViolations) {
    const { lock, first, firstMs, untilMs, second, secondMs } = values
    violations.push(`${first} held ${lock} from ${firstMs} to ${untilMs} ms, and ${second} took it at ${secondMs} ms.`)
  }
  return { transfers, violations }
}
