import { capital } from '../../i18n/format.ts'
import type { Registers } from '../registers.ts'
import {
  objectOf,
  describeWithClient,
  describeByClient,
  describeSequence,
  formatAccessValue,
  describeWrite,
} from '../tell.ts'
import type { CausalBreak } from './decide.ts'
import type { BadPattern } from './bad-pattern.ts'
import { groundsOf, wayOf } from './way.ts'
import type { Step } from './way.ts'

/** Describes a path in prose. Consecutive causal steps form one clause; each inferred step cites the read behind it. */
function describePath(registers: Registers, way: readonly Step[]): string {
  const { operations } = registers
  const parts: string[] = []
  let row: number[] = []
  const close = (): void => {
    if (row.length > 1) parts.push(describeSequence(row.map(at => operations[at]!)))
    row = []
  }
  for (const { from, to, inferred } of way) {
    if (inferred === null) row.push(...(row.length === 0 ? [from] : []), to)
    else {
      close()
      const reader = operations[inferred.reader]!
      const read = describeWithClient(reader)
      const write = (at: number): string =>
        `${operations[at]!.client === reader.client ? `its own ${formatAccessValue(operations[at]!)}` : describeWrite(operations[at]!)}${objectOf(operations[at]!, 'in')}`
      parts.push(
        inferred.why === 'overwritten'
          ? `${read} and knew of ${write(from)}, so that came before ${write(to)}`
          : `${read} and not yet ${write(to)}, so that came later`,
      )
    }
  }
  close()
  return parts.join('; ')
}

/** Describes the pattern's path, followed by the path that justifies each inferred step. */
function describeWithJustification(registers: Registers, found: BadPattern): string {
  const way = wayOf(found)
  const grounds = way.flatMap(({ inferred }) =>
    inferred === null ? [] : [describePath(registers, groundsOf(found, inferred))],
  )
  return [...new Set([describePath(registers, way), ...grounds])].filter(part => part !== '').join('; ')
}

/**
 * Describes a violation in a sentence that depends only on the accesses in `registers`. `propertyName` is the name of
 * the violated consistency model, as it appears in the sentence.
 */
export function describeCausalViolation(registers: Registers, found: CausalBreak, promised: string): string {
  const { operations } = registers
  const read = (at: number): string => capital(describeWithClient(operations[at]!))
  switch (found.kind) {
    case 'thin-air-read':
      return `${read(found.read)}, which nobody wrote and which was not there at the start.`
    case 'cyclic-co':
      return `Each of these comes before the next, and the last before the first: ${describePath(registers, wayOf(found))}.`
    case 'write-co-init-read':
      return `${read(found.read)}, the value at the start, but it knew of a write: ${describePath(registers, wayOf(found))}.`
    case 'write-co-read':
      return `${read(found.read)}, but it knew that ${formatAccessValue(operations[found.newer]!)} had come after that: ${describePath(registers, wayOf(found))}.`
    case 'cyclic-cf':
      return `No order of all writes fits what was known: ${describePath(registers, wayOf(found))}.`
    case 'write-hb-init-read':
    case 'cyclic-hb': {
      const client = operations[found.kind === 'cyclic-hb' ? found.inferred.at(-1)!.reader : found.read]!.client
      return `Client ${client} cannot have seen the writes in any one order: ${describeWithJustification(registers, found)}.`
    }
    case 'cyclic-view':
      return `There is no one order of all this: ${describeWithJustification(registers, found)}.`
    case 'no-assignment':
      return `Whichever of the equal values each read saw, this breaks ${promised}: ${describeByClient(operations)}.`
  }
}
