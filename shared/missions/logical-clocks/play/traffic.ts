// The chart of `logical-clocks`: what became of the copies of each operation. A short retransmission interval shows as
// duplicates, and a long one as operations that are held back behind a lost cause.

import type { PlayText } from '#text/missions/logical-clocks'
import type { Fact } from '../../../sim/model/facts.ts'
import { cloneJson } from '../../../util/json.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Chart } from '../../../sim/model/view/chart.ts'
import type { LogicalClocksTypes } from '../state.ts'
import { eventOf } from '../tracking.ts'

/** How many operations the chart follows. */
export const OPERATIONS_MAX = 6

/** How far an operation has got on its way into one node's log. */
export type Transfer = { status: 'sent' | 'lost' | 'resent' | 'held' | 'delivered'; duplicates: number }

export type Traffic = {
  /** The latest operations, oldest first. */
  operations: { id: string; origin: NodeId; transfers: { [to: NodeId]: Transfer } }[]
  /** The number of messages that were not lost, and the sum of their delays. */
  arrivalCount: number
  totalDelayMs: number
}

/** Returns the mean time for a message and its reply. */
export const roundTripMs = ({ arrivalCount, totalDelayMs }: Traffic): number =>
  100 * Math.round((2 * totalDelayMs) / Math.max(1, arrivalCount) / 100)

const hasArrived = ({ status }: Transfer): boolean => status === 'held' || status === 'delivered'

function fold(traffic: Traffic, fact: Fact<LogicalClocksTypes>): void {
  const transfersOf = (id: string) => traffic.operations.find(operation => operation.id === id)?.transfers ?? {}
  if (fact.kind === 'acted') {
    const event = eventOf(fact)
    if (event === null) return
    if (event.applies === null)
      traffic.operations = [...traffic.operations, { id: event.name, origin: fact.node, transfers: {} }].slice(
        -OPERATIONS_MAX,
      )
    const transfer = transfersOf(event.applies ?? event.name)[fact.node]
    if (transfer !== undefined) transfer.status = 'delivered'
  } else if (fact.kind === 'sent') {
    traffic.arrivalCount += fact.arrivals.length
    for (const delayMs of fact.arrivals) traffic.totalDelayMs += delayMs
    if (fact.body.kind !== 'operation') return
    const transfers = transfersOf(fact.body.entry.id)
    const isLost = fact.arrivals.length === 0
    const transfer = (transfers[fact.to] ??= { status: isLost ? 'lost' : 'sent', duplicates: 0 })
    if (transfer.status === 'lost' && !isLost) transfer.status = 'resent'
  } else if (fact.kind === 'delivered' && fact.body.kind === 'operation') {
    const transfer = transfersOf(fact.body.entry.id)[fact.node]
    if (transfer === undefined) return
    if (hasArrived(transfer)) transfer.duplicates++
    else transfer.status = 'held'
  }
}

/** Counts what is lost, held back and duplicated among these operations. */
export function countTransfers(operations: Traffic['operations']) {
  const transfers = operations.flatMap(operation => Object.values(operation.transfers))
  return {
    lost: transfers.filter(({ status }) => status === 'lost').length,
    held: transfers.filter(({ status }) => status === 'held').length,
    duplicates: transfers.reduce((sum, { duplicates }) => sum + duplicates, 0),
  }
}

export const createTrafficChart = (t: PlayText['traffic']): Chart<Traffic, Traffic> => ({
  metricIds: ['spreading', 'settled', 'messages'],
  init: () => ({ operations: [], arrivalCount: 0, totalDelayMs: 0 }),
  fold,
  data: cloneJson,
  task: () => ({ text: t.task, isMet: false }),
  outcome: traffic => t.outcome({ ms: roundTripMs(traffic) }),
  historyPanel: ({ operations }) => ({
    ...t.history,
    head: [t.columns.id, t.columns.lost, t.columns.held, t.columns.duplicates],
    rows: operations.map(operation => {
      const { lost, held, duplicates } = countTransfers([operation])
      return { key: operation.id, cells: [operation.id, lost, held, duplicates].map(String) }
    }),
  }),
})
