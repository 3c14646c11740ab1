import { describe, expect, test } from 'vitest'
import { chooseCauseInSteps } from '#shared/review/debrief/cause/choose.ts'
import { missions } from '#shared/missions/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { SHORTLIST_LENGTH, shortlistClusters } from '#shared/review/story/shortlist.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'

const mission = missions['quorum-store']!

/** Plays a cluster in which the first `count` students follow the strategy. */
function play(seed: number, strategy: string, count = 1) {
  const strategyOf = (seat: number): string => (seat < count ? strategy : 'good')
  const { watcher, recording } = playPacedClass(mission, { seed, paceMs: 3_000, minutes: 2, strategyOf })
  return { recording, results: watcher, result: watcher.result() }
}
type Played = ReturnType<typeof play>

const times = (count: number, cluster: Played): Played[] => Array.from({ length: count }, () => ({ ...cluster }))

describe('shortlistClusters', () => {
  const good = play(1, 'good')
  const noOverlap = play(3, 'no-overlap')
  const noQuorum = play(1, 'agreeing', 5)
  const unnoticed = play(3, 'agreeing')

  test('lists all clusters of a small class, in order', () => {
    expect(shortlistClusters(mission, [good, unnoticed, noQuorum])).toEqual([0, 1, 2])
  })

  test('lists only two clusters of a challenge, one of them with the violation', () => {
    const challenge = { objectives: [], violations: 0, isMet: false }
    const clusters = [...times(7, good), noOverlap].map(one => ({ ...one, result: { ...one.result, challenge } }))
    expect(shortlistClusters(mission, clusters)).toEqual([0, 7])
  })

  test.each([
    ['one client noticed', [...times(59, unnoticed), noOverlap]],
    ['another mistake is more frequent', [...times(9, noQuorum), ...times(51, noOverlap)]],
    ['only the last cluster erred', [...times(59, good), unnoticed]],
  ])('leads to the cause that all 60 recordings would: %s', { tags: 'slow' }, (_, clusters) => {
    const originOf = (rounds: Played[]) => runToCompletion(chooseCauseInSteps(mission, rounds))?.origin
    const shortlist = shortlistClusters(mission, clusters)
    expect(shortlist).toHaveLength(SHORTLIST_LENGTH)
    expect(originOf(clusters)?.recording).toBe(clusters.at(-1)?.recording)
    expect(originOf(shortlist.map(index => clusters[index]!))?.recording).toBe(clusters.at(-1)?.recording)
  })
})
