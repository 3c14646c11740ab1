import type { GlobalState } from '../../../sim/model/view/screen.ts'
import { balanceOf, listOf } from '../account.ts'
import type { Cap, Lists, Self } from '../types.ts'

/** Every list as its own node has it. No node ever sees these together. */
export const trueLists = ({ nodes }: GlobalState<Cap>): Lists =>
  Object.fromEntries(nodes.map(({ self: { id, disk } }) => [id, listOf(disk.lists, id)]))

export const trueBalance = (truth: GlobalState<Cap>): number => balanceOf(trueLists(truth))

/** How many posts were taken somewhere that a node does not have. */
export const postsLacked = ({ nodes }: GlobalState<Cap>, { disk }: Self): number =>
  nodes.reduce((sum, { self }) => sum + self.disk.posts.filter(({ node }) => node === self.id).length, 0) -
  disk.posts.length
