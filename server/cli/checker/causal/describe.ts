import { describeOperation, formatKey } from '#shared/consistency/linearizable/explain/format.ts'
import { capitalize } from '#shared/i18n/format.ts'
import type { RegisterHistory } from '../registers.ts'
import { describeByClient, describeSequence, formatAccessValue, describeWrite } from '../describe.ts'
import type { CausalViolation } from './decide.ts'
import type { BadPattern } from './graph.ts'
import { justifyingPath, patternPath } from './path.ts'
import type { PathEdge } from './path.ts'

/** Describes a path in prose. Consecutive causal steps form one clause; each inferred step cites the read behind it. */
function describePath(registers: RegisterHistory, path: readonly PathEdge[]): string {
  const { operations } = registers
  const parts: string[] = []
  let chain: number[] = []
  const flush = (): void => {
    if (chain.length > 1) parts.push(describeSequence(chain.map(access => operations[access]!)))
    chain = []
  }
  for (const { from, to, inferred } of path) {
    if (inferred === null) chain.push(...(chain.length === 0 ? [from] : []), to)
    else {
      flush()
      const reader = operations[inferred.reader]!
      const read = describeOperation(reader)
      const write = (access: number): string =>
        `${operations[access]!.client === reader.client ? `its own ${formatAccessValue(operations[access]!)}` : describeWrite(operations[access]!)}${formatKey('in', operations[access]!)}`
      parts.push(
        inferred.reason === 'overwritten'
          ? `${read} and knew of ${write(from)}, so that came before ${write(to)}`
          : `${read} and not yet ${write(to)}, so that came later`,
      )
    }
  }
  flush()
  return parts.join('; ')
}

/** Describes the pattern's path, followed by the path that justifies each inferred step. */
function describeWithJustification(registers: RegisterHistory, violation: BadPattern): string {
  const path = patternPath(violation)
  const justifications = path.flatMap(({ inferred }) =>
    inferred === null ? [] : [describePath(registers, justifyingPath(violation, inferred))],
  )
  return [...new Set([describePath(registers, path), ...justifications])].filter(part => part !== '').join('; ')
}

/**
 * Describes a violation in a sentence that depends only on the accesses in `registers`. `propertyName` is the name of
 * the violated consistency model, as it appears in the sentence.
 */
export function describeCausalViolation(
  registers: RegisterHistory,
  violation: CausalViolation,
  propertyName: string,
): string {
  const { operations } = registers
  const read = (access: number): string => capitalize(describeOperation(operations[access]!))
  switch (violation.kind) {
    case 'thin-air-read':
      return `${read(violation.read)}, which nobody wrote and which is not the initial value.`
    case 'cyclic-co':
      return `Each of these comes before the next, and the last before the first: ${describePath(registers, patternPath(violation))}.`
    case 'write-co-init-read':
      return `${read(violation.read)}, the initial value, but it knew of a write: ${describePath(registers, patternPath(violation))}.`
    case 'write-co-read':
      return `${read(violation.read)}, but it knew that ${formatAccessValue(operations[violation.newer]!)} had come after that: ${describePath(registers, patternPath(violation))}.`
    case 'cyclic-cf':
      return `No order of all writes fits what was known: ${describePath(registers, patternPath(violation))}.`
    case 'write-hb-init-read':
    case 'cyclic-hb': {
      const client =
        operations[violation.kind === 'cyclic-hb' ? violation.inferred.at(-1)!.reader : violation.read]!.client
      return `Client ${client} cannot have seen the writes in any single order: ${describeWithJustification(registers, violation)}.`
    }
    case 'cyclic-view':
      return `No single order fits these operations: ${describeWithJustification(registers, violation)}.`
    case 'no-assignment':
      return `Whichever of the equal values each read saw, this violates ${propertyName}: ${describeByClient(operations)}.`
  }
}
