import { capitalize } from '#shared/i18n/format.ts'
import { INITIAL, isRead } from '../registers.ts'
import type { RegisterHistory } from '../registers.ts'
import {
  formatKeyPhrase,
  describeWithClient,
  describeByClient,
  describeWithoutClient,
  formatAccessValue,
} from '../describe.ts'
import type { SessionViolation } from './decide.ts'
import type { VersionEdge } from './edges.ts'

const guaranteeName = (guarantee: VersionEdge['guarantee']): string => guarantee.replaceAll('-', ' ')

/**
 * Describes a violation in a sentence that depends only on the given accesses. `propertyName` is the name of the
 * violated guarantee, as it appears in the sentence.
 */
export function describeSessionViolation(
  { operations }: RegisterHistory,
  violation: SessionViolation,
  propertyName: string,
): string {
  const operationAt = (access: number) => operations[access]!
  const value = (access: number): string => formatAccessValue(operationAt(access))
  const version = (edge: VersionEdge, end: 'from' | 'to'): string =>
    edge[end] === INITIAL ? 'the initial value' : value(edge[end])
  switch (violation.kind) {
    case 'thin-air':
      return `${capitalize(describeWithClient(operationAt(violation.read)))}, which nobody wrote and which is not the initial value.`
    case 'circle': {
      const [only] = violation.edges
      if (only !== undefined && violation.edges.length === 1) {
        const { first, second, from } = only
        if (from === only.to)
          return `${capitalize(describeWithClient(operationAt(first)))} before it wrote that itself, and no other write produced it (${guaranteeName(only.guarantee)}).`
        return `${capitalize(describeWithClient(operationAt(first)))} and then read ${value(second)}, which was there only before the first write (${guaranteeName(only.guarantee)}).`
      }
      const parts = violation.edges.map(edge => {
        const second = `${isRead(operationAt(edge.first)) === isRead(operationAt(edge.second)) ? '' : `${describeWithoutClient(operationAt(edge.second)).split(' ')[0]} `}${value(edge.second)}`
        return `${describeWithClient(operationAt(edge.first))} and then ${second}, so ${version(edge, 'from')} comes before ${version(edge, 'to')} (${guaranteeName(edge.guarantee)})`
      })
      return `${capitalize(parts.join('; '))}. No order of the writes${formatKeyPhrase(operationAt(violation.edges[0]!.first), 'to')} fits all of that.`
    }
    case 'no-assignment':
      return `Whichever of the equal values each read saw, no order of the writes satisfies ${propertyName}: ${describeByClient(operations)}.`
  }
}
