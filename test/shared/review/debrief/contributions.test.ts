import { describe, expect, test } from 'vitest'
import { withPlayerNames } from '#client/model/student/player-names.ts'
import { missions } from '#shared/missions/index.ts'
import { faultBetween } from '#shared/missions/kit/stages.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { chooseContributions, listContributions } from '#shared/review/debrief/contributions.ts'
import { buildDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { Contribution } from '#shared/sim/model/view/contribution.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { partial } from '../../../helpers/partial.ts'
import { replay } from '../../../helpers/recordings.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { answerCarelessly, classRound } from '../../missions/card-students.ts'
import { playCardClass } from '../../missions/cause-samples.ts'
import { spanishMissions } from '../../missions/spanish-missions.ts'
import { createConfirmer } from './confirm-contribution.ts'
import { playWithSeatChanges, setupsOf } from './contribution-rounds.ts'

/** The kinds of contribution in each mission that has any. */
const KINDS: { readonly [mission: string]: readonly string[] } = {
  'quorum-store': ['completed', 'joined'],
  election: ['elected', 'voted'],
  'replicated-log': ['elected', 'voted'],
  heartbeat: ['seconded'],
  'logical-clocks': ['unblocked'],
}

/** The seeds of rounds with a rare case, such as a replica that overwrites the value after its ack. */
const RARE_SEEDS: { readonly [mission: string]: readonly number[] } = { 'quorum-store': [13, 14], heartbeat: [20] }

test('five missions have a finder', () => {
  const ids = Object.values(missions).flatMap(({ id, play }) => ('findContributions' in play ? id : []))
  expect(ids.toSorted()).toEqual(Object.keys(KINDS).toSorted())
})

test('a debrief has no contribution in a mission without a finder', () => {
  const mission = missions['paxos']!
  const { recording } = playCardClass(mission, { ...classRound(mission, 'guided', 1), untilMs: 60_000 })
  expect(runToCompletion(buildDebriefInSteps(mission, recording, 0)).contributions).toEqual([])
})

for (const [id, kinds] of Object.entries(KINDS)) {
  const mission = missions[id]!

  test(`${id}: the replayed state confirms every contribution in messy rounds`, { tags: 'slow' }, () => {
    const foundKinds = new Set<string>()
    const count = setupsOf(mission).length * sampleSize({ test: 1, soak: 8 })
    for (const seed of seedsUpTo(count, RARE_SEEDS[id])) {
      const { recording, watcher: results } = playWithSeatChanges(mission, seed)
      const { settings } = recording.header
      const confirm = createConfirmer(replay(recording))
      for (const stint of results.quality.stints())
        for (const one of listContributions({ mission, settings, results, node: stint.node, stints: [stint] })) {
          foundKinds.add(one.kind)
          confirm(one, stint)
        }
    }
    expect([...foundKinds].toSorted()).toEqual(kinds)
  })

  test(`${id}: a debrief names classmates in both languages`, tierOf(id), () => {
    const { recording } = playCardClass(mission, classRound(mission, 'unguided', 1))
    const names = { A: 'Ana', B: 'Ben', C: 'Cleo', D: 'Dev', E: 'Eva' }
    const [english, spanish] = [mission, spanishMissions[id]!].map(translated => {
      const { contributions } = runToCompletion(buildDebriefInSteps(translated, recording, 2))
      return contributions.map(({ describe }) => withPlayerNames(names, 'C', describe))
    })
    expect(english).not.toEqual([])
    expect(spanish).toHaveLength(english!.length)
    expect(spanish!.filter(sentence => english!.includes(sentence))).toEqual([])
    for (const sentence of [...english!, ...spanish!]) {
      expect(sentence).toMatch(/(Ana|Ben|Dev|Eva)\W+\([ABDE]\)/)
      expect(sentence, 'a node lacks its name').not.toMatch(/(?<![\p{L}(])[A-E](?![\p{L})])/u)
    }
  })
}

test('does not credit a mistake that the score excuses because the node was slow', { tags: 'slow' }, () => {
  const mission = missions['heartbeat']!
  const { recording, watcher: results } = playCardClass(mission, {
    ...classRound(mission, 'unguided', 1),
    strategy: answerCarelessly(40),
    extraSteps: [faultBetween(1_000, 120_000, 'slow-node', { nodes: ['all'], workMs: 100 })],
  })
  const excused = new Set(results.quality.excusedMistakes().map(({ fact }) => fact))
  const restsOnOne = (node: string) => (one: Contribution) =>
    one.witness.some(fact => fact.node === node && excused.has(fact.n))
  const { nodes, settings } = recording.header
  const found = nodes.flatMap(node =>
    mission.play.findContributions!(results.trace, node, 'L2').filter(restsOnOne(node)),
  )
  const credited = results.quality
    .stints()
    .flatMap(stint =>
      listContributions({ mission, settings, results, node: stint.node, stints: [stint] }).filter(
        restsOnOne(stint.node),
      ),
    )
  expect(found).not.toEqual([])
  expect(credited).toEqual([])
})

describe('chooseContributions', () => {
  /** A contribution of node A, whose time identifies it. */
  const at = (atMs: number, kind: string, peer: string, { rule = 'ack' as string | null, priority = 0 } = {}) => {
    const witness = [partial<FactOf<'acted'>>({ kind: 'acted', node: 'A', rule })]
    return { kind, atMs, peers: [peer], witness, priority, describe: () => '' }
  }
  const choose = (...contributions: Contribution[]): number[] =>
    chooseContributions(contributions, 'A', ['B', 'C', 'D', 'E']).map(({ atMs }) => atMs)
  const three = [at(1, 'x', 'B'), at(2, 'x', 'C'), at(3, 'x', 'D')]

  test('prefers a press, and returns three in the order of time', () =>
    expect(choose(...three, at(4, 'x', 'E', { rule: null }))).toEqual([1, 2, 4]))

  test('prefers classmates to a bot', () => expect(choose(at(0, 'x', 'F'), ...three)).toEqual([1, 2, 3]))

  test('prefers another kind', () => expect(choose(...three, at(4, 'y', 'E'))).toEqual([1, 2, 4]))

  test('prefers another peer', () =>
    expect(choose(at(1, 'x', 'B'), at(2, 'y', 'B'), at(3, 'y', 'C'), at(4, 'z', 'D'))).toEqual([1, 3, 4]))

  test('tells only the best of one kind about one peer', () =>
    expect(choose(at(1, 'x', 'B'), at(2, 'x', 'B', { priority: 1 }), at(3, 'x', 'B'))).toEqual([2]))
})
