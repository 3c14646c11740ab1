import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { chooseFirstStories, chooseFurtherStories, featuredStoryOf } from '#shared/review/story/choose.ts'
import type { StorySource } from '#shared/review/story/choose.ts'
import type { StoredStory } from '#shared/review/story/stored-story.ts'
import type { Incident } from '#shared/sim/model/incident.ts'
import { partial } from '../../../helpers/partial.ts'
import { INITIAL_RESULT } from '../../analysis/results.ts'

const election = missions['election']!
const mission = { ...election, scoring: { ...election.scoring, centralMistakes: ['central'] } }

/** An id begins with the code of the mistake. A `crowded` incident is clean, but its story is not projectable. */
const incidentOf = (id: string): Incident =>
  partial<Incident>({
    id,
    node: 'A',
    mistake: id.startsWith('blameless') ? null : { code: id.split(' ')[0]! },
    decision: { atMs: 0 },
    violation: { severity: 'severe' },
    complaint: null,
    spanMs: 0,
    isClean: !id.includes('unclean'),
  })

const nameOf = (story: StoredStory | null) =>
  story && (story.cluster === null ? 'example' : (story.incident?.id ?? `correct in ${story.cluster}`))

/** Chooses among clusters that have the incidents with these ids. `directed` stands for a fault of the instructor's. */
async function choose(...clusters: string[][]) {
  let buildCount = 0
  const source: StorySource = {
    mission,
    surveys: clusters.map((ids, cluster) => ({
      cluster,
      result: { ...INITIAL_RESULT, safety: { ...INITIAL_RESULT.safety, causes: ids.length } },
      outlines: ids.filter(id => id !== 'directed').map(incidentOf),
      blameless: ids.find(id => id.startsWith('blameless')) ?? null,
      isDirected: ids.includes('directed'),
    })),
    isClean: async (_, { id }) => incidentOf(id).isClean,
    async build(request) {
      buildCount++
      if (request === 'example') return partial<StoredStory>({ cluster: null })
      const { cluster, incident: id, mustBeProjectable } = request
      if (mustBeProjectable && id?.includes('crowded')) return null
      return { ...partial<StoredStory>({ cluster }), incident: id === null ? null : incidentOf(id) }
    },
  }
  const first = await chooseFirstStories(source)
  const batches = [first, await chooseFurtherStories(source, first)]
  return {
    buildCount,
    names: batches.map(({ stories }) => stories.map(nameOf)),
    featured: (...projected: number[]) => nameOf(featuredStoryOf(batches, projected)),
  }
}

describe("a class's stories", () => {
  test('begin with the best incident of any cluster that is clean and projectable', async () => {
    const { names } = await choose(['central unclean', 'central crowded', 'side'], ['central'])
    expect(names).toEqual([['central'], ['side']])
  })

  test('continue with the example if that incident is not central', async () => {
    expect((await choose(['side'])).names).toEqual([['side', 'example'], []])
  })

  test('offer three alternatives: other mistakes first, and then other clusters', async () => {
    const { names } = await choose(['central 1', 'central 2', 'central 3', 'side'], ['central 4'])
    expect(names).toEqual([['central 1'], ['side', 'central 4', 'central 2']])
  })

  test("are the example and a safe cluster's correct decision if no incident is projectable", async () => {
    expect((await choose(['central unclean'], [])).names).toEqual([['example', 'correct in 1'], []])
  })

  test("open on the instructor's fault if no incident is projectable, with the example on offer", async () => {
    expect((await choose([], ['directed'])).names).toEqual([['correct in 1', 'example'], []])
  })

  test.each(['central unclean', 'central crowded'])("put a mistake before the instructor's fault: %s", async id => {
    expect((await choose([id], ['directed'])).names[0]).toEqual([id, 'correct in 1', 'example'])
  })

  test("have the instructor's fault in place of the example after a side issue", async () => {
    expect((await choose(['side'], ['directed'])).names).toEqual([['side', 'correct in 1'], []])
  })

  test('have no example beside a violation for which nobody is to blame', async () => {
    expect((await choose(['directed'], ['blameless unclean'])).names[0]).toEqual(['blameless unclean'])
  })

  test('cost a bounded number of replays', async () => {
    expect((await choose(...Array.from({ length: 60 }, () => ['central crowded']))).buildCount).toBe(15)
  })
})

describe('featuredStoryOf', () => {
  test("is the last of the class's own stories that was projected, or else the default", async () => {
    const { featured } = await choose(['side 1', 'side 2'])
    expect([featured(), featured(2, 1), featured(2, 0), featured(9)]).toEqual(['side 1', 'side 2', 'side 1', 'side 1'])
  })

  test('is that of the best incident if none is projectable', async () => {
    expect((await choose(['side unclean'], ['central unclean'])).featured(0)).toBe('central unclean')
  })
})
