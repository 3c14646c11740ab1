// The coach of `quorum-store`: wait for a read quorum, write back, and wait for a write quorum. Before a cooperative
// round it also teaches the replica's card: store a higher version, and keep your own against a lower one.

import type { PlayText } from '#text/missions/quorum-store'
import type { NodeId } from '../../../sim/model/types.ts'
import type { CoachLesson, ScriptStep } from '../../../sim/model/view/play.ts'
import { receiveAfterPause } from '../../kit/play.ts'
import { COOPERATIVE_TIMINGS } from '../state.ts'
import type { QuorumStoreTypes, VersionedValue } from '../state.ts'
import { drawQuorums } from './quorum-picture.ts'
import type { Quorum } from './quorum-picture.ts'

type Step = ScriptStep<QuorumStoreTypes>
type Lesson = CoachLesson<QuorumStoreTypes>

const OLD: VersionedValue = { value: '103', version: [3, 'B1'] }
const NEW: VersionedValue = { value: '205', version: [4, 'A1'] }
const SIZES = { readQuorum: 3, writeQuorum: 3 }

const holdOld: Step = { set: ({ disk }) => void (disk.registers['x'] = OLD) }
const responds = (from: NodeId, versionedValue: VersionedValue): Step[] =>
  receiveAfterPause(from, { kind: 'query-response', operationId: 'A1', key: 'x', versionedValue })
const acknowledges = (from: NodeId): Step[] =>
  receiveAfterPause(from, { kind: 'store-ack', operationId: 'A1', key: 'x', version: NEW.version })

const readWithTwoResponses: Step[] = [holdOld, { request: { kind: 'read', key: 'x', ...SIZES } }, ...responds('B', OLD)]

/**
 * Returns a function that draws the five replicas as they might be, with the student's quorum and one that misses it.
 */
const riskOf =
  (
    t: PlayText,
    copies: readonly VersionedValue[],
    own: Omit<Quorum, 'color'>,
    other: Omit<Quorum, 'color'>,
  ): Lesson['drawRisk'] =>
  (self, context) => {
    const replicas = [self.id, ...self.peers].map((id, seat) => ({ id, copy: copies[seat] ?? null }))
    const quorums = [
      { ...own, color: 'accent' },
      { ...other, color: 'fault' },
    ] as const
    return drawQuorums({ ownId: self.id, replicas, quorums }, context, t)
  }

export const createCoachLessons = (t: PlayText): Lesson[] => [
  {
    script: readWithTwoResponses,
    rightOption: 'wait',
    sequel: responds('C', NEW),
    ...t.coach.readQuorum,
    drawRisk: riskOf(
      t,
      [OLD, OLD, NEW, NEW, NEW],
      { first: 0, count: 2, label: t.pictures.yourRead({ value: OLD.value }) },
      { first: 2, count: 3, label: t.pictures.missedWrite({ value: NEW.value }) },
    ),
  },
  {
    script: [...readWithTwoResponses, ...responds('C', NEW)],
    rightOption: 'write-back',
    sequel: [...acknowledges('B'), ...acknowledges('C')],
    ...t.coach.writeBack,
    drawRisk: (self, context) =>
      drawQuorums(
        {
          ownId: self.id,
          replicas: ['C', 'A', 'B', 'D', 'E'].map(id => ({ id, copy: id === 'C' ? NEW : OLD })),
          quorums: [
            { first: 0, count: 3, color: 'accent', label: t.pictures.yourRead({ value: NEW.value }) },
            { first: 2, count: 3, color: 'fault', label: t.pictures.nextRead({ value: OLD.value }) },
          ],
        },
        context,
        t,
      ),
  },
  {
    script: [
      holdOld,
      { request: { kind: 'write', key: 'x', value: '205', ...SIZES } },
      ...responds('B', OLD),
      ...responds('C', OLD),
      { act: { kind: 'store', request: 1 } },
      ...acknowledges('B'),
    ],
    rightOption: 'wait',
    sequel: acknowledges('C'),
    ...t.coach.writeQuorum,
    drawRisk: riskOf(
      t,
      [NEW, NEW, OLD, OLD, OLD],
      { first: 0, count: 2, label: t.pictures.yourWrite({ value: NEW.value }) },
      { first: 2, count: 3, label: t.pictures.nextRead({ value: OLD.value }) },
    ),
  },
]

/** Returns the script in which a replica that holds `own` is sent another version. */
const receivesStore = (own: VersionedValue, versionedValue: VersionedValue): Step[] => [
  {
    set(self) {
      self.timings = { ...self.timings, ...COOPERATIVE_TIMINGS }
      self.disk.registers['x'] = own
    },
  },
  { from: 'B', message: { kind: 'store', operationId: 'B2', key: 'x', versionedValue } },
]

/** Returns the lessons for the replica's card. After either mistake, only B and C hold a write that counted on A. */
export function createReplicaLessons(t: PlayText): Lesson[] {
  const drawRisk: Lesson['drawRisk'] = (self, context) =>
    drawQuorums(
      {
        ownId: self.id,
        replicas: ['B', 'C', 'A', 'D', 'E'].map((id, column) => ({ id, copy: column < 2 ? NEW : OLD })),
        quorums: [
          { first: 0, count: 3, color: 'accent', label: t.pictures.acknowledged({ value: NEW.value }) },
          { first: 2, count: 3, color: 'fault', label: t.pictures.nextRead({ value: OLD.value }) },
        ],
      },
      context,
      t,
    )
  return [
    { script: receivesStore(OLD, NEW), rightOption: 'overwrite', sequel: [], ...t.coach.newerStore, drawRisk },
    { script: receivesStore(NEW, OLD), rightOption: 'keep', sequel: [], ...t.coach.olderStore, drawRisk },
  ]
}
