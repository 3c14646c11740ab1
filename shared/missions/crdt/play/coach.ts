// The coach of `crdt`: drop a tag that was removed, keep one that a later remove had not seen, and wait for a client's
// own add. The first two cards read alike, and only the version vector tells them apart.

import type { PlayText } from '#text/missions/crdt'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { CoachLesson, ScriptStep } from '../../../sim/model/view/play.ts'
import { add, remove } from '../or-set.ts'
import type { ItemState, Tag } from '../or-set.ts'
import { initialDisk, stateOf } from '../state.ts'
import type { CrdtTypes, Item } from '../state.ts'
import { drawReplicas } from './board.ts'

type Step = ScriptStep<CrdtTypes>
type Lesson = CoachLesson<CrdtTypes>

const A1: Tag = { origin: 'A', count: 1 }
const A2: Tag = { origin: 'A', count: 2 }
const D2: Tag = { origin: 'D', count: 2 }
const INITIAL = initialDisk(NODE_IDS.slice(0, 5))
const MILK = stateOf(INITIAL, 'milk')
/** Long enough for the node to merge a state that needs no further verdict. */
const PAUSE: Step = { afterMs: 750 }

const hold = (item: Item, state: ItemState): Step => ({ set: ({ disk }) => void (disk.items[item] = state) })
const receive = (from: NodeId, item: Item, state: ItemState): Step => ({
  from,
  message: { kind: 'state', item, state },
})

/** Returns a function that draws the five replicas, of which `holders` have the tag and `wrong` mislead a client. */
const riskOf =
  (
    t: PlayText,
    title: string,
    item: Item,
    tag: Tag,
    { holders, wrong }: { holders: string; wrong: string },
  ): Lesson['drawRisk'] =>
  ({ id: ownId, peers }, context) => {
    const replicas = [ownId, ...peers].map(id => ({
      id,
      tags: holders.includes(id) ? [tag] : [],
      isWrong: wrong.includes(id),
    }))
    return drawReplicas({ ownId, item, replicas, title }, context, t)
  }

export const createCoachLessons = (t: PlayText): Lesson[] => [
  {
    script: [receive('C', 'milk', remove(MILK, 70_000))],
    rightOption: 'drop',
    sequel: [PAUSE],
    ...t.coach.removed,
    drawRisk: riskOf(t, t.pictures.neverRemoved, 'milk', A1, { holders: 'A', wrong: 'A' }),
  },
  {
    script: [hold('milk', add(MILK, A2, 50_000)), receive('C', 'milk', remove(MILK, 70_000))],
    rightOption: 'keep',
    sequel: [PAUSE],
    ...t.coach.concurrent,
    drawRisk: riskOf(t, t.pictures.lostEverywhere, 'milk', A2, { holders: '', wrong: 'ABCDE' }),
  },
  {
    script: [{ request: { kind: 'read-own', item: 'eggs', tag: D2 } }],
    rightOption: 'wait',
    sequel: [
      PAUSE,
      receive('D', 'eggs', add(stateOf(INITIAL, 'eggs'), D2, 99_000)),
      PAUSE,
      { act: { kind: 'decide', verdict: 'keep', ...D2 } },
      PAUSE,
      { act: { kind: 'answer', request: 1 } },
    ],
    ...t.coach.ownAdd,
    drawRisk: riskOf(t, t.pictures.ownAddMissing, 'eggs', D2, { holders: 'D', wrong: 'A' }),
  },
]
