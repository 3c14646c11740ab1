import { describe, expect, test } from 'vitest'
import {
  replaceDecisionAlternative,
  decisionsFrom,
  removableFaults,
  forkPlanAt,
} from '#client/model/what-if/alternatives.ts'
import {
  addFaultAlternative,
  removedFaults,
  combineAlternatives,
  botAlternative,
  validateAlternative,
  addAlternativePart,
  withRemovedFaults,
} from '#client/model/what-if/compose.ts'
import { buildForkComparison } from '#client/model/what-if/round-comparison.ts'
import { createActionValidator } from '#client/model/what-if/open-action.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import type { ReplayRound } from '#client/model/replay/replay.ts'
import { labelledFaults as faults } from '#shared/describe/faults.ts'
import { simulationBeforeInput, forkOriginOf, toSavedFork } from '#shared/fork/run.ts'
import { encodeRecording, inputsOf } from '#shared/recording/format.ts'
import { createReplayCursor } from '#shared/recording/cursor.ts'
import { missions } from '#shared/missions/index.ts'
import type { RecordedAction } from '#shared/sim/model/inputs.ts'
import type { Level } from '#shared/sim/model/types.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { play } from '../../../shared/analysis/scripted-students.ts'
import { parseRecording, replay } from '../../../recordings.ts'

const election = missions['election']!
const replayed = replay(play(election, { seed: 3, level: 'L1', strategy: 'good' }).recording)
const round: ReplayRound = runToCompletion(buildReplayRound(replayed))
const cursor = createReplayCursor(replayed)
const FROM_MS = 100_000
const selfAt = (ms: number, seat: number) => cursor.at(ms).selves[seat] ?? null
const pause = (node: string, durationMs: number) =>
  addFaultAlternative(round, { type: 'pause', fault: faults['pause']!, params: { nodes: [node] }, durationMs }, FROM_MS)

describe('composed what-if', () => {
  test('starts an added fault at the fork time', () => {
    const added = pause('B', 20_000)
    for (const atMs of [FROM_MS, 30_000, 250_000]) {
      const branch = runToCompletion(buildForkComparison(round, added, atMs))!
      expect(forkPlanAt(round, added, atMs)?.changes).toMatchObject([{ kind: 'add-fault', fault: { atMs } }])
      expect(
        branch.round.replayed.facts.filter(fact => fact.kind === 'paused' && fact.node === 'B' && fact.atMs === atMs),
      ).toHaveLength(1)
    }
    expect(replayed.facts.some(fact => fact.kind === 'paused' && fact.node === 'B' && fact.atMs === FROM_MS)).toBe(
      false,
    )
  })

  test('combines changes, and a later change replaces an earlier one for the same seat', () => {
    const parts = [pause('C', 10_000), botAlternative(round, 'D', null), botAlternative(round, 'D', 'eager')].reduce(
      addAlternativePart,
      [],
    )
    expect(parts.map(({ label }) => label)).toEqual([
      expect.stringMatching(/^Also: .*C/),
      expect.stringMatching(/^D believes: /),
    ])
    const both = combineAlternatives(parts)
    expect(both.changes.map(({ kind }) => kind)).toEqual(['add-fault', 'play'])
    const branch = runToCompletion(buildForkComparison(round, both, FROM_MS))!
    expect(
      branch.round.replayed.facts.some(fact => fact.kind === 'paused' && fact.node === 'C' && fact.atMs === FROM_MS),
    ).toBe(true)
    expect(
      branch.round.replayed.recording.entries.some(
        entry => entry.t === 'input' && entry.input.kind === 'seat' && entry.input.belief === 'eager',
      ),
    ).toBe(true)
    // Two added faults with the same id conflict.
    expect(addAlternativePart([pause('C', 10_000)], { ...pause('C', 30_000) })).toHaveLength(1)
  })

  test('rejects invalid changes with an explanation', () => {
    expect(validateAlternative(round, pause('B', 20_000), FROM_MS)).toBeNull()
    expect(validateAlternative(round, pause('Z', 20_000), FROM_MS)).toMatch(/./)
    expect(validateAlternative(round, botAlternative(round, 'A', 'flat-earth'), FROM_MS)).toMatch(/flat-earth/)
    expect(validateAlternative(round, pause('B', 20_000), 200_000)).toMatch(/before the fork/)
  })

  test('lists later student decisions in order, each with valid alternatives', () => {
    const decisionInputs = inputsOf(replayed.recording).flatMap((input, inputNo) =>
      input.kind === 'act' && input.atMs >= FROM_MS ? [inputNo] : [],
    )
    const offered = decisionsFrom(round, FROM_MS, null, selfAt, 40)
    expect(offered.map(({ input }) => input)).toEqual(decisionInputs.slice(0, 40))
    for (const { input, alternatives } of offered) {
      expect(alternatives[0]?.changes).toEqual([{ kind: 'withdraw', input }])
      for (const item of alternatives) expect(validateAlternative(round, item, FROM_MS)).toBeNull()
    }
  })

  test('a saved fork has a label, replays to its digest and can be forked again', () => {
    const branch = runToCompletion(buildForkComparison(round, pause('B', 20_000), FROM_MS))!
    const text = encodeRecording(toSavedFork(branch.round.replayed, FROM_MS, branch.fork?.label ?? ''))
    const parsed = parseRecording(text)
    if (!parsed.ok) throw new Error(parsed.error)
    expect(parsed.recording.header.whatIf).toEqual({ fromMs: FROM_MS, description: branch.fork?.label ?? '' })
    const reloaded = replay(parsed.recording)
    expect([reloaded.digest, reloaded.digestOk, reloaded.digestsCompared]).toEqual([
      branch.round.replayed.digest,
      true,
      1,
    ])
    const second = runToCompletion(
      buildForkComparison(runToCompletion(buildReplayRound(reloaded)), botAlternative(round, 'A', null), 150_000),
    )!
    expect(
      second.round.replayed.facts.some(fact => fact.kind === 'paused' && fact.node === 'B' && fact.atMs === FROM_MS),
    ).toBe(true)
    // A wrong digest is detected.
    const forged = replay({
      ...parsed.recording,
      entries: parsed.recording.entries.map(entry =>
        entry.t === 'digest' ? { ...entry, digest: '0'.repeat(16) } : entry,
      ),
    })
    expect(forged.digestOk).toBe(false)
    expect(
      parseRecording(
        encodeRecording({
          ...parsed.recording,
          header: { ...parsed.recording.header, whatIf: { fromMs: -1, description: '' } },
        }),
      ).ok,
    ).toBe(false)
    expect(encodeRecording(toSavedFork(branch.round.replayed, FROM_MS, 'x'.repeat(5_000))).length).toBeLessThan(
      text.length + 500,
    )
  })

  test('removes any subset of the recorded faults and leaves other changes alone', () => {
    const recorded = removableFaults(round, FROM_MS)
    const inputs = inputsOf(replayed.recording)
    const seat = botAlternative(round, 'D', null)
    const [first, second] = recorded
    expect(recorded.length).toBeGreaterThan(2)
    // All faults except those that had already ended.
    const endedIds = new Set(
      round.observer.faults.flatMap(({ id, endedMs }) => (endedMs !== null && endedMs <= FROM_MS ? [id] : [])),
    )
    expect(recorded.map(({ inputNo }) => inputNo)).toEqual(
      inputs.flatMap((input, inputNo) => (input.kind === 'fault' && !endedIds.has(input.id) ? [inputNo] : [])),
    )
    const two = withRemovedFaults([seat], recorded, new Set([first!.inputNo, second!.inputNo]))
    const item = withRemovedFaults(two, recorded, new Set([second!.inputNo]))
    const all = withRemovedFaults(item, recorded, new Set(recorded.map(({ inputNo }) => inputNo)))
    expect([two, item, all].map(parts => [...removedFaults(parts)])).toEqual([
      [first!.inputNo, second!.inputNo],
      [second!.inputNo],
      recorded.map(({ inputNo }) => inputNo),
    ])
    for (const parts of [two, item, all]) expect(parts[0]).toBe(seat)
    expect(all[1]?.label).toBe('No recorded fault from then on')
    expect(withRemovedFaults(all, recorded, new Set())).toEqual([seat])
    const countStarted = (branch: ReplayRound): number =>
      branch.replayed.facts.filter(fact => fact.kind === 'fault-started' && fact.atMs >= FROM_MS).length
    expect(countStarted(round)).toBeGreaterThan(1)
    expect(countStarted(runToCompletion(buildForkComparison(round, combineAlternatives(all), FROM_MS))!.round)).toBe(0)
  })
})

/** Plays a round in which the student at A performs only this action. */
function roundWithDecision(mission: string, action: RecordedAction, level: Level = 'L3') {
  const missionId = missions[mission]!
  const atMs = 90_000
  const played = replay(
    play(missionId, {
      seed: 5,
      level,
      strategy: 'idle',
      minutes: 3,
      extraInputs: [{ kind: 'act', atMs, seat: 0, action }],
    }).recording,
  )
  const ownRound: ReplayRound = runToCompletion(buildReplayRound(played))
  const stateCursor = createReplayCursor(played)
  const [decision] = decisionsFrom(ownRound, atMs - 1_000, 0, (ms, seat) => stateCursor.at(ms).selves[seat] ?? null, 1)
  return { ownRound, decision: decision!, open: decision!.openActions[0]!, atMs }
}

describe("changing a decision's values", () => {
  test.each([
    [
      'heartbeat',
      { kind: 'set-all-timeouts', timeoutMs: 30_000 },
      { timeoutMs: 12_000 },
      'A: All timeouts (12 s), not All timeouts (30 s)',
    ],
    ['heartbeat', { kind: 'suspect', peer: 'B' }, { peer: 'D' }, 'A: Suspect (D), not Suspect (B)'],
    [
      'quorum-store',
      { kind: 'set-quorum-sizes', readQuorum: 3, writeQuorum: 3 },
      { readQuorum: 1, writeQuorum: 2 },
      'A: Set R and W (1, 2), not Set R and W (3, 3)',
    ],
    [
      'election',
      { kind: 'set-timeout', timeoutMs: 20_000 },
      { timeoutMs: 40_000 },
      'A: Election timeout (40 s), not Election timeout (20 s)',
    ],
  ])('%s: %j can be changed to %j, and the node performs it', (mission, action, values, label) => {
    const { ownRound, decision, open, atMs } = roundWithDecision(mission, action)
    const { kind, ...recorded } = action
    const other = replaceDecisionAlternative(decision, open, values)
    expect([open.isRecorded, open.values, other.label]).toEqual([true, recorded, label])
    expect(createActionValidator(ownRound, decision.input)({ kind, ...values })).toBeNull()
    const branch = runToCompletion(buildForkComparison(ownRound, other, atMs - 1_000))!
    expect(branch.fork?.dropped).toEqual([])
    expect(
      branch.round.replayed.facts.filter(
        fact => fact.kind === 'acted' && fact.node === 'A' && fact.atMs === atMs && fact.rule === null,
      ),
    ).toMatchObject([{ action: { kind, ...values } }])
    // A what-if has at most one replacement per decision.
    expect(addAlternativePart([other], replaceDecisionAlternative(decision, open, open.values))).toHaveLength(1)
    expect(replaceDecisionAlternative(decision, open, open.values).key).not.toBe(other.key)
  })

  test("refuses invalid values with the student's error text, and refuses the recorded values", () => {
    const { ownRound, decision } = roundWithDecision('quorum-store', {
      kind: 'set-quorum-sizes',
      readQuorum: 3,
      writeQuorum: 3,
    })
    const validate = createActionValidator(ownRound, decision.input)
    expect(validate({ kind: 'set-quorum-sizes', readQuorum: 3, writeQuorum: 3 })).toBe('That is what was done.')
    expect(validate({ kind: 'set-quorum-sizes', readQuorum: 6, writeQuorum: 3 })).toBe('There are only 5 replicas.')
    expect(validate({ kind: 'set-quorum-sizes', readQuorum: 0, writeQuorum: 3 })).toMatch(
      /^readQuorum must be a whole number from 1 to \d/,
    )
    expect(validate({ kind: 'no-such' })).toBe('There is no such action.')
  })

  test('validates against the state at the decision, even in the millisecond its message arrived', () => {
    const acts = inputsOf(replayed.recording).flatMap((input, inputNo) =>
      input.kind === 'act' ? [{ input, inputNo }] : [],
    )
    const refused = new Set(replayed.facts.flatMap(fact => (fact.kind === 'refused' ? [fact.atMs] : [])))
    const checked = acts.filter(({ input }) => !refused.has(input.atMs)).slice(0, 60)
    expect(checked.length).toBeGreaterThan(20)
    for (const { input, inputNo } of checked)
      expect([
        inputNo,
        simulationBeforeInput(forkOriginOf(election, replayed, input.atMs), inputNo).refusalOf(
          input.seat,
          input.action,
        ),
      ]).toEqual([inputNo, null])
  })

  test('offers other actions on the same request that need a value, such as a redirect', () => {
    const request = replay(play(election, { seed: 5, level: 'L1', strategy: 'idle' }).recording).facts.find(
      fact => fact.kind === 'requested' && fact.node === 'A',
    )!
    const atMs = request.atMs + 500
    const played = replay(
      play(election, {
        seed: 5,
        level: 'L1',
        strategy: 'idle',
        extraInputs: [
          {
            kind: 'act',
            atMs,
            seat: 0,
            action: { kind: 'serve', request: request.kind === 'requested' ? request.request : '' },
          },
        ],
      }).recording,
    )
    const ownRound: ReplayRound = runToCompletion(buildReplayRound(played))
    const stateCursor = createReplayCursor(played)
    const [decision] = decisionsFrom(ownRound, atMs, 0, (ms, seat) => stateCursor.at(ms).selves[seat] ?? null, 1)
    expect(
      decision!.openActions.map(({ action, isRecorded, openFields }) => [
        action.kind,
        isRecorded,
        openFields.map(({ name }) => name),
      ]),
    ).toEqual([['redirect', false, ['to']]])
    const other = replaceDecisionAlternative(decision!, decision!.openActions[0]!, { to: 'C' })
    const branch = runToCompletion(buildForkComparison(ownRound, other, atMs))!
    expect(
      branch.round.replayed.facts.some(
        fact => fact.kind === 'redirected' && fact.node === 'A' && fact.to === 'C' && fact.atMs === atMs,
      ),
    ).toBe(true)
  })
})
