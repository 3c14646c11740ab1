import type { Operation } from '#shared/consistency/history.ts'
import { describeOperation, defaultNaming, formatValue } from '#shared/consistency/linearizable/explain/format.ts'
import { valueOf } from './registers.ts'

const LISTED_MAX = 8

/** Describes an operation with its client, such as `client 3 read 4 from x`. */
export const describeWithClient = (operation: Operation): string => describeOperation(operation, defaultNaming)

/** Describes an operation without its client, such as `read 4 from x`. */
export const describeWithoutClient = (operation: Operation): string =>
  describeOperation(operation, { client: () => '' }).slice(1)

/** Formats the value written or read. */
export const formatAccessValue = (operation: Operation): string => formatValue(valueOf(operation))

/** Describes a write as a noun phrase, such as `the 4 of client 3`. */
export const describeWrite = (operation: Operation): string =>
  `the ${formatAccessValue(operation)} of ${defaultNaming.client(operation.client)}`

/**
 * Describes a sequence of operations, joining consecutive ones of the same client: `client 1 wrote 2 to x and then
 * wrote 3 to y; client 2 read 3 from y`.
 */
export function describeSequence(operations: readonly Operation[]): string {
  return operations
    .map((op, index) => {
      const previous = operations[index - 1]
      return previous === undefined
        ? describeWithClient(op)
        : previous.client === op.client
          ? ` and then ${describeWithoutClient(op)}`
          : `; ${describeWithClient(op)}`
    })
    .join('')
}

/** Describes the operations client by client, in program order. Truncates long lists. */
export function describeByClient(operations: readonly Operation[]): string {
  const listed = operations.slice(0, LISTED_MAX)
  const more = operations.length - listed.length
  const clients = [...new Set(listed.map(({ client }) => client))]
  // An indeterminate operation precedes nothing, so joining it with "and then" would imply an order.
  const rows = clients.flatMap(client => {
    const clientOps = listed.filter(op => op.client === client)
    return [
      clientOps.filter(({ status }) => status === 'ok'),
      ...clientOps.filter(({ status }) => status !== 'ok').map(op => [op]),
    ].filter(row => row.length > 0)
  })
  return rows.map(describeSequence).join('; ') + (more > 0 ? `; and ${more} more` : '')
}
