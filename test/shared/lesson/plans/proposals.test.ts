import { describe, expect, test } from 'vitest'
import { backedBy, castVote, closingSettingOf, commonestUnsafeOf, overviewOf } from '#shared/lesson/plans/proposals.ts'
import type { Ballot } from '#shared/lesson/plans/proposals.ts'
import type { ChallengeAttempt, ChallengeSetting } from '#shared/sim/model/challenge.ts'

const pair = (r: number, w: number): ChallengeSetting => ({ r, w })
const START = pair(3, 3)
const FIVE: Ballot = { proposals: [], voters: ['ada', 'ben', 'cy', 'dee', 'eve'], attempts: [] }

const missed = (setting: ChallengeSetting): ChallengeAttempt => ({
  setting,
  values: [30, 50],
  violations: 0,
  isWon: false,
})
const unsafe = (setting: ChallengeSetting): ChallengeAttempt => ({ ...missed(setting), violations: 2 })
const won = (setting: ChallengeSetting): ChallengeAttempt => ({ ...missed(setting), values: [9, 99], isWon: true })

/** Casts votes for the next run. Returns the ballot after them, and for each whether it had a majority. */
function cast(first: Ballot, ...votes: [student: string, setting: ChallengeSetting][]) {
  let ballot = first
  const majorities = votes.map(([student, setting]) => {
    const result = castVote(ballot, START, { student, setting, run: ballot.attempts.length + 1 })
    if (!result.ok) throw new Error(result.reason.code)
    ballot = { ...ballot, proposals: result.proposals }
    return result.hasMajority
  })
  return { ballot, majorities }
}

describe('castVote', () => {
  test('lets an author back their proposal, and merges equal settings', () =>
    expect(cast(FIVE, ['ada', pair(4, 2)], ['ben', { w: 2, r: 4 }]).ballot.proposals).toEqual([
      { setting: pair(4, 2), author: 'ada', backers: ['ada', 'ben'] },
    ]))

  test('never combines the values of different proposals', () => {
    const { ballot, majorities } = cast(FIVE, ['ada', pair(4, 2)], ['ben', pair(2, 4)], ['cy', pair(4, 4)])
    expect(ballot.proposals.map(({ setting }) => setting)).toEqual([pair(4, 2), pair(2, 4), pair(4, 4)])
    expect(majorities).not.toContain(true)
  })

  test.each([
    [1, 1],
    [2, 2],
    [4, 3],
    [5, 3],
  ])('of %i connected students needs %i', (count, needed) => {
    const voters = FIVE.voters.slice(0, count)
    const { majorities } = cast(
      { ...FIVE, voters },
      ...voters.map((id): [string, ChallengeSetting] => [id, pair(4, 2)]),
    )
    expect(majorities.indexOf(true) + 1).toBe(needed)
  })

  test('counts a repeated vote once', () =>
    expect(cast(FIVE, ['ada', pair(4, 2)], ['ada', pair(4, 2)], ['ada', pair(4, 2)]).majorities).not.toContain(true))

  test('moves the vote of a student who switches, and drops a proposal without backers', () => {
    const { ballot } = cast(FIVE, ['ada', pair(4, 2)], ['ben', pair(2, 4)], ['ada', pair(2, 4)])
    expect(ballot.proposals).toEqual([{ setting: pair(2, 4), author: 'ben', backers: ['ben', 'ada'] }])
  })

  test('does not count an absent backer, until they are back', () => {
    const { ballot } = cast(FIVE, ['ada', pair(4, 2)], ['ben', pair(4, 2)])
    const later = cast({ ...ballot, voters: FIVE.voters.slice(1) }, ['cy', pair(4, 2)])
    expect(later.majorities).toEqual([false])
    expect(backedBy(later.ballot.proposals, FIVE.voters)[0]?.backers).toEqual(['ada', 'ben', 'cy'])
  })

  test('lets a backer confirm the majority that a disconnection has left', () => {
    const { ballot } = cast(FIVE, ['ada', pair(4, 2)])
    expect(cast({ ...ballot, voters: ['ada'] }, ['ada', pair(4, 2)]).majorities).toEqual([true])
  })

  test.each([
    ['for a run that is over', [missed(pair(5, 1))], 1, pair(4, 2), 'run-already-started'],
    ['for a later run', [], 2, pair(4, 2), 'run-already-started'],
    ['after three runs', [1, 2, 3].map(w => missed(pair(5, w))), 4, pair(4, 2), 'no-runs-left'],
    ['after a win', [won(pair(4, 2))], 2, pair(5, 1), 'no-runs-left'],
    ['for the starting setting', [], 1, START, 'setting-already-run'],
    ['for a setting that has run', [missed(pair(5, 1))], 2, pair(5, 1), 'setting-already-run'],
  ])('refuses a vote %s', (_case, attempts, run, setting, code) =>
    expect(castVote({ ...FIVE, attempts }, START, { student: 'ada', run, setting })).toEqual({
      ok: false,
      reason: { code },
    }),
  )
})

describe('closingSettingOf', () => {
  const { ballot } = cast(FIVE, ['ada', pair(4, 2)], ['ben', pair(2, 4)], ['cy', pair(2, 4)])

  test('is the most backed proposal', () => expect(closingSettingOf(ballot)).toEqual(pair(2, 4)))

  test('is the earliest in a tie, although it got its last backer later', () =>
    expect(closingSettingOf(cast(ballot, ['dee', pair(4, 2)]).ballot)).toEqual(pair(4, 2)))

  test('counts only connected backers', () =>
    expect(closingSettingOf({ ...ballot, voters: ['ada', 'dee'] })).toEqual(pair(4, 2)))

  test('is null without a proposal, and for a finished cluster', () => {
    expect(closingSettingOf(FIVE)).toBeNull()
    expect(closingSettingOf({ ...ballot, attempts: [won(pair(5, 2))] })).toBeNull()
  })
})

describe('overviewOf', () => {
  const ballots = new Map<string, Ballot>([
    ['Heron', { ...FIVE, attempts: [unsafe(pair(2, 2)), won(pair(4, 2))] }],
    ['Plover', { ...FIVE, attempts: [unsafe(pair(2, 2)), missed(pair(5, 1)), unsafe(pair(3, 2))] }],
    ['Curlew', { ...FIVE, voters: [], attempts: [won(pair(5, 2))] }],
    ['Idle', FIVE],
    ['Bots', { ...FIVE, voters: [] }],
  ])
  const overviewWhen = (status: 'open' | 'closing' | 'closed') => overviewOf({ missionId: 'm', status }, ballots)

  test('counts the clusters that have a student or a run', () =>
    expect(overviewWhen('open')).toMatchObject({ clusterCount: 4, wonCount: 2, finishedCount: 3 }))

  test('has a point for each setting that ran, with the clusters that ran it last', () =>
    expect(overviewWhen('closed').points).toMatchObject([
      { setting: pair(4, 2), clusters: ['Heron'] },
      { setting: pair(3, 2), clusters: ['Plover'] },
      { setting: pair(5, 2), clusters: ['Curlew'] },
      { setting: pair(2, 2), clusters: [], runCount: 2 },
      { setting: pair(5, 1), clusters: [], runCount: 1 },
    ]))

  test.each(['open', 'closing'] as const)('hides winning settings while %s', status =>
    expect(overviewWhen(status).points.filter(({ isWon }) => isWon)).toMatchObject([
      { setting: null, clusters: ['Heron', 'Curlew'] },
    ]),
  )

  test('finds the commonest unsafe setting among earlier runs too', () =>
    expect(commonestUnsafeOf(overviewWhen('open'))).toEqual(pair(2, 2)))
})
