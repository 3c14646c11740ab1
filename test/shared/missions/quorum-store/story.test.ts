import { describe, expect, test } from 'vitest'
import { mission } from '#shared/missions/quorum-store/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { cloneJson } from '#shared/util/json.ts'
import { memoize } from '../../../helpers/memoize.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { findStoryErrors, storiesToCheck } from '../../review/story/checks.ts'
import { playMessyRound } from '../../review/story/messy-round.ts'

type Case = { seed: number; id: string }

const UNFINISHED_WRITE_BACK: Case = { seed: 8, id: '544' }
const EARLY_ACK: Case = { seed: 8, id: '2461' }
const READ_IN_MINORITY: Case = { seed: 9, id: '3010' }
const STORE_OF_TWO_OPERATIONS: Case = { seed: 9_006, id: '629' }
const WHAT_IF_WITH_TWO_OPERATIONS: Case = { seed: 9_003, id: '2696' }

/** A mission whose requests keep their counts when a node overwrites its value. The rare what-if above arose in it. */
function withFixedCounts(base: Mission): Mission {
  const overwrite = base.protocol.actions['overwrite']!
  const perform: typeof overwrite.perform = (self, ...rest) => {
    const memory = cloneJson(self.memory)
    overwrite.perform(self, ...rest)
    Object.assign(self.memory as object, memory)
  }
  const actions = { ...base.protocol.actions, overwrite: { ...overwrite, perform } }
  return { ...base, protocol: { ...base.protocol, actions } }
}

describe('the story of a messy round', tierOf(mission), () => {
  const round = memoize((seed: number) => playMessyRound(mission, seed))
  const storyOf = memoize(
    ({ seed, id }: Case) => storiesToCheck(mission, round(seed), [round(seed).results.incidents.find(id)])[0]!.story,
  )
  const sentenceOf = (incident: Case, kind: string) =>
    storyOf(incident)
      .steps.find(step => step.kind === kind)
      ?.sentence.replaceAll(/\s/g, ' ')

  test('names the write whose value was not written back', () => {
    expect(sentenceOf(UNFINISHED_WRITE_BACK, 'context')).toBe('Client 4 began to write p = 401 at node D.')
  })

  test('keeps a what-if on its key, although the client reads another one next', () => {
    expect(sentenceOf(UNFINISHED_WRITE_BACK, 'what-if')).toContain('3 replicas would have held 401')
  })

  test('names the lost store, although the partition dropped more queries', () => {
    expect(sentenceOf(READ_IN_MINORITY, 'fault')).toBe(
      'The partition dropped the “store” message from node D to node B.',
    )
  })

  test('gives an early acknowledgement the stale read as its harm, and the store that its reader missed', () => {
    expect(storyOf(EARLY_ACK).incident).toMatchObject({
      violation: { invariant: 'read-your-writes' },
      fault: { message: { node: 'A', to: 'B', body: { kind: 'store' } } },
    })
  })

  test.each([
    ['keptOlder', STORE_OF_TWO_OPERATIONS, mission],
    ['earlyAck', WHAT_IF_WITH_TWO_OPERATIONS, withFixedCounts(mission)],
  ])('of %s leaves out the acknowledgements of other operations', (code, { seed, id }, variant) => {
    const played = playMessyRound(variant, seed)
    const [checked] = storiesToCheck(variant, played, [played.results.incidents.find(id)])
    expect(checked?.incident.mistake?.code).toBe(code)
    expect(findStoryErrors(checked!)).toEqual([])
  })

  test('blames a write without a quorum only on its acknowledgement', () => {
    const early = round(EARLY_ACK.seed)
      .results.occurrences()
      .filter(({ effect }) => effect.invariant === 'quorum-before-ack')
    expect(new Set(early.map(({ blamed }) => blamed?.choice))).toEqual(new Set(['reply-ok']))
  })
})

test('the lane of a replica shows a store that waits in its inbox', tierOf(mission), () => {
  const round = playMessyRound(mission, 2)
  const [checked] = storiesToCheck(mission, round, [round.results.incidents.find('818')])
  const labels = checked!.story.steps[0]!.diagram.lanes.flatMap(({ states }) => states.map(({ label }) => label))
  expect(labels).toContainEqual(expect.stringMatching(/, 202 in inbox$/))
  expect(findStoryErrors(checked!)).toEqual([])
})
