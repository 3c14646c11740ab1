// Adds the text to each start position, with the question that the class discusses after playing it.

import type { PositionsText } from '#text/missions/crdt'
import type { Fact } from '../../../sim/model/facts.ts'
import type { ClosingQuestion } from '../../../sim/model/start-position.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import { withClosing } from '../../kit/play.ts'
import { contentOf } from '../metrics.ts'
import { tagName } from '../or-set.ts'
import { diskAfterOutage, diskOf, fiveLists, heal, lastSeat, NODES } from '../positions.ts'
import { stateOf } from '../state.ts'
import type { CrdtFactTypes, CrdtTypes, Disk, Item } from '../state.ts'
import { SMALL_SIDE } from '../workload.ts'

/** The columns of the closing picture. Milk is last, because a row can be struck out only from some column on. */
const PICTURED_ITEMS: readonly Item[] = ['bread', 'eggs', 'milk']

function watchHeal(t: PositionsText['heal']): ReturnType<ClosingQuestion['watch']> {
  const disks = new Map(NODES.map(id => [id, diskOf(id)]))
  let dropper: NodeId | null = null
  return {
    onFact(fact: Fact<CrdtFactTypes>) {
      if (fact.kind === 'stored') disks.set(fact.node, fact.disk)
      if (fact.kind !== 'acted' || fact.action.kind !== 'decide') return
      const { item, verdict, isSeen } = fact.action
      if (item === 'milk' && verdict === 'drop' && !isSeen) dropper ??= fact.node
    },
    outcome() {
      const holders = [...disks].filter(([, disk]) => stateOf(disk, 'milk').tags.length > 0).map(([id]) => id)
      const hasConverged = new Set([...disks.values()].map(contentOf)).size === 1
      const unharmed = hasConverged ? t.verdicts.converged : t.verdicts.different
      const lost = SMALL_SIDE.filter(id => !holders.includes(id))
      return {
        verdict: dropper === null ? unharmed : t.verdicts.dropped,
        story: [
          ...(dropper === null ? [] : [t.droppedBy({ node: dropper })]),
          t.holders({ count: holders.length, total: NODES.length }),
        ].join(' '),
        lostFrom: Object.fromEntries(lost.map(id => [id, PICTURED_ITEMS.indexOf('milk')])),
      }
    },
  }
}

const rowOf = (disk: Disk): string[] => PICTURED_ITEMS.map(item => stateOf(disk, item).tags.map(tagName).join() || '–')

function watchLastSeat(t: PositionsText['lastSeat']): ReturnType<ClosingQuestion['watch']> {
  const sellers: NodeId[] = []
  const bookingCounts = new Map<NodeId, number>()
  return {
    onFact(fact: Fact<CrdtTypes>) {
      if (fact.kind === 'replied' && fact.reply.kind === 'booked') sellers.push(fact.node)
      if (fact.kind === 'stored') bookingCounts.set(fact.node, stateOf(fact.disk, 'booking').tags.length)
    },
    outcome() {
      const overbooked = [...bookingCounts.values()].filter(count => count > 1).length
      return {
        verdict:
          sellers.length > 1 ? t.verdicts.oversold : sellers.length === 1 ? t.verdicts.soldOnce : t.verdicts.unsold,
        story: t.story({
          sellerCount: new Set(sellers).size,
          sellers: [...new Set(sellers)],
          overbooked,
          total: lastSeat.nodes,
        }),
        lostFrom: {},
      }
    },
  }
}

function watchFiveLists(t: PositionsText['fiveLists']): ReturnType<ClosingQuestion['watch']> {
  const disks = new Map(fiveLists.seats.map(id => [id, diskAfterOutage(id)]))
  return {
    onFact(fact: Fact<CrdtTypes>) {
      if (fact.kind === 'stored') disks.set(fact.node, fact.disk)
    },
    outcome() {
      const replicas = [...disks.values()]
      const count = replicas.filter(disk => stateOf(disk, 'bread').tags.length > 0).length
      return {
        verdict: new Set(replicas.map(contentOf)).size === 1 ? t.verdicts.converged : t.verdicts.different,
        story: t.holders({ count, total: replicas.length }),
        lostFrom: {},
      }
    },
  }
}

export function createPositions(t: PositionsText) {
  const healRows = Object.fromEntries(NODES.map(id => [id, rowOf(diskOf(id))]))
  const seatRows = Object.fromEntries(lastSeat.seats.toSorted().map(id => [id, [t.lastSeat.free]]))
  const listRows = Object.fromEntries(fiveLists.seats.map(id => [id, rowOf(diskAfterOutage(id))]))
  const { title, brief, cue, closing } = t.fiveLists
  const listText = {
    intro: { title, brief, cues: { opening: { text: cue } } },
    closing,
    picture: { ...t.heal.picture, lost: '' },
  }
  return {
    heal: withClosing(heal, t.heal, healRows, () => watchHeal(t.heal)),
    'last-seat': withClosing(lastSeat, t.lastSeat, seatRows, () => watchLastSeat(t.lastSeat)),
    'five-lists': withClosing(fiveLists, listText, listRows, () => watchFiveLists(t.fiveLists)),
  }
}
