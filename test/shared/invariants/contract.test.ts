import { describe, expect, test } from 'vitest'
import { sameJson } from '#shared/util/json.ts'
import { faults } from '#shared/faults/index.ts'
import { exercisedByEach } from '#shared/invariants/common/extractors.ts'
import * as shared from '#shared/invariants/index.ts'
import { decodeRecording, encodeRecording } from '#shared/recording/format.ts'
import { createEntryValidator } from '#shared/recording/validate.ts'
import type { InvariantCheck } from '#shared/sim/model/invariant.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { missions } from '#shared/missions/index.ts'
import { contractErrors, countDifferingSteps, runInvariant } from './contract.ts'
import type { Example } from './example.ts'
import type { RunFacts, RecordedRun, Step } from './scripted-run.ts'
import { examples } from './examples/index.ts'
import { quorumBeforeAck } from './replication/quorum-before-ack.ts'
import { runScript } from './scripted-run.ts'
import { missionTextErrors, TEXT_SOURCES } from './mission-text.ts'

const countViolations = (id: string, { facts }: RunFacts): number =>
  facts.filter(fact => fact.kind === 'violated' && fact.invariant === id).length

describe.each(examples)('$name', ({ id, invariant, violating, nearMiss }) => {
  test('is violated by its violating run but not by the near miss, one step apart', () => {
    expect(countViolations(id, violating)).toBeGreaterThan(0)
    expect(countViolations(id, nearMiss)).toBe(0)
    expect(countDifferingSteps(violating.steps, nearMiss.steps)).toBe(1)
  })
  test('has minimal witnesses and a plain JSON state', () => {
    expect(contractErrors(id, invariant, violating)).toEqual([])
    expect(contractErrors(id, invariant, nearMiss)).toEqual([])
  })
  test('reports the values that its sentence needs, in every language', () =>
    expect(missionTextErrors(violating.facts)).toEqual([]))
  test('its recordings replay to the same digest', () => {
    const digests = [violating, nearMiss].map(digestsOf)
    expect(digests.map(item => item.again)).toEqual(digests.map(item => item.recorded))
  })
})

test.each(Object.values(TEXT_SOURCES).filter(source => source !== null))('%s has text for %s', (mission, invariant) =>
  expect(missions[mission]?.scoring.invariants).toHaveProperty([invariant]),
)

/** Lists the examples whose violations the invariant of another id reports identically. */
const findMislabelled = (candidates: readonly Example[]): string[] =>
  candidates
    .filter(({ id, invariant, violating: { mission, cluster, facts } }) => {
      const reportsOf = (check: InvariantCheck) =>
        runInvariant(check, cluster, facts, facts.at(-1)?.atMs ?? 0).map(({ key, values }) => [key, values])
      const expected = reportsOf(invariant)
      return candidates.some(
        other =>
          other.id !== id &&
          other.violating.mission.id === mission.id &&
          sameJson(reportsOf(other.invariant), expected),
      )
    })
    .map(({ name }) => name)

/** Lists invariants without an example, and examples of unknown invariants. */
function findMismatches(names: readonly string[], candidates: readonly Example[]): string[] {
  const ids = names.map(name => name.replace(/[A-Z]/g, char => `-${char.toLowerCase()}`))
  return [
    ...ids.filter(id => candidates.every(item => item.id !== id)),
    ...candidates.filter(item => !ids.includes(item.id)).map(item => item.name),
  ]
}

describe('every shared invariant has a violating example and a near miss', () => {
  const names = Object.keys({ ...shared, quorumBeforeAck })
  test('invariants and examples match', () => expect(findMismatches(names, examples)).toEqual([]))
  test.each(names)('detects a missing example or export of %s', name => {
    const id = findMismatches([name], [])[0]
    expect(
      findMismatches(
        names,
        examples.filter(item => item.id !== id),
      ),
    ).toEqual([id])
    expect(
      findMismatches(
        names.filter(item => item !== name),
        examples,
      ),
    ).toEqual(examples.flatMap(item => (item.id === id ? [item.name] : [])))
  })
  test('no two ids share an invariant', () => expect(findMislabelled(examples)).toEqual([]))
  test('detects an example that uses another invariant than its id names', () => {
    const [first] = examples
    if (first === undefined) throw new Error('there is no example')
    expect(findMislabelled([...examples, { ...first, id: 'one-vote' }])).toContain(first.name)
  })
})

/** Returns the digest at the end of a recording, and the digest from replaying its encoded inputs. */
function digestsOf({ mission, recording }: RecordedRun): { recorded: string | undefined; again: string } {
  const read = decodeRecording(encodeRecording(recording), () => null, createEntryValidator(mission, recording.header))
  if (!read.ok || read.damage !== null) throw new Error(read.ok ? (read.damage ?? '') : read.error)
  const { header, entries } = read.recording
  const sim = startSimulation({ mission, faults }, header.seed, header.settings)
  for (const entry of entries) if (entry.t === 'input') sim.submit(entry.input)
  return { recorded: entries.flatMap(entry => (entry.t === 'closed' ? [entry.digest] : []))[0], again: sim.digest() }
}

/**
 * State of a test invariant: no node makes the same note twice. The tests below give it bugs for the contract to
 * detect.
 */
interface Notes {
  first: { [note: string]: number }
}
const noDuplicateNotes = (
  change: Partial<InvariantCheck<Notes>> = {},
  witness = (first: number, second: number): number[] => [first, second],
): InvariantCheck<Notes> => ({
  severity: 'minor',
  init: () => ({ first: {} }),
  folds: {
    acted(state, fact, checker) {
      const { text } = fact.action as { kind: string; text?: string }
      const note = `${fact.node} ${text}`
      const first = (state.first[note] ??= fact.n)
      if (first !== fact.n) checker.reportViolation(note, witness(first, fact.n), { node: fact.node, text: text ?? '' })
    },
  },
  coverage: exercisedByEach<string>({ acted: ({ node }) => node }),
  ...change,
})
const steps: Step[] = [
  { atMs: 1_000, node: 'A', note: 'x' },
  { atMs: 2_000, node: 'A', note: 'y' },
  { atMs: 3_000, node: 'B', note: 'x' },
  { atMs: 4_000, node: 'A', note: 'x' },
]

describe('the contract detects faulty invariants', () => {
  const errorsOf = (invariant: InvariantCheck<Notes>): string[] => {
    return contractErrors('twice', invariant, runScript({ twice: invariant }, steps))
  }
  test('accepts the correct invariant, which reports a violation', () => {
    expect(errorsOf(noDuplicateNotes())).toEqual([])
    expect(countViolations('twice', runScript({ twice: noDuplicateNotes() }, steps))).toBe(1)
  })
  test('a witness with a missing fact', () =>
    expect(errorsOf(noDuplicateNotes({}, (_first, second) => [second]))).toEqual([
      expect.stringContaining('alone does not break it'),
    ]))
  test('a witness with an unnecessary fact', () =>
    expect(errorsOf(noDuplicateNotes({}, (first, second) => [first, first + 1, second]))).toEqual([
      expect.stringContaining('needs no fact'),
    ]))
  test('a witness out of order', () =>
    expect(errorsOf(noDuplicateNotes({}, (first, second) => [second, first]))).toEqual([
      expect.stringContaining('not in order'),
    ]))
  test('a state that is not plain JSON', () => {
    // Named properties of an array are lost when it is cloned as JSON.
    expect(errorsOf(noDuplicateNotes({ init: () => ({ first: [] as unknown as Notes['first'] }) })).join()).toContain(
      'no plain JSON',
    )
  })
  test('an invariant that is violated without being exercised', () =>
    expect(errorsOf(noDuplicateNotes({ coverage: exercisedByEach({}) }))).toEqual([
      'it was violated but not exercised',
    ]))
  test('an invariant that shares state between runs', () => {
    const shared: Notes = { first: {} }
    expect(errorsOf(noDuplicateNotes({ init: () => shared }))).not.toEqual([])
  })
  test('counts the steps in which two scripts differ', () => {
    expect(countDifferingSteps(steps, steps.slice(1))).toBe(1)
    expect(countDifferingSteps(steps, steps.slice(2))).toBe(2)
    expect(countDifferingSteps(steps, steps)).toBe(0)
  })
})
