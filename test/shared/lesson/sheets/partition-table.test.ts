import { describe, expect, test } from 'vitest'
import { describeState, formatVersion } from '#shared/lesson/sheets/partition-table/describe.ts'
import { partitionTableWorksheet, PRACTICE_STATES } from '#shared/lesson/sheets/partition-table/sheet.ts'
import { EMPTY_ROW, STATE_KINDS } from '#shared/lesson/sheets/partition-table/schema.ts'
import type { ReplicaState, Row } from '#shared/lesson/sheets/partition-table/schema.ts'
import { collectReplicaStates } from '#shared/lesson/sheets/partition-table/replica-states.ts'
import type { StudentRound } from '#shared/lesson/sheets/worksheet.ts'
import { UNWRITTEN } from '#shared/missions/quorum-store/state.ts'
import type { Message, Operation, QuorumStoreTypes, Reply } from '#shared/missions/quorum-store/state.ts'
import type { Fact, FactKind, FactOf } from '#shared/sim/model/facts.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { botsRound } from './bots-round.ts'

const factsOfKind = <K extends FactKind>(facts: readonly Fact[], kind: K): FactOf<K>[] =>
  facts.filter((fact): fact is FactOf<K> => fact.kind === kind)

const replicasKey = ({ key, far, near }: ReplicaState): string => JSON.stringify([key, far, near])

/** Turns client timeouts into failure replies, which bots never send. */
const withRefusals = (round: StudentRound): StudentRound => ({
  ...round,
  facts: round.facts.map(fact =>
    fact.kind === 'expired' && fact.node !== null
      ? { ...fact, kind: 'replied', node: fact.node, local: 0, tookMs: 0, reply: { kind: 'failed' } }
      : fact,
  ),
})

const rounds = seedsUpTo(sampleSize({ test: 3, soak: 20 }), [6, 16]).flatMap(seed => {
  const [good, wrong] = ['good', 'no-overlap'].map(rules =>
    botsRound('quorum-store', { seed, rules, durationMs: 110_000 }),
  )
  return good === undefined || wrong === undefined ? [] : [good, withRefusals(good), wrong]
})

// These rounds add rare cases: a failed write on exactly one disk, and one that reached a write quorum.
rounds.push(...[72, 7].map(seed => botsRound('quorum-store', { seed, nodes: 3, durationMs: 110_000 })))

/** Checks a row's diagram and each of its English sentences against the facts, by parsing the text. */
function isRowAccurate(state: ReplicaState, facts: readonly Fact[], nodes: readonly string[]): boolean {
  const valueIn = ({ disk }: FactOf<'stored'>) =>
    (disk as QuorumStoreTypes['disk']).registers[state.key]?.value ?? UNWRITTEN.value
  const stored = factsOfKind(facts, 'stored')
  const valueOn = (node: string) =>
    stored
      .filter(fact => fact.node === node)
      .map(valueIn)
      .at(-1) ?? UNWRITTEN.value
  const holdersOf = (value = '') => nodes.filter(node => valueOn(node) === value).join('')
  const nodeIdsIn = (names = '') => names.replace(/and|[, ]/g, '')
  const requestOf = (value = '') =>
    factsOfKind(facts, 'requested').find(({ operation }) => 'value' in operation && operation.value === value)
  const endOf = (value = '') =>
    [...factsOfKind(facts, 'replied'), ...factsOfKind(facts, 'expired')].find(
      ({ request }) => request === requestOf(value)?.request,
    )
  const outcomeOf = (value = '') => {
    const fact = endOf(value)
    return fact?.kind === 'replied' ? `${fact.node} ${fact.reply.kind}` : fact?.kind
  }
  /** Returns true if the replies that a write was based on included the other write. */
  const knew = (value = '', other = '') => {
    const sent = factsOfKind(facts, 'sent').filter(({ body }) => body.kind === 'store')
    const version = (writtenValue: string) =>
      sent.flatMap(({ body }) =>
        (body as Extract<Message, { kind: 'store' }>).versionedValue.value === writtenValue
          ? [body as Extract<Message, { kind: 'store' }>]
          : [],
      )[0]
    const [own, theirs] = [version(value), version(other)]
    return (
      own !== undefined &&
      theirs !== undefined &&
      own.versionedValue.version[0] > theirs.versionedValue.version[0] &&
      factsOfKind(facts, 'delivered').some(
        ({ body }) =>
          body.kind === 'query-response' &&
          (body as Message).operationId === own.operationId &&
          JSON.stringify(body).includes(`"${other}"`),
      )
    )
  }
  const about = state.subject.value ?? ''
  const [newest] = nodes
    .flatMap(
      node =>
        (stored.findLast(fact => fact.node === node)?.disk as QuorumStoreTypes['disk'] | undefined)?.registers[
          state.key
        ] ?? [],
    )
    .toSorted(({ version: a }, { version: b }) => b[0] - a[0] || b[1].localeCompare(a[1]))
  const assertions: [RegExp, (...groups: string[]) => boolean][] = [
    [/^(?:So far only|Only) (.+) had (\d+)$/, (who, value) => holdersOf(value) === nodeIdsIn(who)],
    [
      /^(.+) had (\d+); (.+) (?:did not yet|still did not)$/,
      (who, value, rest) => holdersOf(value) === nodeIdsIn(who) && nodeIdsIn(who + rest).length === nodes.length,
    ],
    [/^([A-G ,and]+) had (\d+)$/, (who, value) => holdersOf(value) === nodeIdsIn(who)],
    [/^(.) told the client: (\w+)$/, (who, what) => outcomeOf(about) === `${who} ${what}`],
    [/^The client got no answer$/, () => outcomeOf(about) === 'expired'],
    [/^The client was still waiting$/, () => outcomeOf(about) === undefined],
    [
      /^(.) had to write (\d+), but no replica stored it$/,
      (who, value) => requestOf(value)?.node === who && !stored.map(valueIn).includes(value),
    ],
    [
      /^(.) wrote (\d+), (.) wrote (\d+)$/,
      (a, x, b, y) =>
        requestOf(x)?.node === a && requestOf(y)?.node === b && holdersOf(x) !== '' && holdersOf(y) !== '',
    ],
    [
      /^Neither write knew of the other$/,
      () => !knew(about, state.other?.value ?? '') && !knew(state.other?.value ?? '', about),
    ],
    [/^(\d+) was already confirmed$/, value => outcomeOf(value)?.endsWith('stored') === true],
    [
      /^(.) answered a later read with (\w+)$/,
      (who, value) =>
        factsOfKind(facts, 'replied').some(({ node, atMs, reply, request }) => {
          const [typedReply, read] = [
            reply as Reply,
            factsOfKind(facts, 'requested').find(fact => fact.request === request),
          ]
          return (
            node === who &&
            atMs === state.atMs &&
            typedReply.kind === 'value' &&
            typedReply.value === value &&
            value !== about &&
            (read?.operation as Operation | undefined)?.key === state.key &&
            (read?.n ?? 0) > (endOf(about)?.n ?? Infinity)
          )
        }),
    ],
    [
      /^The partition had just ended$/,
      () => factsOfKind(facts, 'fault-ended').some(({ type, atMs }) => type === 'partition' && atMs === state.atMs),
    ],
  ]
  const partition = factsOfKind(facts, 'fault-started').findLast(({ type }) => type === 'partition')
  const isPartitioned = state.far.every(far =>
    state.near.every(near => partition?.links.some(([a, b]) => a === far.node && b === near.node)),
  )
  return (
    isPartitioned &&
    state.newest === (newest?.value ?? UNWRITTEN.value) &&
    (state.kind === 'healed' || state.atMs < (partition?.endsAtMs ?? 0)) &&
    [...state.far, ...state.near].every(({ node, value }) => valueOn(node) === value) &&
    describeState(state, null)
      .replaceAll('*', '')
      .split(/\. ?/)
      .slice(0, -1)
      .every(sentence => {
        const [pattern, isTrue] = assertions.find(([candidate]) => candidate.test(sentence)) ?? []
        return isTrue?.(...(pattern?.exec(sentence)?.slice(1) ?? [])) === true
      })
  )
}

describe('the partition table', () => {
  test('describes every collected state accurately, and covers every kind', () => {
    const kinds = new Set<string>()
    for (const round of rounds)
      for (const state of collectReplicaStates(round)) {
        kinds.add(state.kind)
        const { facts, header } = round
        const isTrue = facts.some(
          ({ atMs, n }) => atMs === state.atMs && isRowAccurate(state, facts.slice(0, n + 1), header.nodes),
        )
        expect(isTrue, `seed ${header.seed}, ${state.atMs} ms: ${describeState(state, null)}`).toBe(true)
      }
    expect(STATE_KINDS.filter(kind => !kinds.has(kind))).toEqual([])
  })

  test('prefills as many distinct states and kinds as possible, and flags the examples', () => {
    for (const round of rounds) {
      const states = partitionTableWorksheet.prefill(round)?.states ?? PRACTICE_STATES
      const own = states.filter(({ isExample }) => !isExample)
      const allStates = collectReplicaStates(round)
      const kinds = new Set(own.map(({ kind }) => kind))
      const omitted = allStates.filter(state => !own.some(taken => replicasKey(taken) === replicasKey(state)))
      expect(states).toHaveLength(4)
      expect(own).toHaveLength(Math.min(4, new Set(allStates.map(replicasKey)).size))
      expect(kinds.size === 4 || omitted.every(({ kind }) => kinds.has(kind))).toBe(true)
      expect(states.filter(({ isExample, kind }) => isExample && kinds.has(kind))).toEqual([])
      expect(states.slice(0, own.length)).toEqual(own.toSorted((a, b) => a.atMs - b.atMs))
      expect(allStates).toEqual(expect.arrayContaining(own))
      expect(new Set(own.map(replicasKey)).size).toBe(own.length)
      expect(own.every(({ near }) => near.some(({ node }) => node === round.node))).toBe(true)
    }
  })

  test.each([
    ['guided', 1],
    ['guided', 2],
    ['unguided', 1],
    ['unguided', 2],
    ['unguided', 3],
  ] as const)('is prefilled from the %s stage with seed %i', { tags: 'slow' }, (stage, seed) => {
    const prefill = partitionTableWorksheet.prefill(botsRound('quorum-store', { stage, seed, durationMs: 180_000 }))
    expect(partitionTableWorksheet.prefillSchema.parse(prefill).states[0]?.isExample).toBe(false)
  })

  test('gives the highest version to the newest value, and equal versions only to equal values', () => {
    const { examplePrefill } = partitionTableWorksheet
    for (const state of [...rounds.flatMap(collectReplicaStates), ...PRACTICE_STATES, ...examplePrefill.states]) {
      const replicas = [...state.far, ...state.near]
        .map(replica => ({ value: replica.value, label: formatVersion(state, replica)! }))
        .toSorted((a, b) => b.label.localeCompare(a.label, 'en', { numeric: true }))
      expect(replicas[0]?.value).toBe(state.newest)
      for (const a of replicas) for (const b of replicas) expect(a.label === b.label).toBe(a.value === b.value)
    }
  })

  test('accepts a round’s states without versions, and invents none for them', () => {
    const stored = { states: PRACTICE_STATES.map(state => ({ ...state, isExample: false })) }
    const state = partitionTableWorksheet.prefillSchema.parse(stored).states[0]!
    expect(formatVersion(state, state.far[0]!)).toBeNull()
  })

  test('has no prefill for a round without a partition', () => {
    expect(partitionTableWorksheet.prefill(botsRound('quorum-store', { chaos: 'none' }))).toBeNull()
  })

  test('counts two prefilled states of one kind separately', () => {
    const states = PRACTICE_STATES.map((state): ReplicaState => ({ ...state, kind: 'behind' }))
    const rows = states.map((): Row => ({ state: '', verdict: 'safe', explanation: 'Why' }))
    expect(partitionTableWorksheet.evaluate({ states }, { rows }).map(({ actual }) => actual)).toEqual([4, 4])
  })

  test('ignores rows without a state, duplicate states and empty explanations', () => {
    const count = (...added: Partial<Row>[]) =>
      partitionTableWorksheet
        .evaluate(partitionTableWorksheet.examplePrefill, {
          rows: [{ verdict: 'safe', explanation: '...' } as const, {}, { explanation: 'Why' }, {}, ...added].map(
            row => ({
              ...EMPTY_ROW,
              ...row,
            }),
          ),
        })
        .map(({ actual }) => actual)
    const added = { state: 'Only A has it', verdict: 'repair', explanation: 'Send it' } as const
    expect(count()).toEqual([1, 0])
    expect(count({ ...added, state: ' ' })).toEqual([1, 0])
    expect(count(added, { ...added, state: 'only a has it ' })).toEqual([2, 1])
  })
})
