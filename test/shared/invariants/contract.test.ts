import { describe, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { exercisedByEach } from '#shared/invariants/common/trials.ts'
import * as shared from '#shared/invariants/index.ts'
import { decodeRecording, encodeRecording } from '#shared/recording/format.ts'
import { createEntryValidator } from '#shared/recording/validate.ts'
import type { Invariant } from '#shared/sim/model/claim.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { complaints, stepsApart } from './contract.ts'
import type { Example } from './example.ts'
import type { RunFacts, Recorded, Step } from './stage.ts'
import { examples } from './examples/index.ts'
import { script } from './stage.ts'

const breaksOf = (id: string, { facts }: RunFacts): number =>
  facts.filter(fact => fact.kind === 'breached' && fact.claim === id).length

describe.each(examples)('$name', ({ id, invariant, breaking, nearly }) => {
  test('is violated by its violating run but not by the near miss, one step apart', () => {
    expect(breaksOf(id, breaking)).toBeGreaterThan(0)
    expect(breaksOf(id, nearly)).toBe(0)
    expect(stepsApart(breaking.steps, nearly.steps)).toBe(1)
  })
  test('has minimal witnesses and a plain JSON state', () => {
    expect(complaints(id, invariant, breaking)).toEqual([])
    expect(complaints(id, invariant, nearly)).toEqual([])
  })
  test('its recordings replay to the same digest', () => {
    const digests = [breaking, nearly].map(digestsOf)
    expect(digests.map(one => one.again)).toEqual(digests.map(one => one.recorded))
  })
})

/**
 * Lists invariants without an example, examples of unknown invariants, and examples that use another id's invariant.
 */
function unexampled(names: readonly string[], some: readonly Example[]): string[] {
  const ids = names.map(name => name.replace(/[A-Z]/g, char => `-${char.toLowerCase()}`))
  return [
    ...ids.filter(id => some.every(one => one.id !== id)),
    ...some.filter(one => !ids.includes(one.id)).map(one => one.name),
    ...some
      .filter(one => some.some(other => other.id !== one.id && other.invariant.statement === one.invariant.statement))
      .map(one => one.name),
  ]
}

describe('every shared invariant has a violating example and a near miss', () => {
  const names = Object.keys(shared)
  test('invariants and examples match', () => expect(unexampled(names, examples)).toEqual([]))
  test.each(names)('detects a missing example or export of %s', name => {
    const id = unexampled([name], [])[0]
    expect(
      unexampled(
        names,
        examples.filter(one => one.id !== id),
      ),
    ).toEqual([id])
    expect(
      unexampled(
        names.filter(one => one !== name),
        examples,
      ),
    ).toEqual(examples.flatMap(one => (one.id === id ? [one.name] : [])))
  })
  test('detects an example that uses another invariant than its id names', () => {
    const [first] = examples
    if (first === undefined) throw new Error('there is no example')
    expect(unexampled(names, [...examples, { ...first, id: 'one-vote' }])).toContain(first.name)
  })
})

/** Returns the digest at the end of a recording, and the digest from replaying its encoded inputs. */
function digestsOf({ mission, recording }: Recorded): { recorded: string | undefined; again: string } {
  const read = decodeRecording(encodeRecording(recording), () => null, createEntryValidator(recording.header))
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
const twice = (
  change: Partial<Invariant<Notes>> = {},
  witness = (first: number, second: number): number[] => [first, second],
): Invariant<Notes> => ({
  statement: 'No node says a thing twice.',
  severity: 'minor',
  concept: 'notes',
  prevention: 'Say it once.',
  init: () => ({ first: {} }),
  folds: {
    acted(state, fact, judge) {
      const { text } = fact.action as { kind: string; text?: string }
      const note = `${fact.node} ${text}`
      const first = (state.first[note] ??= fact.n)
      if (first !== fact.n) judge.reportViolation(note, witness(first, fact.n), { node: fact.node, text: text ?? '' })
    },
  },
  coverage: exercisedByEach<string>({ acted: ({ node }) => node }),
  sentence: v => `${v['node']} said ${v['text']} twice.`,
  ...change,
})
const steps: Step[] = [
  { atMs: 1_000, at: 'A', note: 'x' },
  { atMs: 2_000, at: 'A', note: 'y' },
  { atMs: 3_000, at: 'B', note: 'x' },
  { atMs: 4_000, at: 'A', note: 'x' },
]

describe('the contract detects faulty invariants', () => {
  const heard = (invariant: Invariant<Notes>): string[] => {
    const judge = invariant as unknown as Invariant
    return complaints('twice', judge, script({ twice: judge }, steps))
  }
  test('accepts the correct invariant, which reports a violation', () => {
    expect(heard(twice())).toEqual([])
    expect(breaksOf('twice', script({ twice: twice() as unknown as Invariant }, steps))).toBe(1)
  })
  test('a witness with a missing fact', () =>
    expect(heard(twice({}, (_first, second) => [second]))).toEqual([
      expect.stringContaining('alone does not break it'),
    ]))
  test('a witness with an unnecessary fact', () =>
    expect(heard(twice({}, (first, second) => [first, first + 1, second]))).toEqual([
      expect.stringContaining('needs no fact'),
    ]))
  test('a witness out of order', () =>
    expect(heard(twice({}, (first, second) => [second, first]))).toEqual([expect.stringContaining('not in order')]))
  test('a sentence that uses a missing value', () =>
    expect(heard(twice({ sentence: v => `${v['node']} said it at ${v['atMs']}.` })).join()).toContain(
      'uses the value atMs',
    ))
  test('a malformed sentence', () =>
    expect(heard(twice({ sentence: v => `${String(v['node'])} twice` })).join()).toContain('sentence is none'))
  test('a state that is not plain JSON', () => {
    // Named properties of an array are lost when it is cloned as JSON.
    expect(heard(twice({ init: () => ({ first: [] as unknown as Notes['first'] }) })).join()).toContain('no plain JSON')
  })
  test('an invariant that is violated without being exercised', () =>
    expect(heard(twice({ coverage: exercisedByEach({}) }))).toEqual(['it broke, and nothing had tried it']))
  test('an invariant that shares state between runs', () => {
    const shared: Notes = { first: {} }
    expect(heard(twice({ init: () => shared }))).not.toEqual([])
  })
  test('counts the steps in which two scripts differ', () => {
    expect(stepsApart(steps, steps.slice(1))).toBe(1)
    expect(stepsApart(steps, steps.slice(2))).toBe(2)
    expect(stepsApart(steps, steps)).toBe(0)
  })
})
