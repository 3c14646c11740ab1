import { expect, test } from 'vitest'
import { extendRound } from '#server/class/commands/round-commands.ts'
import type { ClassSession } from '#server/class/class-session.ts'
import { lobbyFields } from '#server/class/lobby.ts'
import { entriesOf } from '#server/class/resources/round-loader.ts'
import type { Cluster } from '#server/round/cluster/cluster.ts'
import { NO_FAULT_PLAN } from '#server/round/cluster/planned-inputs.ts'
import type { Round } from '#server/round/round.ts'
import { encodeRecording, inputsOf, plannedDurationMs, REPLAY_FACTS_MAX } from '#shared/recording/format.ts'
import type { RecordingEntry, Recording } from '#shared/recording/format.ts'
import { createHeader, createSettings } from '#shared/recording/header.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { textOf, until } from '../harness/classroom.ts'
import { createTestSession, FakeConnection } from '../harness/session.ts'
import { parseRecording, replay } from '../../helpers/recordings.ts'
import { systemClock } from '#server/infra/clock.ts'
import { forkRound } from '../../shared/recording/fork/fork-round.ts'
import { restoreCluster } from '../harness/restore.ts'

const mission = missions['quorum-store'] as Mission
const settings = createSettings(mission, 1, 3, 60_000, 'L2', ['bot', 'bot', 'bot'])
const EXTENDED: Input = { kind: 'extend', atMs: 50_000, toMs: 120_000 }

/** Creates a round of two clusters, paused at its start. */
async function pausedRound(
  minutes: number,
): Promise<{ session: ClassSession; instructor: FakeConnection; round: Round }> {
  const session = await createTestSession({ newSeed: () => 1, clock: { ...systemClock, now: () => 0 } })
  const instructor = await FakeConnection.instructor(session)
  for (const name of ['Ada', 'Ben', 'Cy', 'Di']) await FakeConnection.student(session, name)
  await instructor.command({ kind: 'set-up', missionId: mission.id, level: 'L2', clusterSize: 3, minutes })
  for (const kind of ['brief', 'start', 'pause'] as const)
    expect(await instructor.command(kind === 'start' ? { kind, chaos: false } : { kind })).toBeNull()
  return { session, instructor, round: session.round as Round }
}

async function stepTo(instructor: FakeConnection, round: Round, atMs: number): Promise<void> {
  while (round.elapsedMs < atMs && !round.over) await instructor.command({ kind: 'step', cluster: null })
}

/** Restores a cluster from these entries, and collects the planned inputs that fall due. */
function restored(...entries: RecordingEntry[]): { cluster: Cluster; due: Input[] } {
  const due: Input[] = []
  const events = { fact() {}, entry() {}, due: (input: Input) => void due.push(input) }
  const cluster = restoreCluster(0, createHeader(mission, 1, settings, 'Heron', 1), entries, 1, NO_FAULT_PLAN, events)
  cluster.advance(0)
  return { cluster, due }
}

test('extends every cluster by a minute, records that, and replays to the same digest', async () => {
  const { session, instructor, round } = await pausedRound(1)
  await stepTo(instructor, round, 50_000)
  expect(await instructor.command({ kind: 'extend' })).toBeNull()
  expect(lobbyFields(session).durationMs).toBe(120_000)
  await stepTo(instructor, round, Infinity)
  await until('the debrief', () => session.record.phase === 'debrief')
  const stored = await session.store.read(session.id, { round: 1 })
  expect(round.clusters).toHaveLength(2)
  for (const { header, index, sim } of round.clusters) {
    const read = parseRecording(encodeRecording({ header, entries: entriesOf(stored, 1, index) }))
    if (!read.ok) throw new Error(read.error)
    expect(inputsOf(read.recording).at(-1)).toEqual({ kind: 'end', atMs: 120_000 })
    expect(plannedDurationMs(read.recording)).toBe(120_000)
    expect(replay(read.recording, read.damage)).toMatchObject({ digestOk: true, damage: null, digest: sim.digest() })
  }
  expect(await instructor.command({ kind: 'extend' })).toBe(textOf({ code: 'no-round' }))
  await session.dispose()
})

test('restores a round within its extra minute and ends it at the new time', () => {
  const extended: RecordingEntry = { t: 'input', input: EXTENDED }
  const within = restored(extended, { t: 'watermark', toMs: 90_000 })
  expect([within.cluster.nowMs, within.cluster.durationMs, within.due]).toEqual([90_000, 120_000, []])
  expect(restored(extended, { t: 'watermark', toMs: 120_000 }).due).toEqual([{ kind: 'end', atMs: 120_000 }])
  expect(restored({ t: 'watermark', toMs: 60_000 }).due).toEqual([{ kind: 'end', atMs: 60_000 }])
})

test('applies an extension at the last millisecond only if it is persisted', () => {
  for (const isDurable of [true, false]) {
    const { cluster, due } = restored({ t: 'watermark', toMs: 59_999 })
    const slot = cluster.enqueue({ ...EXTENDED, atMs: 60_000 })
    cluster.durableMs = 60_000
    cluster.pace.set(60_000, 0)
    cluster.advance(0)
    expect([due, cluster.durationMs]).toEqual([[], 60_000])
    slot.settle(isDurable)
    cluster.advance(0)
    expect(due).toEqual(isDurable ? [] : [{ kind: 'end', atMs: 60_000 }])
  }
})

test('gives the same facts and forks as a round that had that length from the start', () => {
  const end: Input = { kind: 'end', atMs: 120_000 }
  const outcome = (recording: Recording) => {
    const played = replay(recording)
    return {
      digest: played.digest,
      forkEndMs: replay(forkRound(played, 10_000)).endMs,
    }
  }
  const extended = outcome(recordInputs(mission, 1, settings, [EXTENDED, end]))
  expect(extended).toEqual(outcome(recordInputs(mission, 1, { ...settings, durationMs: 120_000 }, [end])))
  expect(extended.forkEndMs).toBe(120_000)
})

test('reports a recording as damaged if an extension does not lengthen the round', () => {
  const read = parseRecording(encodeRecording(recordInputs(mission, 1, settings, [{ ...EXTENDED, toMs: 1_000 }])))
  expect(read.ok && read.damage).toContain('it must extend the round beyond 60000 ms')
})

test('refuses to extend past the maximum length or the replay limit, or once a cluster is ending', async () => {
  const longest = await pausedRound(9)
  expect(await longest.instructor.command({ kind: 'extend' })).toBeNull()
  expect(await longest.instructor.command({ kind: 'extend' })).toBe(
    textOf({ code: 'round-at-max-length', maxMinutes: 10 }),
  )
  await longest.session.dispose()

  const { session, round } = await pausedRound(1)
  const second = round.clusters[1] as Cluster
  const { length } = second.facts
  second.results.trace.facts.length = REPLAY_FACTS_MAX - 1_000
  expect(await extendRound(round, null)).toEqual({ code: 'recording-full' })
  second.results.trace.facts.length = length
  second.enqueue({ kind: 'end', atMs: 60_000 })
  expect(await extendRound(round, null)).toEqual({ code: 'round-over' })
  expect(round.clusters.map(({ durationMs }) => durationMs)).toEqual([60_000, 60_000])
  await session.dispose()
})
