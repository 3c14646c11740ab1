import { describe, expect, test, vi } from 'vitest'
import { ChallengeRunner } from '#server/class/challenge-runner.ts'
import type { ChallengeJob } from '#server/class/challenge-job.ts'
import { buildProjectorView } from '#server/http/projector.ts'
import { loadChallenge } from '#shared/challenges/registry.ts'
import { acceptChange } from '#shared/classroom/class-record.ts'
import type { ChallengeAttempt, ChallengeSetting } from '#shared/sim/model/challenge.ts'
import { FakeConnection } from '../harness/session.ts'
import { openSmallClass, OVERLOADED } from './small-class.ts'

const missionId = 'quorum-store'
const SHOW = { kind: 'show', slide: { kind: 'challenge', missionId } } as const
const CLOSE = { kind: 'close-challenge', on: true } as const
const pair = (readQuorum: number, writeQuorum: number): ChallengeSetting => ({ readQuorum, writeQuorum })
const WINNER = pair(4, 2)

const outcomeOf = async ({ setting }: ChallengeJob): Promise<ChallengeAttempt> => ({
  setting,
  values: [1, 1],
  violations: 0,
  isWon: setting['readQuorum'] === 4 && setting['writeQuorum'] === 2,
})

/** Makes the next job wait. Returns the function that lets it finish. */
function holdNextJob(runJob: ReturnType<typeof vi.fn<typeof outcomeOf>>): () => void {
  let release = (): void => {}
  const released = new Promise<void>(resolve => (release = resolve))
  runJob.mockImplementationOnce(job => released.then(() => outcomeOf(job)))
  return release
}

/** Shows the challenge to a class in clusters of three. Its runs are scripted. */
async function openChallenge(studentCount: number, phase: 'lobby' | 'debrief' = 'lobby') {
  const runJob = vi.fn(outcomeOf)
  const small = await openSmallClass(phase, { studentCount, challengeRunner: new ChallengeRunner(runJob) })
  await small.run(SHOW)
  const propose = (page: FakeConnection, setting: ChallengeSetting, run = 1) =>
    small.request(page, { type: 'propose', body: { seq: 1, missionId, run, setting } })
  const expectView = (page: FakeConnection, view: object) =>
    expect.poll(() => page.received.challenge?.at(-1), { interval: 5 }).toMatchObject(view)
  /** The students of each cluster. */
  const clusters = small.session.record.clusters.map(({ seats }) =>
    small.students.filter(({ id }) => seats.includes(id)),
  )
  const proposeAll = (pages: FakeConnection[], setting: ChallengeSetting) =>
    Promise.all(pages.map(page => propose(page, setting)))
  return { ...small, runJob, propose, proposeAll, expectView, clusters }
}

describe('a vote in a challenge', () => {
  test('runs a setting once, although the whole cluster backs it at the same moment', async () => {
    const { ada, students, proposeAll, expectView } = await openChallenge(3)
    expect(await proposeAll(students, pair(5, 1))).toEqual([null, null, 'run-already-started'])
    await expectView(ada, { attempts: [{ setting: pair(5, 1) }], proposals: [], running: null })
  })

  test.each([pair(6, 1), pair(4, 1.5), { readQuorum: 4 }, { ...WINNER, more: 1 }])('refuses %o', async setting => {
    const { ada, propose } = await openChallenge(1)
    expect(await propose(ada, setting)).toBe('invalid-setting')
  })

  test('is refused after a flood, which leaves classmates unaffected', async () => {
    const { ada, ben, propose } = await openChallenge(3)
    const replies = await Promise.all(Array.from({ length: 31 }, () => propose(ada, pair(5, 1))))
    expect(replies.filter(reply => reply !== null)).toEqual(['too-many-requests'])
    expect(await propose(ben, pair(5, 2))).toBeNull()
  })

  test('is refused while another slide is shown, and the cluster goes on afterwards', async () => {
    const { ada, propose, run, expectView } = await openChallenge(1)
    await propose(ada, pair(5, 1))
    await run({ kind: 'show', slide: { kind: 'terms' } })
    expect(await propose(ada, pair(5, 2), 2)).toBe('challenge-closed')
    await run(SHOW)
    await expectView(ada, { attempts: [{ setting: pair(5, 1) }] })
  })

  test('is not counted by a disconnection, but by the confirmation after it', async () => {
    const { ada, ben, propose, expectView, runJob } = await openChallenge(2)
    await propose(ada, WINNER)
    ben.leave()
    await expectView(ada, { voters: [{ id: ada.id }], proposals: [{ backers: [ada.id] }], running: null })
    expect(runJob).not.toHaveBeenCalled()
    await propose(ada, WINNER)
    await expectView(ada, { attempts: [{ isWon: true }] })
  })

  test('lapses when its student is moved, and the runs stay with the cluster', async () => {
    const { clusters, propose, proposeAll, run, expectView } = await openChallenge(6)
    const [moved, neighbour] = clusters[0]!
    await proposeAll(clusters[0]!, pair(5, 1))
    await expectView(moved!, { attempts: [{}] })
    await propose(moved!, pair(5, 2), 2)
    await run({ kind: 'move', student: moved!.id, cluster: 1, seat: 0 })
    await expectView(moved!, { cluster: 'Plover', attempts: [], proposals: [] })
    await expectView(neighbour!, { cluster: 'Heron', attempts: [{}], proposals: [] })
  })
})

describe('a latecomer to a full class', () => {
  test('gets a new cluster in the lobby', async () => {
    const { session, expectView } = await openChallenge(3)
    await expectView(await FakeConnection.student(session, 'Late'), { cluster: 'Plover', voters: [{ name: 'Late' }] })
  })

  test('votes as a guest in a debrief, whose seats stay as they were', async () => {
    const { session, ada, propose, expectView } = await openChallenge(3, 'debrief')
    const { clusters } = session.record
    await propose(await FakeConnection.student(session, 'Late'), WINNER)
    await expectView(ada, { voters: { length: 4 }, proposals: [{ authorName: 'Late' }] })
    expect(session.record.clusters).toBe(clusters)
  })
})

describe('a run of a challenge', () => {
  test('that fails spends nothing, says so, and can be repeated', async () => {
    const { ada, propose, expectView, runJob } = await openChallenge(1)
    runJob.mockRejectedValueOnce(new Error('The thread died.'))
    await propose(ada, WINNER)
    await expectView(ada, { hasFailed: true, attempts: [], proposals: [{ setting: WINNER }] })
    await propose(ada, WINNER)
    await expectView(ada, { hasFailed: false, attempts: [{ isWon: true }] })
  })

  test('that cannot be stored spends nothing', async () => {
    const { ada, store, propose, expectView } = await openChallenge(1)
    vi.spyOn(store, 'updateBody').mockRejectedValueOnce(OVERLOADED)
    await propose(ada, WINNER)
    await expectView(ada, { hasFailed: true, attempts: [] })
  })

  test('survives a restart, unless that cuts it off', async () => {
    const { ada, propose, expectView, runJob, restart } = await openChallenge(1)
    await propose(ada, pair(5, 1))
    await expectView(ada, { attempts: [{}] })
    const release = holdNextJob(runJob)
    await propose(ada, WINNER, 2)
    await expectView(ada, { running: WINNER })
    const restored = await restart()
    release()
    const page = { ...ada, send: vi.fn(), close() {} }
    await restored.join({ role: 'student', name: '', token: ada.received.welcome![0]!.token }, page)
    await expect
      .poll(() => page.send.mock.calls.find(([type]) => type === 'challenge')?.[1])
      .toMatchObject({ running: null, attempts: [{ setting: pair(5, 1) }] })
  })

  test('of another version of the challenge does not count', async () => {
    const { session, ada, propose, expectView } = await openChallenge(1)
    await propose(ada, WINNER)
    await expectView(ada, { attempts: [{}] })
    await session.recordStore.change(({ challenge, ...record }) =>
      acceptChange({ ...record, challenge: { ...challenge!, runs: { ...challenge!.runs!, version: '0.0' } } }),
    )
    expect(await propose(ada, pair(5, 1))).toBeNull()
    await expectView(ada, { attempts: [{ setting: pair(5, 1) }] })
  })

  test('that ends after its lesson does not count in the next', async () => {
    const { session, clock, ada, propose, run, expectView, runJob } = await openChallenge(1)
    const release = holdNextJob(runJob)
    await propose(ada, WINNER)
    await run({ kind: 'session', plan: null })
    expect(session.record.challenge).toBeUndefined()
    await clock.advance(1)
    await run(SHOW)
    release()
    await propose(ada, pair(5, 1))
    await expectView(ada, { attempts: [{ setting: pair(5, 1) }] })
  })

  test('leaves all threads but two to other classes', async () => {
    const { clusters, proposeAll, runJob } = await openChallenge(9)
    runJob.mockImplementation(() => new Promise(() => {}))
    for (const [index, pages] of clusters.entries()) await proposeAll(pages, pair(5, 1 + index))
    expect(runJob).toHaveBeenCalledTimes(2)
  })
})

describe('closing a challenge', () => {
  test('waits for a run that has begun and for the last proposals, and takes no vote meanwhile', async () => {
    const { session, instructor, clusters, propose, proposeAll, command, runJob } = await openChallenge(9)
    const release = holdNextJob(runJob)
    await proposeAll(clusters[0]!, WINNER)
    await propose(clusters[1]![0]!, pair(5, 1))
    const closing = command(CLOSE)
    await expect.poll(() => instructor.received.challengeOverview?.at(-1)?.status).toBe('closing')
    expect(await propose(clusters[2]![0]!, pair(5, 2))).toBe('challenge-closed')
    release()
    expect(await closing).toBeNull()
    expect(buildProjectorView(session).challenge).toMatchObject({
      status: 'closed',
      points: [
        { setting: WINNER, clusters: ['Heron'] },
        { setting: pair(5, 1), clusters: ['Plover'] },
      ],
    })
  })

  test('is what first lets a winning setting leave its cluster', async () => {
    const { session, instructor, clusters, proposeAll, expectView, run } = await openChallenge(6)
    const [winner, other] = [clusters[0]![0]!, clusters[1]![0]!]
    const seen = () => JSON.stringify([other.received, instructor.received, buildProjectorView(session)])
    await proposeAll(clusters[0]!, WINNER)
    await expectView(winner, { attempts: [{ isWon: true }] })
    expect(buildProjectorView(session).challenge?.wonCount).toBe(1)
    expect(seen()).not.toContain(JSON.stringify(WINNER))
    await run(CLOSE)
    expect(seen()).toContain(JSON.stringify(WINNER))
    expect(JSON.stringify(buildProjectorView(session))).not.toContain('Student')
  })

  test('holds when the instructor pages away and back, until it is undone', async () => {
    const { ada, propose, run } = await openChallenge(1)
    await run(CLOSE, { kind: 'show', slide: null }, SHOW)
    expect(await propose(ada, WINNER)).toBe('challenge-closed')
    await run({ ...CLOSE, on: false })
    expect(await propose(ada, WINNER)).toBeNull()
  })
})

test('a mission without a challenge has no slide for one', async () => {
  const { command } = await openSmallClass('lobby')
  expect(await command({ kind: 'show', slide: { kind: 'challenge', missionId: 'paxos' } })).toBe('content-not-found')
})

describe('ChallengeRunner', async () => {
  const challenge = (await loadChallenge(missionId))!

  test('computes a setting once for concurrent and later requests, and again for a new version', async () => {
    const runJob = vi.fn(outcomeOf)
    const runner = new ChallengeRunner(runJob)
    await Promise.all([runner.run(challenge, WINNER), runner.run(challenge, pair(4, 2))])
    await runner.run(challenge, WINNER)
    expect(runJob).toHaveBeenCalledTimes(1)
    await runner.run({ ...challenge, version: challenge.version + 1 }, WINNER)
    expect(runJob).toHaveBeenCalledTimes(2)
  })

  test('forgets the oldest outcome beyond its limit', async () => {
    const runner = new ChallengeRunner(outcomeOf, 2)
    const settings = [1, 2, 3].map(writeQuorum => pair(5, writeQuorum))
    for (const setting of settings) await runner.run(challenge, setting)
    expect(settings.map(setting => runner.find(challenge, setting) !== undefined)).toEqual([false, true, true])
  })
})
