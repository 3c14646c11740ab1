import { describe, expect, test } from 'vitest'
import { isNewerVersion } from '#shared/missions/quorum-store/state.ts'
import type { QuorumStoreTypes } from '#shared/missions/quorum-store/state.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { buildStoryInSteps } from '#shared/review/story/story.ts'
import type { ChallengeSetting } from '#shared/sim/model/challenge.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { texts } from '#text/challenges/quorum-store'
import { describeChallenge, factsOfKind, recountMeanMs } from './contract.ts'

const SIZES = [1, 2, 3, 4, 5]
const grid = SIZES.flatMap(readQuorum => SIZES.map(writeQuorum => ({ readQuorum, writeQuorum })))
const isSafe = ({ readQuorum = 0, writeQuorum = 0 }: ChallengeSetting): boolean => readQuorum + writeQuorum > 5

/** Returns each request that reached a node and ended, with what its coordinator had received in time. */
function listRequests(facts: readonly Fact<QuorumStoreTypes>[]) {
  const replies = factsOfKind(facts, 'replied')
  const ends = [...replies, ...factsOfKind(facts, 'expired')]
  const sent = factsOfKind(facts, 'sent')
  const delivered = factsOfKind(facts, 'delivered')
  const crashes = factsOfKind(facts, 'crashed')
  return factsOfKind(facts, 'requested').flatMap(({ n, atMs, node, local, request, operation }) => {
    const end = ends.find(fact => fact.request === request)
    if (end === undefined) return []
    const answer = end.kind === 'replied' && end.reply.kind !== 'failed' ? end.reply : null
    const id = `${node}${local}`
    const countBy = (kind: string, untilMs: number): number => {
      const received = delivered.filter(fact => fact.body.operationId === id && fact.body.kind === kind)
      return 1 + new Set(received.filter(fact => fact.atMs <= untilMs).map(({ from }) => from)).size
    }
    const store = sent.find(({ body }) => body.operationId === id && body.kind === 'store')
    const isNewer = ({ reply }: (typeof replies)[number]): boolean =>
      answer !== null &&
      reply.kind !== 'failed' &&
      reply.key === answer.key &&
      isNewerVersion(reply.version, answer.version)
    return {
      kind: operation.kind,
      isAnswered: answer !== null,
      tookMs: end.atMs - atMs,
      isStale: replies.some(earlier => earlier.n < n && isNewer(earlier)),
      hasCrashed: crashes.some(crash => crash.node === node && n < crash.n && crash.n < end.n),
      replyCount: countBy('query-response', atMs + 15_000),
      copyCount: store && countBy('store-ack', store.atMs + 12_000),
    }
  })
}

const { challenge, runOf } = await describeChallenge<QuorumStoreTypes>('quorum-store', {
  grid,
  isSafe,
  recount(facts, { readQuorum = 0, writeQuorum = 0 }) {
    const requests = listRequests(facts)
    const answered = requests.filter(({ isAnswered }) => isAnswered)
    const writes = answered.filter(({ kind }) => kind === 'write')
    const reads = answered.filter(({ kind }) => kind === 'read')
    const stale = reads.filter(({ isStale }) => isStale)
    const ms = recountMeanMs(writes.map(({ tookMs }) => tookMs))
    const served = answered.length - factsOfKind(facts, 'complained').filter(({ wasServed }) => wasServed).length
    const total = requests.length + factsOfKind(facts, 'unreachable').length
    const coordinated = requests.filter(({ hasCrashed }) => !hasCrashed)
    return {
      metrics: [
        { value: ms, sentence: ms === null ? texts.noWrite : texts.slow({ count: writes.length, ms }) },
        {
          value: Math.floor((100 * served) / total),
          sentence: texts.unserved({ count: total - served, total }),
        },
      ],
      unsafeSentence: stale.length === 0 ? undefined : texts.stale({ count: stale.length, total: reads.length }),
      marked: [
        stale.length,
        coordinated.filter(({ replyCount }) => replyCount < readQuorum).length,
        coordinated.filter(({ kind, copyCount = Infinity }) => kind === 'write' && copyCount < writeQuorum).length,
      ],
    }
  },
})

describe('the quorums of the challenge', () => {
  test('win with only one pair', () =>
    expect(grid.filter(setting => runOf(setting).attempt.isWon)).toEqual([challenge.solution]))

  test.each(grid.filter(setting => !isSafe(setting)))(
    'draw a complaint with R = $readQuorum, W = $writeQuorum',
    setting => expect(runOf(setting).complaint).not.toBeNull(),
  )

  test.each(grid)('mark exactly the reads that needed more than R = $readQuorum replies, W = $writeQuorum', setting => {
    const { samples } = runOf(setting).evidence[0]!
    expect(samples.filter(({ isMarked }) => isMarked)).toEqual(
      samples.filter(({ value }) => value > setting.readQuorum),
    )
  })

  test('have a story that blames them for the complaint, if they do not overlap', () => {
    const { recording, complaint } = runOf({ readQuorum: 3, writeQuorum: 2 })
    const story = runToCompletion(buildStoryInSteps(challenge.mission, recording))
    expect(story?.incident).toMatchObject({ mistake: { code: 'noOverlap' }, complaint: { complaint } })
    expect(story?.steps.at(-1)?.kind).toBe('rule')
    expect(JSON.stringify(story?.steps)).toContain('cluster’s setting')
  })
})
