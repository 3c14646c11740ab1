import type { NodeId } from '../../sim/model/types.ts'
import type { Counts, List, Lists, Self } from './types.ts'

/**
 * One account, of which every node holds a part that it may pay out without asking anybody: escrow (O'Neil, "The escrow
 * transactional method", 1986), kept as the bounded counter of Balegas et al., "Extending eventually consistent cloud
 * databases for enforcing numeric invariants", 2015.
 */

/** What each node holds of the account when a round begins. */
export const FIRST_PART = 20

export const newList = (): List => ({ entries: 0, deposited: 0, paid: 0, lent: {} })
export const listOf = (lists: Lists, node: NodeId): List => lists[node] ?? newList()
export const copyOfList = (list: List): List => ({ ...list, lent: { ...list.lent } })

/** All that one node has lent to another, as far as these lists tell. */
export const lentBy = (lists: Lists, lender: NodeId, borrower: NodeId): number => lists[lender]?.lent[borrower] ?? 0

/** A node's part of the account by these lists. Its own copies never show more than it has: a loan may be under way. */
export function partOf(lists: Lists, node: NodeId): number {
  const { deposited, paid } = listOf(lists, node)
  let part = FIRST_PART + deposited - paid
  for (const other in lists) part += lentBy(lists, other, node) - lentBy(lists, node, other)
  return part
}

/** The whole account by these lists. Loans move money, and make none. */
export const balanceOf = (lists: Lists): number =>
  Object.values(lists).reduce((sum, { deposited, paid }) => sum + FIRST_PART + deposited - paid, 0)

export const countsOf = (lists: Lists): Counts =>
  Object.fromEntries(Object.entries(lists).map(([node, { entries }]) => [node, entries]))

/** What a node believes that it may pay. */
export const ownPart = ({ id, disk }: Pick<Self, 'id' | 'disk'>): number => partOf(disk.lists, id) + disk.kept

/** Counts a new entry in the own list, which the caller fills in. */
export function newEntry({ id, disk }: Self): List {
  const list = (disk.lists[id] ??= newList())
  list.entries++
  return list
}
