// Walks the projector view through the screens of a class of any size. Its results are drawn at random, not played.

import type { Page } from 'playwright-core'
import type { ClassService } from '#shared/analysis/class-service.ts'
import { CLUSTER_NAMES } from '#shared/classroom/form-clusters.ts'
import type { ClusterResult } from '#shared/classroom/stored-results.ts'
import { overviewOf } from '#shared/lesson/plans/proposals.ts'
import type { Ballot } from '#shared/lesson/plans/proposals.ts'
import { missions } from '#shared/missions/index.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { openProjector, showing } from './scripted-projector.ts'

const mission = missions['quorum-store']!

/** Cluster 1 is safe but risky, and cluster 2 is not tested. */
function drawResult(round: number, index: number): ClusterResult {
  const draw = (purpose: string, min: number, max: number) => drawBetween(1, purpose, round, index, min, max)
  const causes = index < 3 ? 0 : Math.max(0, draw('causes', 2 - 3 * round, 3))
  return {
    name: CLUSTER_NAMES[index]!,
    availability: { served: draw('served', 30, 50) + draw('more', 20, 50), ended: 100 },
    safety: {
      causes,
      violations: 2 * causes,
      isExercised: true,
      ...(index % 20 === 2 && { isUnattended: true }),
      ...(causes === 0 && index % 9 === 1 && { isLucky: true }),
    },
    addedFaultCount: 0,
  }
}

/** Returns a cluster's two runs of the challenge. Equal settings have equal outcomes. */
function drawBallot(index: number): Ballot {
  const attempts = [2, 3].map(readQuorumMin => {
    const readQuorum = drawBetween(1, 'read', readQuorumMin, index, readQuorumMin, 2 * readQuorumMin - 1)
    const writeQuorum = drawBetween(1, 'write', readQuorumMin, index, 2, 5)
    return {
      setting: { readQuorum, writeQuorum },
      values: [7_000 * writeQuorum + 500 * readQuorum, 100 - 10 * Math.abs(readQuorum - 4) - 3 * writeQuorum] as const,
      violations: readQuorum + writeQuorum > 5 ? 0 : 1,
      isWon: readQuorum === 4 && writeQuorum === 2,
    }
  })
  return { proposals: [], voters: [], attempts }
}

const VOTE: QuestionView = {
  n: 2,
  text: 'A client reads at a node of the minority. Which response is unsafe?',
  options: ['Its own value', 'An error', 'None, until the partition heals'],
  open: false,
  disclosure: 'votes',
  tally: [187, 100, 11].map(count => ({ count, confidence: null })),
  participantCount: 300,
  answerCount: 298,
  ownAnswer: null,
  firstVote: { tally: [104, 120, 70].map(count => ({ count, confidence: null })), ownAnswer: null },
  correctAnswer: null,
}

const SERVICE: ClassService = {
  served: 12_480,
  unserved: 1_206,
  streak: { length: 725, record: 999, harmCount: 318, lastViolated: Object.keys(mission.scoring.invariants)[0]! },
}

/** Shows each screen for `count` clusters of `size` nodes, and yields its name. */
export async function* walkHall(page: Page, url: string, count: number, size: number, lang = 'en') {
  const ids = nodeIds(size)
  const resultsOf = (round: number) => Array.from({ length: count }, (_, index) => drawResult(round, index))
  const clusters = resultsOf(2).map((result, index) => ({
    name: result.name,
    seats: ids.map((node, seat) => ({ node, connected: index + seat > 0 })),
    availability: result.availability,
    recording: null,
    result,
  }))
  const playing = { phase: 'round' as const, clusters: clusters.map(cluster => ({ ...cluster, result: null })) }
  const ballots = new Map(clusters.map(({ name }, index) => [name, drawBallot(index)]))
  const challenge = overviewOf({ missionId: mission.id, status: 'open' }, ballots)
  const screens = [
    ['lobby', { phase: 'lobby' }, '.projector-sea svg'],
    ['briefing', { phase: 'briefing' }, '.projector-brief'],
    ['streak', { ...playing, service: SERVICE }, '.projector-tickets svg'],
    ['shares', playing, '.projector-body > .projector-shares'],
    ['vote', { question: VOTE }, '.has-result'],
    ['chart', {}, '.result-mark'],
    ['arrows', { round: 2, previous: { round: 1, clusters: resultsOf(1) } }, '.result-previous'],
    ['challenge', { ...showing({ kind: 'challenge', missionId: mission.id }), challenge }, '.challenge-plot-label'],
  ] as const
  const { show } = await openProjector(page, url, mission, [], lang)
  for (const [name, changes, selector] of screens) {
    await show({ clusters, connectedCount: count * size - 1, ...changes }, selector)
    yield name
  }
}
