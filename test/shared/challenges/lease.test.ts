import { describe, expect, test } from 'vitest'
import type { LeaseTypes, Message } from '#shared/missions/lease/state.ts'
import { texts } from '#text/challenges/lease'
import { describeChallenge, factsOfKind } from './contract.ts'

const WINNING_SECONDS = [34, 36, 38, 40]
const SECONDS = [14, 18, 26, 32, ...WINNING_SECONDS, 42, 48, 56, 70]

const lease = (seconds: number) => ({ leaseMs: 1_000 * seconds })

const { challenge, runOf } = await describeChallenge<LeaseTypes>('lease', {
  grid: SECONDS.map(lease),
  isSafe: () => true,
  recount(facts, { leaseMs = 0 }) {
    const sent = factsOfKind(facts, 'sent')
    const delivered = factsOfKind(facts, 'delivered')
    const begun = factsOfKind(facts, 'acted').filter(({ action }) => action.kind === 'begin-batch')
    const is = (kind: Message['kind'], token: number) => (fact: { body: Message }) =>
      fact.body.kind === kind && 'token' in fact.body && fact.body.token === token
    const holdsMs: number[] = []
    let [count, total] = [0, 0]
    for (let token = 1; sent.some(is('granted', token)); token++) {
      const grant = sent.find(is('granted', token))!
      const ends = [delivered.find(is('release', token)), sent.find(is('granted', token + 1)), facts.at(-1)]
      holdsMs.push(100 * Math.round((Math.min(...ends.flatMap(end => end?.atMs ?? [])) - grant.atMs) / 100))
      const release = sent.find(is('release', token))
      if (!release || !begun.some(({ node, n }) => node === grant.to && grant.n < n && n < release.n)) continue
      total++
      if (!sent.some(is('write-ack', token))) count++
    }
    const ms = Math.max(...holdsMs)
    return {
      metrics: [
        { value: ms, sentence: ms <= leaseMs ? texts.blocked({ ms }) : texts.blockedPastLease({ ms }) },
        { value: Math.round((100 * count) / total), sentence: texts.lost({ count, total }) },
      ],
      marked: [count, holdsMs.filter(holdMs => holdMs > 45_000).length],
    }
  },
})

const jobsWith = (seconds: number) => runOf(lease(seconds)).evidence[0]!.samples

describe('the lease of the challenge', () => {
  test('wins from 34 s to 40 s', () =>
    expect(SECONDS.filter(seconds => runOf(lease(seconds)).attempt.isWon)).toEqual(WINNING_SECONDS))

  test.each(SECONDS)('of %i s marks exactly the jobs that needed a longer one', seconds =>
    expect(jobsWith(seconds).filter(({ isMarked }) => isMarked)).toEqual(
      jobsWith(seconds).filter(({ value }) => value >= 1_000 * seconds),
    ),
  )

  test.each(WINNING_SECONDS)(
    'of %i s covers most of the 12 jobs with a short pause, which need up to 40 s',
    seconds => {
      const paused = jobsWith(seconds).filter(({ value }) => value >= 20_000)
      const short = paused.filter(({ value }) => Math.round(value / 1_000) <= 40)
      expect([paused.length, short.length]).toEqual([16, 12])
      expect(short.filter(({ isMarked }) => !isMarked).length).toBeGreaterThan(6)
    },
  )

  test('blocks the lock for over 50 s if it loses no job', () =>
    expect(runOf(lease(56)).attempt.values).toSatisfy(([ms, percent]) => ms > 50_000 && percent === 0))

  test('relies on a fencing token if it ends after the check', () => {
    const { facts } = runOf(challenge.solution)
    expect(factsOfKind(facts, 'sent').map(({ body }) => body.kind)).toContain('stale-token')
  })
})
