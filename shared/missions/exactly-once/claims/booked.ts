import type { Table } from '../../../invariants/common/table.ts'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { FactNo, NodeId, SimMs } from '../../../sim/model/types.ts'
import type { Charge, ExactlyOnce } from '../types.ts'

/** Who did something and when, with the fact that shows it. */
export interface Deed {
  fact: FactNo
  node: NodeId
  atMs: SimMs
}
export const deedOf = ({ n, node, atMs }: FactOf<'stored' | 'sent' | 'replied'>): Deed => ({ fact: n, node, atMs })

/** The bank's book as the judge knows it: from what has reached the disk. */
export interface Booked {
  /** How many entries it has. */
  count: number
  /** The first booking of each purchase. */
  first: Table<Deed & { key: string }>
}
export const newBooked = (): Booked => ({ count: 0, first: {} })

/** Takes note of a write, and returns the entries that are new. A book only grows, and a till's is empty. */
export function readBook(booked: Booked, fact: FactOf<'stored'>): (Charge & { place: number; isFirst: boolean })[] {
  return (fact.disk as ExactlyOnce['disk']).book.slice(booked.count).map(charge => {
    const isFirst = booked.first[charge.purchase] === undefined
    if (isFirst) booked.first[charge.purchase] = { ...deedOf(fact), key: charge.key }
    return { ...charge, place: booked.count++, isFirst }
  })
}
